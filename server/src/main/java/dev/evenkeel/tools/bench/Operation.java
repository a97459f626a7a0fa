package dev.evenkeel.tools.bench;

/// The kinds of operation that results are broken down by.
public enum Operation {
  /// GetItem of one key.
  READ("read"),
  /// UpdateItem that sets one field of one item.
  UPDATE("update"),
  /// PutItem with a new key.
  INSERT("insert"),
  /// PutItem that overwrites an existing item.
  WRITE("write"),
  /// Query of one partition key, with a page size of 1 MB.
  QUERY("query"),
  /// BatchWriteItem that overwrites [#BATCHED] existing items.
  BATCH_WRITE("batch-write"),
  /// TransactWriteItems that puts [#TRANSACTED] items into one table.
  TRANSACT_WRITE("transact-write"),
  /// TransactWriteItems that puts each item into a different table.
  SPREAD_WRITE("spread-write"),
  /// Scan of 1 to 100 items in hash order, starting at a random key (YCSB's short scan).
  SHORT_SCAN("short-scan"),
  /// GetItem followed by UpdateItem of the same key, measured as one operation.
  READ_MODIFY_WRITE("read-modify-write"),
  /// One page of a full table scan.
  SCAN_PAGE("scan-page");

  /// The number of items per BatchWriteItem, which is the API's maximum.
  public static final int BATCHED = 25;

  /// The number of items per TransactWriteItems.
  public static final int TRANSACTED = 4;

  private final String label;

  Operation(String label) {
    this.label = label;
  }

  /// Returns the number of items that one such operation writes.
  public int writes() {
    return switch (this) {
      case READ, QUERY, SHORT_SCAN, SCAN_PAGE -> 0;
      case UPDATE, INSERT, WRITE, READ_MODIFY_WRITE -> 1;
      case BATCH_WRITE -> BATCHED;
      case TRANSACT_WRITE, SPREAD_WRITE -> TRANSACTED;
    };
  }

  /// Returns the name used in reports.
  public String label() {
    return label;
  }
}
