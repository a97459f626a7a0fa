package dev.evenkeel.autoadmin;

import dev.evenkeel.admission.Busyness;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.DescriptionOutcome;
import dev.evenkeel.message.Outcome;
import dev.evenkeel.message.Request;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Splits partitions whose sustained load exceeds a partition's capacity, at the key that halves
/// recent requests. Checks all local replicas, including followers, which serve eventually
/// consistent reads. Does not split for a single hot item or for monotonically increasing keys,
/// where a split would not spread the load.
public final class SplitsForLoad implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(SplitsForLoad.class.getName());
  private static final Duration LOOK = Duration.ofSeconds(2);

  private final List<StorageNode> here;
  private final Catalogue catalogue;
  private final Splits splits;
  private final Clock clock;
  private final Routine routine;

  /// The hot-partition detector of each local replica. Accessed only by the background task.
  private Map<StorageReplica, Busyness> known = new HashMap<>();

  public SplitsForLoad(
      List<StorageNode> here, Catalogue catalogue, Splits splits, Clock clock, Tasks tasks) {

    this.here = here;
    this.catalogue = catalogue;
    this.splits = splits;
    this.clock = clock;
    this.routine = new Routine(tasks, "splits-for-load", LOOK, this::look);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() {
    Map<StorageReplica, Busyness> next = new HashMap<>();
    for (StorageNode node : here) {
      for (StorageReplica replica : node.replicas()) {
        if (replica.use().isLimited() && replica.state().keepsItems() && !routine.isClosed()) {
          next.put(replica, look(replica));
        }
      }
    }
    known = next;
  }

  private Busyness look(StorageReplica replica) {
    long now = clock.monotonicNanos();
    @Nullable Busyness partition = known.get(replica);
    if (partition == null) {
      return new Busyness(replica.use(), now);
    }
    if (partition.isDue(replica.use(), now) && !isSplit(replica)) {
      partition.rest();
    }
    return partition;
  }

  private boolean isSplit(StorageReplica replica) {
    long group = replica.group();
    @Nullable Table table = catalogue.owner(replica.partition().table());
    @Nullable Partitioning divided = catalogue.partitioning(replica.partition().table());
    if (table == null
        || divided == null
        || !table.servesItems()
        || !divided.has(group)
        || divided.end(group) != null) {
      return false;
    }
    String partition = "partition " + group + " of table " + table.name();
    try {
      @Nullable Bytes at = place(table, replica);
      if (at != null && splits.plan(table, divided.table(), group, at) != null) {
        LOGGER.log(System.Logger.Level.INFO, partition + " is hot; splitting it");
        return true;
      }
    } catch (ApiException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, partition + " cannot be split right now: " + e.getMessage());
    }
    return false;
  }

  /// Returns the key at which to split, or null if no key divides the load.
  private static @Nullable Bytes place(Table table, StorageReplica replica) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    replica.ask(new Request.Halve(replica.group(), true), Long.MAX_VALUE, outcome::complete);
    if (!(outcome.join() instanceof DescriptionOutcome.Halved(var middle))) {
      return null;
    }
    Partition partition = replica.partition();
    boolean hasLocalIndexes =
        partition.table() == table.id() && !table.schema().localIndexes().isEmpty();
    Bytes at = hasLocalIndexes ? PartitionKeys.betweenKeys(middle) : middle;
    return PartitionKeys.isWithin(partition, at) ? at : null;
  }
}
