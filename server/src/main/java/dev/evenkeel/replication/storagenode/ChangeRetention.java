package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Trims change records that are no longer needed, for the partitions led by this process. All
/// trimming happens here, because an index may still need records that a stream does not, and vice
/// versa.
public final class ChangeRetention {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration TRIM_TIMEOUT = Duration.ofSeconds(1);

  private final LocalNodes localNodes;
  private final Environment environment;
  private final List<ChangeConsumer> consumers = new CopyOnWriteArrayList<>();

  /// The position up to which each partition is known to have no records left.
  private final Map<Long, ChangePosition> trimmed = new ConcurrentHashMap<>();

  private final BackgroundTask task;

  /// A consumer of change records.
  @FunctionalInterface
  public interface ChangeConsumer {
    /// Returns the position up to which this consumer no longer needs the partition's records.
    /// Returns [ChangePosition#END] if it needs none, or null if it cannot tell yet, in which case
    /// all records are kept.
    ///
    /// @param schema the partition's schema; records are trimmed only if it is still current at
    ///   that time
    @Nullable ChangePosition consumedUpTo(StorageReplica partition, PartitionSchema schema)
        throws IOException;

    /// Releases what this consumer remembers about groups that have left the process.
    default void forget(Predicate<Long> isGone) {}
  }

  /// @param localNodes the storage nodes of this process
  public ChangeRetention(LocalNodes localNodes, Environment environment) {
    this.localNodes = localNodes;
    this.environment = environment;
    this.task = BackgroundTask.every("change-retention", POLL_INTERVAL, this::poll);
  }

  /// Registers a consumer whose records must be retained. All consumers must be registered before
  /// the start.
  public void add(ChangeConsumer consumer) {
    consumers.add(consumer);
  }

  public BackgroundTask task() {
    return task;
  }

  private void poll() {
    Predicate<Long> isGone = group -> !localNodes.hosts(group);
    trimmed.keySet().removeIf(isGone);
    consumers.forEach(consumer -> consumer.forget(isGone));
    for (StorageNode node : localNodes) {
      for (StorageReplica replica : node.needingMaintenance()) {
        if (!task.isStopped() && replica.schema().generation() > 0 && replica.serves()) {
          try {
            poll(replica);
          } catch (IOException e) {
            task.failed("cannot trim change records", e);
          }
        }
      }
    }
  }

  private void poll(StorageReplica replica) throws IOException {
    PartitionSchema schema = replica.schema();
    ChangePosition upTo = ChangePosition.endOf(replica.state().appliedSlot());
    ChangePosition from = trimmed.getOrDefault(replica.group(), ChangePosition.START);
    for (ChangeConsumer consumer : consumers) {
      ChangePosition consumed = consumer.consumedUpTo(replica, schema);
      // Stopping early keeps idle partitions from reading the store.
      if (consumed == null || upTo.min(consumed).compareTo(from) <= 0) {
        return;
      }
      upTo = upTo.min(consumed);
    }
    if (hasOldRecords(replica, from, upTo)) {
      ChangePosition trimmedUpTo = upTo;
      replica.change(
          new Request.TrimChanges(replica.group(), upTo, schema.generation()),
          environment.clock().monotonicNanos() + TRIM_TIMEOUT.toNanos(),
          outcome -> {
            if (outcome instanceof WriteOutcome.Applied) {
              trimmed.put(replica.group(), trimmedUpTo);
            }
          });
    }
  }

  private boolean hasOldRecords(StorageReplica replica, ChangePosition from, ChangePosition upTo)
      throws IOException {
    List<ChangeRecord> oldest = replica.changes(from, 1, 1);
    if (!oldest.isEmpty() && oldest.getFirst().position().compareTo(upTo) <= 0) {
      return true;
    }
    trimmed.put(replica.group(), upTo);
    return false;
  }
}
