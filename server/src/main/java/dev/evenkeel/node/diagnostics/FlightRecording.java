package dev.evenkeel.node.diagnostics;

import dev.evenkeel.platform.file.DirectoryTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/// Takes one short recording at a time with JDK Flight Recorder.
final class FlightRecording {
  private static final int MEGABYTES_MAX = 16;

  private static final Map<String, String> LONG_WAITS =
      Map.of("threshold", "20 ms", "stackTrace", "true");

  /// The events that have only numbers and the names of code, threads and files, with their
  /// settings. The JDK's profiles also record the environment, command lines and exception
  /// messages.
  private static final Map<String, Map<String, String>> EVENTS =
      Map.ofEntries(
          Map.entry("jdk.ExecutionSample", Map.of("period", "20 ms")),
          Map.entry("jdk.NativeMethodSample", Map.of("period", "20 ms")),
          Map.entry(
              "jdk.ObjectAllocationSample", Map.of("throttle", "150/s", "stackTrace", "true")),
          Map.entry("jdk.CPULoad", Map.of("period", "500 ms")),
          Map.entry("jdk.ThreadCPULoad", Map.of("period", "1 s")),
          Map.entry("jdk.ContainerCPUThrottling", Map.of("period", "1 s")),
          Map.entry("jdk.GarbageCollection", Map.of()),
          Map.entry("jdk.GCPhasePause", Map.of()),
          Map.entry("jdk.GCHeapSummary", Map.of()),
          Map.entry("jdk.ExecuteVMOperation", Map.of("threshold", "1 ms")),
          Map.entry("jdk.FileForce", LONG_WAITS),
          Map.entry("jdk.JavaMonitorEnter", LONG_WAITS),
          Map.entry("jdk.ThreadPark", LONG_WAITS),
          Map.entry("jdk.VirtualThreadPinned", LONG_WAITS));

  private final ReentrantLock running = new ReentrantLock();

  /// Blocks for the duration, and returns the content of a `.jfr` file.
  byte[] take(Duration duration) throws IOException, InterruptedException {
    if (!running.tryLock()) {
      throw new IOException("another support bundle is recording this process; retry later");
    }
    try {
      return record(duration);
    } finally {
      running.unlock();
    }
  }

  private static byte[] record(Duration duration) throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("evenkeel-recording");
    try (Recording recording = new Recording()) {
      EVENTS.forEach((event, settings) -> settings.forEach(recording.enable(event)::with));
      recording.start();
      Thread.sleep(duration);
      recording.stop();
      Path all = directory.resolve("all.jfr");
      recording.dump(all);
      // A recording also receives the events of every other recording in the JVM.
      Path listed = directory.resolve("listed.jfr");
      try (RecordingFile file = new RecordingFile(all)) {
        file.write(listed, event -> EVENTS.containsKey(event.getEventType().getName()));
      }
      if (Files.size(listed) > MEGABYTES_MAX << 20) {
        throw new IOException("the recording exceeds " + MEGABYTES_MAX + " MB; take a shorter one");
      }
      return Files.readAllBytes(listed);
    } finally {
      DirectoryTrees.delete(directory);
    }
  }
}
