package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A child process and its statistics from `/proc`.
final class ChildProcess implements AutoCloseable {
  /// The kernel reports CPU time in hundredths of a second (`USER_HZ`) on every architecture.
  private static final long NANOS_PER_TICK = 10_000_000;

  /// Field index in `/proc/<pid>/stat`, counted from the field after the command name.
  private static final int USER_TIME = 11;

  private static final int CHILDREN_USER_TIME = 13;
  private static final long END_SECONDS_MAX = 10;

  private final Process process;
  private final Path log;

  private ChildProcess(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /// Starts `command` and redirects its output to `log`.
  static ChildProcess start(List<String> command, Path log) throws IOException {
    Files.createDirectories(log.toAbsolutePath().getParent());
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    return new ChildProcess(process, log);
  }

  long pid() {
    return process.pid();
  }

  /// Ends the process without a graceful shutdown.
  void kill() {
    process.destroyForcibly().onExit().join();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /// Waits for the process to end and returns its exit status.
  int awaitExit() {
    return process.onExit().join().exitValue();
  }

  /// @param name a signal name without the prefix `SIG`
  void signal(String name) throws IOException {
    new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().onExit().join();
  }

  /// Returns the output so far.
  String output() throws IOException {
    return Files.readString(log, UTF_8);
  }

  /// Returns the user and system CPU time used so far by all threads.
  long cpuNanos() throws IOException {
    return cpuNanos(proc("stat"), USER_TIME);
  }

  /// Returns the CPU time of all children that have exited.
  static long endedCpuNanos() throws IOException {
    return cpuNanos(Path.of("/proc/self/stat"), CHILDREN_USER_TIME);
  }

  /// @param userTime the field of a user time, which the system time follows
  private static long cpuNanos(Path file, int userTime) throws IOException {
    String stat = Files.readString(file, UTF_8);
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long ticks = Long.parseLong(fields[userTime]) + Long.parseLong(fields[userTime + 1]);
    return ticks * NANOS_PER_TICK;
  }

  /// Returns the CPU time that several processes have used together.
  static long totalCpuNanos(List<ChildProcess> processes) throws IOException {
    long nanos = 0;
    for (ChildProcess each : processes) {
      nanos += each.cpuNanos();
    }
    return nanos;
  }

  /// A thread of the process.
  record Task(String id, String name) {
    boolean isCompiler() {
      return name.contains("Compiler");
    }
  }

  /// Returns the CPU time of each thread that is running now.
  Map<Task, Long> threadNanos() throws IOException {
    return schedulerNanos(true, false);
  }

  /// Returns how long the threads that are running now have waited for a core, in total.
  long waitingNanos() throws IOException {
    return schedulerNanos(false, true).values().stream().mapToLong(Long::longValue).sum();
  }

  /// Returns the time so far in which the JIT compilers ran or waited for a core.
  long compilerNanos() throws IOException {
    return schedulerNanos(true, true).entrySet().stream()
        .filter(thread -> thread.getKey().isCompiler())
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /// Returns each thread's time on a core, its time waiting for one, or their sum.
  private Map<Task, Long> schedulerNanos(boolean includesRunning, boolean includesWaiting)
      throws IOException {
    Map<Task, Long> nanos = new HashMap<>();
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(proc("task"))) {
      for (Path thread : threads) {
        try {
          String name = Files.readString(thread.resolve("comm"), UTF_8).strip();
          String[] times = Files.readString(thread.resolve("schedstat"), UTF_8).split(" ", -1);
          long waiting = includesWaiting ? Long.parseLong(times[1]) : 0;
          long running = includesRunning ? Long.parseLong(times[0]) : 0;
          nanos.put(new Task(thread.toString(), name), running + waiting);
        } catch (IOException _) {
          // The thread has just ended.
        }
      }
    }
    return nanos;
  }

  /// Returns the context switches so far of the threads that are running now.
  long contextSwitches() throws IOException {
    long switches = 0;
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(proc("task"))) {
      for (Path thread : threads) {
        try (Stream<String> lines = Files.lines(thread.resolve("status"))) {
          switches +=
              lines
                  .filter(line -> line.contains("ctxt_switches"))
                  .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                  .sum();
        } catch (NoSuchFileException _) {
          // The thread has just ended.
        }
      }
    }
    return switches;
  }

  /// Runs a command to its end.
  static void run(List<String> command, Path log) throws IOException, BenchFailure {
    try (ChildProcess process = start(command, log)) {
      if (process.awaitExit() != 0) {
        throw new BenchFailure("%s failed: %s", command, process.output());
      }
    }
  }

  /// Returns the resident memory, including file-backed pages.
  long residentBytes() throws IOException {
    return statusBytes("VmRSS");
  }

  long peakResidentBytes() throws IOException {
    return statusBytes("VmHWM");
  }

  private long statusBytes(String field) throws IOException {
    for (String line : Files.readAllLines(proc("status"), UTF_8)) {
      if (line.startsWith(field + ":")) {
        return Long.parseLong(line.replaceAll("\\D", "")) * 1_024;
      }
    }
    throw new IOException("no " + field + " in " + proc("status"));
  }

  /// Returns the process's JVM options, except those that are specific to its class path.
  List<String> jvmOptions() throws IOException {
    String[] words = Files.readString(proc("cmdline"), UTF_8).split("\0", -1);
    return Arrays.stream(words)
        .skip(1)
        .takeWhile(word -> word.startsWith("-") && !word.equals("-jar"))
        .filter(word -> !word.startsWith("-XX:AOT"))
        .toList();
  }

  /// Terminates the process, and kills it if it does not exit in time.
  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  private Path proc(String name) {
    return Path.of("/proc", Long.toString(process.pid()), name);
  }
}
