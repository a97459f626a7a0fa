package dev.evenkeel.node.diagnostics;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.RecentLogs;
import dev.evenkeel.platform.telemetry.Release;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Describes the JVM of this process.
final class JvmState {
  /// The part of a JVM option that cannot be a secret: a whole numeric option, or else its name.
  private static final Pattern SHOWN =
      Pattern.compile("(?:-XX:\\w+|-Devenkeel\\.memory)=[0-9.]+[a-zA-Z]?$|(?:-XX:)?[^=:]*[=:]?");

  private JvmState() {}

  static String versions() {
    RuntimeMXBean jvm = ManagementFactory.getRuntimeMXBean();
    return JsonOut.start()
        .string("release", Release.CURRENT.number())
        .string("commit", Release.CURRENT.commit())
        .number("oldestClusterVersion", Feature.OLDEST)
        .number("newestClusterVersion", Feature.NEWEST)
        .string("java", jvm.getVmVendor() + " " + Runtime.version())
        .string("os", System.getProperty("os.name") + " " + System.getProperty("os.version"))
        .string("architecture", System.getProperty("os.arch"))
        .number("processors", Runtime.getRuntime().availableProcessors())
        .number("heapBytesMax", Runtime.getRuntime().maxMemory())
        .string("started", Instant.ofEpochMilli(jvm.getStartTime()).toString())
        .string("time", Instant.now().toString())
        .strings("jvmOptions", jvm.getInputArguments().stream().map(JvmState::option).toList())
        .toText();
  }

  private static String option(String option) {
    Matcher shown = SHOWN.matcher(option);
    int end = shown.lookingAt() ? shown.end() : 0;
    return end == option.length() ? option : option.substring(0, end) + RecentLogs.REDACTED;
  }

  /// Dumps the platform threads with their CPU times. Needs no disk.
  static String platformThreads() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    StringBuilder text = new StringBuilder();
    for (ThreadInfo thread : threads.dumpAllThreads(false, false)) {
      text.append(
          String.format(
              Locale.ROOT,
              "\"%s\" #%d %s cpu=%dms",
              thread.getThreadName(),
              thread.getThreadId(),
              thread.getThreadState(),
              threads.getThreadCpuTime(thread.getThreadId()) / 1_000_000));
      if (thread.getLockOwnerId() >= 0) {
        text.append(" waiting for #").append(thread.getLockOwnerId());
      }
      for (StackTraceElement frame : thread.getStackTrace()) {
        text.append("\n\tat ").append(frame);
      }
      text.append("\n\n");
    }
    return text.toString();
  }

  /// Dumps the platform threads, and the virtual threads that run tasks and requests.
  ///
  /// Does not use `HotSpotDiagnosticMXBean.dumpThreads`, which can crash the JVM while a virtual
  /// thread parks or resumes (JDK-8364343).
  static String allThreads() {
    Map<Thread, StackTraceElement[]> stacks = new HashMap<>(Thread.getAllStackTraces());
    RealEnvironment.forkedThreads().forEach(thread -> stacks.put(thread, thread.getStackTrace()));
    StringBuilder text = new StringBuilder();
    for (Thread thread :
        stacks.keySet().stream().sorted(Comparator.comparingLong(Thread::threadId)).toList()) {
      text.append('#').append(thread.threadId()).append(" \"").append(thread.getName());
      text.append(thread.isVirtual() ? "\" virtual " : "\" ").append(thread.getState());
      for (StackTraceElement frame : Objects.requireNonNull(stacks.get(thread))) {
        text.append("\n    at ").append(frame);
      }
      text.append("\n\n");
    }
    return text.toString();
  }
}
