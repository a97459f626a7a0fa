package dev.evenkeel.tools.bench;

import static dev.evenkeel.tools.bench.Distribution.LATEST;
import static dev.evenkeel.tools.bench.Distribution.UNIFORM;
import static dev.evenkeel.tools.bench.Distribution.ZIPFIAN;
import static dev.evenkeel.tools.bench.Operation.BATCH_WRITE;
import static dev.evenkeel.tools.bench.Operation.INSERT;
import static dev.evenkeel.tools.bench.Operation.READ;
import static dev.evenkeel.tools.bench.Operation.READ_MODIFY_WRITE;
import static dev.evenkeel.tools.bench.Operation.SCAN_PAGE;
import static dev.evenkeel.tools.bench.Operation.SHORT_SCAN;
import static dev.evenkeel.tools.bench.Operation.SPREAD_WRITE;
import static dev.evenkeel.tools.bench.Operation.TRANSACT_WRITE;
import static dev.evenkeel.tools.bench.Operation.UPDATE;
import static dev.evenkeel.tools.bench.Operation.WRITE;

/// A mix of two operations, defined by the share of the main one.
///
/// Source: [YCSB core workloads](https://github.com/brianfrankcooper/YCSB/wiki/Core-Workloads)
public enum Workload {
  /// Inserts every item once.
  LOAD(INSERT, INSERT, 1.0, UNIFORM, "insert every item once"),
  /// Update heavy.
  A(READ, UPDATE, 0.5, ZIPFIAN, "YCSB A: 50 % reads, 50 % updates"),
  /// Read mostly.
  B(READ, UPDATE, 0.95, ZIPFIAN, "YCSB B: 95 % reads, 5 % updates"),
  /// Read only.
  C(READ, READ, 1.0, ZIPFIAN, "YCSB C: reads only"),
  /// Read latest.
  D(READ, INSERT, 0.95, LATEST, "YCSB D: 95 % reads of the newest items, 5 % inserts"),
  /// Short scans.
  E(SHORT_SCAN, INSERT, 0.95, ZIPFIAN, "YCSB E: 95 % short scans, 5 % inserts"),
  /// Read-modify-write.
  F(READ, READ_MODIFY_WRITE, 0.5, ZIPFIAN, "YCSB F: 50 % reads, 50 % read-modify-writes"),
  /// Reads uniformly chosen keys.
  GET(READ, READ, 1.0, UNIFORM, "GetItem only, uniform"),
  /// Overwrites existing items.
  WRITE_ONLY(WRITE, WRITE, 1.0, UNIFORM, "PutItem over existing items only, uniform"),
  /// Queries item collections.
  QUERY(Operation.QUERY, Operation.QUERY, 1.0, UNIFORM, "Query of one partition key"),
  /// Overwrites existing items in batches.
  BATCH(BATCH_WRITE, BATCH_WRITE, 1.0, UNIFORM, "BatchWriteItem of 25 existing items"),
  /// Runs transactions within one table.
  TRANSACT(TRANSACT_WRITE, TRANSACT_WRITE, 1.0, UNIFORM, "TransactWriteItems of 4 existing items"),
  /// Runs transactions that span several tables.
  SPREAD(SPREAD_WRITE, SPREAD_WRITE, 1.0, UNIFORM, "TransactWriteItems across 4 tables"),
  /// Scans the whole table once, with one segment per connection.
  SCAN(SCAN_PAGE, SCAN_PAGE, 1.0, UNIFORM, "scan the whole table once, one segment per connection");

  private final Operation main;
  private final Operation second;
  private final double mainShare;
  private final Distribution distribution;
  private final String description;

  Workload(
      Operation main,
      Operation second,
      double mainShare,
      Distribution distribution,
      String description) {
    this.main = main;
    this.second = second;
    this.mainShare = mainShare;
    this.distribution = distribution;
    this.description = description;
  }

  /// Returns the command-line name: the lowercase constant name, or `write` for [#WRITE_ONLY].
  public String label() {
    return this == WRITE_ONLY ? "write" : name().toLowerCase(java.util.Locale.ROOT);
  }

  /// Returns a short description of the workload.
  public String description() {
    return description;
  }

  /// Maps a uniform random value in `[0, 1)` to an operation.
  Operation operation(double draw) {
    return draw < mainShare ? main : second;
  }

  /// Returns the default key distribution.
  Distribution distribution() {
    return distribution;
  }

  /// Whether the run ends when its work is done rather than after a fixed time.
  boolean isFinite() {
    return this == LOAD || this == SCAN;
  }
}
