package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.partition.StreamBounds;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Retains the change records that a stream can still return: those within the retention period, if
/// a stream is enabled or ended within that period.
///
/// An iterator that starts at the oldest advertised record must stay usable, so records are kept
/// for a grace period after they have expired.
public final class StreamRetention implements ChangeRetention.ChangeConsumer {
  /// The maximum number of records scanned per trim.
  private static final int RECORDS_MAX = 10_000;

  private static final long NANOS_PER_MICRO = 1_000;

  /// The lifetime of an iterator, and the lead that the trusted time may have.
  private static final Duration GRACE = TableStreams.ITERATOR_LIFETIME.plus(TrustedTime.TOLERANCE);

  private final Duration retention;
  private final int recordsMax;

  /// Each group's scan progress. The next scan resumes there, because other consumers may retain
  /// records that the stream no longer needs.
  private final Map<Long, ScanProgress> progress = new ConcurrentHashMap<>();

  /// @param upTo the last record known to be older than the cutoff
  /// @param sinceMicros the cutoff time used for that scan
  private record ScanProgress(ChangePosition upTo, long sinceMicros) {}

  public StreamRetention(RetentionLimits limits) {
    this(limits, RECORDS_MAX);
  }

  public StreamRetention(RetentionLimits limits, int recordsMax) {
    this.retention = limits.streams().plus(limits.interval(GRACE));
    this.recordsMax = recordsMax;
  }

  @Override
  public void forget(Predicate<Long> isGone) {
    progress.keySet().removeIf(isGone);
  }

  @Override
  public @Nullable ChangePosition consumedUpTo(StorageReplica partition, PartitionSchema schema)
      throws IOException {
    long since = retainedSince(partition);
    List<StreamSpan> spans = StreamBounds.all(partition.group(), partition.store());
    if (schema.stream() == null && spans.stream().noneMatch(span -> isReadable(span, since))) {
      progress.remove(partition.group());
      return ChangePosition.END;
    }
    return newestUntil(partition, since);
  }

  /// Whether all streams of a split partition have passed their retention period.
  public boolean isDoneWith(StorageReplica parent) {
    long since = retainedSince(parent);
    try {
      return StreamBounds.all(parent.group(), parent.store()).stream()
          .noneMatch(span -> isReadable(span, since));
    } catch (IOException _) {
      return false;
    }
  }

  private long retainedSince(StorageReplica partition) {
    return partition.trustedTime().wallMicros() - retention.toNanos() / NANOS_PER_MICRO;
  }

  private ChangePosition newestUntil(StorageReplica partition, long since) throws IOException {
    ScanProgress before = progress.get(partition.group());
    // If the clock moved backwards, more records must be retained, so scan from the start.
    ChangePosition from =
        before == null || before.sinceMicros > since ? ChangePosition.START : before.upTo;
    ChangePosition upTo =
        ChangeRecords.newestUntil(partition.store(), partition.group(), from, since, recordsMax);
    progress.put(partition.group(), new ScanProgress(upTo, since));
    return upTo;
  }

  private static boolean isReadable(StreamSpan span, long since) {
    StreamSpan.Bound end = span.end();
    return end == null || end.micros() >= since;
  }
}
