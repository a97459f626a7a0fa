package dev.evenkeel.platform.environment;

/// A task of a serial executor that may take longer than [#SHORT_NANOS_MAX]. It keeps its place in
/// the executor's order, but runs on a separate pool, so it delays no event loop and no other
/// executor.
public record LongStep(Runnable work) implements Runnable {
  /// The time that one step may take on a thread that all tables share.
  public static final long SHORT_NANOS_MAX = 200_000;

  /// The bytes of items that can be parsed, validated or written as JSON in about that time.
  public static final int SHORT_BYTES_MAX = 32 << 10;

  @Override
  public void run() {
    work.run();
  }
}
