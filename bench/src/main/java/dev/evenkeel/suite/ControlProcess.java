package dev.evenkeel.suite;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// A process that only sleeps and syncs its own file, and reports when that takes long.
///
/// A shared host sometimes withholds its cores or its disk, and that looks like a stall of the
/// server. A stall that this process has too is not caused by the server's locks, threads or
/// collector. The server's use of the disk can still cause it, so reports also give the result with
/// these stalls.
public final class ControlProcess implements AutoCloseable {
  private static final Duration SLEEP = Duration.ofMillis(20);

  /// An undisturbed step oversleeps and syncs for about a millisecond.
  private static final Duration STALL_MIN = Duration.ofMillis(25);

  private static final int BLOCK_BYTES = 4_096;

  private final ChildProcess process;

  /// A period on the monotonic clock, which all processes of a host share.
  record Stall(long fromNanos, long toNanos) {
    boolean overlaps(long from, long to) {
      return fromNanos - to < 0 && from - toNanos < 0;
    }
  }

  /// Starts the process, with its file on the disk that is measured.
  ControlProcess(Plan plan) throws IOException {
    process =
        ChildProcess.start(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xint",
                "-XX:+UseSerialGC",
                "-Xmx32m",
                "-cp",
                System.getProperty("java.class.path"),
                ControlProcess.class.getName(),
                plan.work().resolve("data/control").toString()),
            plan.work().resolve("control.log"));
  }

  /// Returns the stalls that have ended so far.
  List<Stall> stalls() throws IOException {
    if (!process.isAlive()) {
      throw new IOException("the control process has exited: " + process.output());
    }
    String output = process.output();
    return output
        .substring(0, output.lastIndexOf('\n') + 1)
        .lines()
        .map(line -> line.split(" ", -1))
        .map(words -> new Stall(Long.parseLong(words[0]), Long.parseLong(words[1])))
        .toList();
  }

  @Override
  public void close() {
    process.kill();
  }

  /// Prints the start and the end of each stall, until it is killed.
  ///
  /// @param arguments the file to write
  public static void main(String[] arguments) throws IOException, InterruptedException {
    ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
    try (FileChannel file = FileChannel.open(Path.of(arguments[0]), CREATE, WRITE)) {
      while (true) {
        long due = System.nanoTime() + SLEEP.toNanos();
        Thread.sleep(SLEEP);
        // Like the log, it overwrites allocated blocks, so the sync does not wait for the journal.
        file.write(block.clear(), 0);
        file.force(false);
        long end = System.nanoTime();
        if (end - due >= STALL_MIN.toNanos()) {
          System.out.println(due + " " + end);
        }
      }
    }
  }
}
