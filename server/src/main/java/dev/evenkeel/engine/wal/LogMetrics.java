package dev.evenkeel.engine.wal;

import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;

/// The metrics and probes of the write-ahead log.
final class LogMetrics {
  static final String TORN_TAIL = "wal.torn-tail-truncated";
  static final String SEGMENT_CREATED = "wal.segment-created";
  static final String SEGMENT_REUSED = "wal.segment-reused";
  static final String SEGMENT_FREED = "wal.segment-freed";
  static final String DISK_FULL = "wal.disk-full";
  static final String DISK_SPACE_RECOVERED = "wal.disk-room-again";
  static final String OVERLOADED = "wal.overloaded";
  static final String FAILED = "wal.failed";
  static final String SHARED_BATCH = "wal.batch-of-several-groups";

  private final Counter records;
  private final Counter bytes;
  private final Counter batches;
  private final LatencyHistogram sync;
  private final Probes probes;

  LogMetrics(Telemetry telemetry) {
    records = telemetry.counter("wal.records", "Records made durable in the write-ahead log.");
    bytes = telemetry.counter("wal.bytes", "Bytes of records in the write-ahead log.");
    batches = telemetry.counter("wal.batches", "Batches written to the write-ahead log.");
    sync = telemetry.latency("wal.sync", "Time to write and sync a write-ahead log batch.");
    probes = telemetry.probes();
  }

  void batch(int batchRecords, int batchBytes, long nanos) {
    records.add(batchRecords);
    bytes.add(batchBytes);
    batches.increment();
    sync.record(nanos);
  }

  void hit(String event) {
    probes.hit(event);
  }
}
