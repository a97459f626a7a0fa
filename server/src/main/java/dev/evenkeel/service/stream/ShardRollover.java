package dev.evenkeel.service.stream;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.cluster.message.StreamSpan.ShardStart;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.partition.StreamBounds;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.ChangeRetention;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Closes the shards of locally led partitions a lifetime after their first use, which is their
/// first record or their first read.
///
/// Consumers rely on shards to end. Flink's takes a shard whose checkpoint was trimmed for a
/// finished one. A consumer that starts at `LATEST` on an empty shard has no checkpoint, so after a
/// restart it finds later records only if they are in a child. A shard that nobody uses stays open,
/// so an idle partition writes nothing.
///
/// A clock that was ahead leaves commit times in the future, so the monotonic clock measures the
/// lifetime too. A wrong clock can only close a shard early.
public final class ShardRollover implements ChangeRetention.ChangeConsumer {
  /// The default lifetime of a shard, which is about that on AWS.
  public static final Duration LIFETIME = Duration.ofHours(4);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// The time of the first record of a shard that has none.
  private static final long NEVER = Long.MAX_VALUE;

  private final LocalNodes nodes;
  private final Catalogue catalogue;
  private final Clock clock;
  private final Supplier<Duration> lifetime;
  private final Duration retention;
  private final BackgroundTask task;

  /// By group. Keeps idle partitions from reading the store.
  private final Map<Long, OpenShard> known = new ConcurrentHashMap<>();

  /// By group. Accessed only by the background task, apart from [#forget].
  private final Map<Long, FirstUse> used = new ConcurrentHashMap<>();

  /// @param applied the partition's applied slot when the shard was read
  /// @param startMicros the commit time of its start
  /// @param firstMicros the commit time of its first record, or 0 if that has been trimmed
  /// @param count the number of the stream's shards in the partition
  private record OpenShard(
      long applied,
      StreamSettings stream,
      ShardStart start,
      long startMicros,
      long firstMicros,
      int count) {}

  /// @param atNanos when this process first saw the shard in use, on the monotonic clock
  private record FirstUse(ShardStart shard, long atNanos) {}

  /// @param lifetime zero while shards must not roll over
  /// @param retention the retention period of streams, which limits the lifetime
  public ShardRollover(
      LocalNodes nodes,
      Catalogue catalogue,
      Clock clock,
      Supplier<Duration> lifetime,
      Duration retention) {
    this.nodes = nodes;
    this.catalogue = catalogue;
    this.clock = clock;
    this.lifetime = lifetime;
    this.retention = retention;
    this.task = BackgroundTask.every("shard-rollover", POLL_INTERVAL, this::poll);
  }

  public BackgroundTask task() {
    return task;
  }

  /// Keeps the records of an open shard. After a long stop, a consumer could otherwise give up a
  /// shard that then receives more records.
  @Override
  public ChangePosition consumedUpTo(StorageReplica partition, PartitionSchema schema)
      throws IOException {
    @Nullable OpenShard shard = lifetime.get().isZero() ? null : openShard(partition);
    return shard == null ? ChangePosition.END : ChangePosition.endOf(shard.start.slot());
  }

  @Override
  public void forget(Predicate<Long> isGone) {
    known.keySet().removeIf(isGone);
    used.keySet().removeIf(isGone);
  }

  private void poll() {
    Duration age = Collections.min(List.of(lifetime.get(), retention));
    if (age.isZero()) {
      return;
    }
    for (StorageNode node : nodes) {
      for (StorageReplica replica : node.needingMaintenance()) {
        try {
          if (!task.isStopped() && replica.serves()) {
            closeIfOlder(replica, age);
          }
        } catch (IOException e) {
          task.failed("cannot read the shards of partition " + replica.group(), e);
        }
      }
    }
  }

  private void closeIfOlder(StorageReplica replica, Duration age) throws IOException {
    @Nullable OpenShard shard = openShard(replica);
    if (shard == null || !isDue(replica, shard, lifetime(shard, age))) {
      return;
    }
    @Nullable Table table = catalogue.owner(replica.partition().table());
    @Nullable TableStream stream = table == null ? null : new TableStream(table, shard.stream);
    if (stream != null && stream.isActive(replica.group())) {
      // The next poll repeats a request that has failed.
      replica.change(
          stream.closing(replica.group(), shard.start),
          clock.monotonicNanos() + Request.DEADLINE.toNanos(),
          _ -> {});
    }
  }

  /// A short lifetime would reach the limit on a partition's shards before the first of them has
  /// expired, and the open shard would then never end. Once half of the limit is used, shards
  /// therefore last long enough to spread most of the other half over the retention period.
  private Duration lifetime(OpenShard shard, Duration age) {
    return shard.count < StreamBounds.SHARDS_MAX / 2
        ? age
        : Collections.max(List.of(age, retention.dividedBy(StreamBounds.SHARDS_MAX * 2 / 5)));
  }

  private boolean isDue(StorageReplica replica, OpenShard shard, Duration age) {
    // Reads are not stored, so a shard that began under another leader may have had some.
    long sinceMicros =
        shard.firstMicros == NEVER && shard.start.slot() < replica.state().barrier()
            ? shard.startMicros
            : shard.firstMicros;
    if (sinceMicros == NEVER && replica.changesReadAt() < shard.start.slot()) {
      return false;
    }
    long now = clock.monotonicNanos();
    FirstUse first =
        used.merge(
            replica.group(),
            new FirstUse(shard.start, now),
            (before, next) -> before.shard.equals(next.shard) ? before : next);
    return now - first.atNanos >= age.toNanos()
        || sinceMicros <= replica.clocks().wallMicros() - TimeUnit.MICROSECONDS.convert(age);
  }

  private @Nullable OpenShard openShard(StorageReplica replica) throws IOException {
    if (replica.schema().stream() == null || replica.state().isSplit()) {
      return null;
    }
    long applied = replica.state().appliedSlot();
    @Nullable OpenShard shard = known.get(replica.group());
    if (shard != null && shard.applied == applied) {
      return shard;
    }
    @Nullable StreamSpan span = StreamBounds.enabled(replica.group(), replica.store());
    if (span == null) {
      return null;
    }
    shard =
        new OpenShard(
            applied,
            span.settings(),
            span.lastShard(),
            Math.max(
                span.start().micros(), TimeUnit.MILLISECONDS.toMicros(span.lastShard().millis())),
            firstMicros(replica, span.lastShard()),
            span.shards().size());
    known.put(replica.group(), shard);
    return shard;
  }

  private static long firstMicros(StorageReplica replica, ShardStart start) throws IOException {
    if (ChangeRecords.trimmed(replica.store(), replica.group()).slot() > start.slot()) {
      return 0;
    }
    List<ChangeRecord> first = replica.changes(ChangePosition.endOf(start.slot()), 1, 1);
    return first.isEmpty() ? NEVER : first.getFirst().commitMicros();
  }
}
