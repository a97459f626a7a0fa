package dev.evenkeel.tools.bench;

/// An in-flight operation. Instances are mutable and reused to avoid allocating per operation.
final class Call {
  Operation operation = Operation.READ;

  long key;

  /// The scheduled start time in nanoseconds. Latency is measured from this time.
  long dueAt;

  /// When the latest request was sent, in nanoseconds. The timeout is measured from this time.
  long sentAt;

  /// Whether this is the second request of a read-modify-write.
  boolean second;
}
