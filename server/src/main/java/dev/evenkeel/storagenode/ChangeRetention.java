package dev.evenkeel.storagenode;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.ChangePosition;
import dev.evenkeel.message.ChangeRecord;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Trims change records that are no longer needed, for the partitions led by this process. All
/// trimming happens here, because an index may still need records that a stream does not, and vice
/// versa.
public final class ChangeRetention implements AutoCloseable {
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  private final List<StorageNode> here;
  private final Environment environment;
  private final List<Need> needs = new CopyOnWriteArrayList<>();

  /// The position up to which this process has trimmed each partition since it started.
  private final Map<Long, ChangePosition> forgotten = new ConcurrentHashMap<>();

  private final Routine routine;

  /// A consumer of change records.
  @FunctionalInterface
  public interface Need {
    /// Returns the position up to which this consumer no longer needs the partition's records.
    /// Returns [ChangePosition#END] if it needs none, or null if it cannot tell yet, in which case
    /// all records are kept.
    ///
    /// @param schema the partition's schema; records are trimmed only if it is still current at
    ///     that time
    @Nullable ChangePosition done(StorageReplica partition, PartitionSchema schema);
  }

  /// @param here the storage nodes of this process
  public ChangeRetention(List<StorageNode> here, Environment environment) {
    this.here = here;
    this.environment = environment;
    this.routine = new Routine(environment.tasks(), "retention", LOOK, this::look);
  }

  /// Registers a consumer whose records must be retained. All consumers must be registered before
  /// the start.
  public void add(Need need) {
    needs.add(need);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    for (StorageNode node : here) {
      for (StorageReplica replica : node.tended()) {
        if (!routine.isClosed() && replica.schema().generation() > 0 && replica.serves()) {
          look(replica);
        }
      }
    }
  }

  private void look(StorageReplica replica) {
    PartitionSchema schema = replica.schema();
    ChangePosition upTo = ChangePosition.endOf(replica.state().appliedSlot());
    for (Need need : needs) {
      ChangePosition done = need.done(replica, schema);
      if (done == null) {
        return;
      }
      upTo = done.compareTo(upTo) < 0 ? done : upTo;
    }
    if (hasOldRecords(replica, upTo)) {
      ChangePosition gone = upTo;
      replica.change(
          new Request.Forget(replica.group(), upTo, schema.generation()),
          environment.clock().monotonicNanos() + ANSWER_WITHIN.toNanos(),
          outcome -> {
            if (outcome instanceof WriteOutcome.Applied) {
              forgotten.put(replica.group(), gone);
            }
          });
    }
  }

  private boolean hasOldRecords(StorageReplica replica, ChangePosition upTo) {
    ChangePosition from = forgotten.getOrDefault(replica.group(), ChangePosition.START);
    if (from.compareTo(upTo) >= 0) {
      return false;
    }
    try {
      List<ChangeRecord> oldest = replica.changes(from, 1, 1);
      return !oldest.isEmpty() && oldest.getFirst().position().compareTo(upTo) <= 0;
    } catch (IOException _) {
      // Keep all records. The next poll retries.
      return false;
    }
  }
}
