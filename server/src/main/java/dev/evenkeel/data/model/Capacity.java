package dev.evenkeel.data.model;

/// Calculates capacity units by AWS's published rules. Amounts are in half units so that they are
/// exact integers.
///
/// Source: [Read and write
/// operations](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/read-write-operations.html)
public final class Capacity {
  /// The number of half units in one unit.
  public static final int HALVES = 2;

  private Capacity() {}

  /// Returns the cost of a read in half read units. An empty read costs as much as the smallest
  /// item.
  public static long readHalves(long bytes, boolean consistent) {
    long blocks = Math.max(1, ceilDivide(bytes, Limits.READ_UNIT_BYTES));
    return consistent ? blocks * HALVES : blocks;
  }

  /// Returns the cost of a write in half write units. A size of 0 means that the item is absent.
  public static long writeHalves(long bytesBefore, long bytesAfter) {
    long bytes = Math.max(bytesBefore, bytesAfter);
    return Math.max(1, ceilDivide(bytes, Limits.WRITE_UNIT_BYTES)) * HALVES;
  }

  public static double units(long halves) {
    return halves / (double) HALVES;
  }

  private static long ceilDivide(long bytes, long unit) {
    return Math.ceilDiv(bytes, unit);
  }
}
