package dev.evenkeel.cluster.message;

/// A count of items or index entries, and their size according to AWS's rules.
public record Total(long count, long bytes) {
  public static final Total NONE = new Total(0, 0);

  public Total plus(Total more) {
    return new Total(count + more.count, bytes + more.bytes);
  }
}
