package dev.evenkeel.engine.wal;

import static dev.evenkeel.engine.wal.SegmentFormat.BLOCK_BYTES;

import java.time.Duration;

/// Sizes and limits of a log. Files written with different sizes remain readable.
///
/// @param directory the log directory, relative to the data directory
/// @param segmentBytes segment size, a multiple of 4096
/// @param firstSegmentBytes size of a new log's first segment; small, to keep the first start fast
/// @param batchBytesMax maximum size of one write, a multiple of 4096; a record and its header must
///   fit
/// @param queueBytesMax maximum total size of pending records, each rounded up to whole blocks;
///   further appends are rejected
/// @param reserveBytes appends are rejected when the disk has fewer free bytes than this
/// @param sparesMax the number of old segments kept for reuse; any others are deleted
/// @param spaceCheckInterval how often free disk space is checked and failed segment operations are
///   retried
public record LogOptions(
    String directory,
    int segmentBytes,
    int firstSegmentBytes,
    int batchBytesMax,
    int queueBytesMax,
    long reserveBytes,
    int sparesMax,
    Duration spaceCheckInterval) {
  /// Keeps as many spares as a checkpoint frees. Zero-filling new segments would double the writes.
  public static final LogOptions DEFAULT =
      new LogOptions(
          "log", 64 << 20, 8 << 20, 4 << 20, 32 << 20, 64L << 20, 5, Duration.ofSeconds(1));

  public LogOptions {
    require(segmentBytes % BLOCK_BYTES == 0, "segment size must be a multiple of the block size");
    require(
        firstSegmentBytes % BLOCK_BYTES == 0, "segment size must be a multiple of the block size");
    require(batchBytesMax % BLOCK_BYTES == 0, "batch size must be a multiple of the block size");
    require(batchBytesMax >= BLOCK_BYTES, "batch size must be at least one block");
    int smallest = Math.min(segmentBytes, firstSegmentBytes);
    require(batchBytesMax <= smallest - BLOCK_BYTES, "a batch must fit in an empty segment");
    require(queueBytesMax >= batchBytesMax, "queue size must be at least the batch size");
  }

  /// Returns these options with small segments, for an in-memory log.
  public LogOptions inMemory() {
    return new LogOptions(
        directory,
        firstSegmentBytes,
        firstSegmentBytes,
        batchBytesMax,
        queueBytesMax,
        0,
        1,
        spaceCheckInterval);
  }

  /// Returns these options with small segments and few spares, so that the log soon stops growing.
  public LogOptions small() {
    return new LogOptions(
        directory,
        firstSegmentBytes,
        firstSegmentBytes,
        batchBytesMax,
        queueBytesMax,
        reserveBytes,
        2,
        spaceCheckInterval);
  }

  /// Returns these options with smaller segments, and more spares to make up for that.
  public LogOptions withSegmentsDividedBy(int divisor) {
    return new LogOptions(
        directory,
        segmentBytes / divisor,
        firstSegmentBytes,
        batchBytesMax,
        queueBytesMax,
        reserveBytes,
        sparesMax * divisor,
        spaceCheckInterval);
  }

  /// Returns the maximum payload size of a record.
  public int payloadBytesMax() {
    return batchBytesMax - RecordFormat.HEADER_BYTES;
  }

  private static void require(boolean condition, String rule) {
    if (!condition) {
      throw new IllegalArgumentException(rule);
    }
  }
}
