package dev.evenkeel.simulation.invariant;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Function;
import dev.evenkeel.data.expression.Operand;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.Region;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Checks that a replica's totals match its items and that its local index has exactly one entry
/// per item, which shows that log entries are applied atomically. Runs periodically and whenever
/// the node begins to serve.
public final class TotalsMatchItems implements Invariant {
  private static final int CHECK_ONE_IN = 3_000;
  private static final Condition HAS_V =
      new Condition.Predicate(new Operand.Call(Function.ATTRIBUTE_EXISTS, List.of(Path.of("v"))));

  private final Region region;
  private final long table;
  private long steps;

  public TotalsMatchItems(Region region, long table) {
    this.region = region;
    this.table = table;
    region.whenOpened(this::checkNow);
  }

  @Override
  public void check() {
    if (++steps % CHECK_ONE_IN == 0) {
      checkNow();
    }
  }

  /// Runs the check now, unless the node is down or shutting down.
  public void checkNow() {
    Database database = region.serves() ? region.node().service() : null;
    if (database == null) {
      return;
    }
    for (StorageReplica replica : database.storage().replicas()) {
      if (replica.partition().table() == table && !replica.state().isSplit()) {
        check(replica);
      }
    }
  }

  private void check(StorageReplica replica) {
    try {
      ReplicaState state = replica.state();
      Page items = all(replica, PartitionKeys.items(replica.partition()));
      Page entries =
          all(
              replica,
              PartitionKeys.within(replica.partition(), StoredKeys.segment(table, 1, 0, 1)));
      if (replica.state().appliedSlot() != state.appliedSlot()) {
        // On the thread that opens the node, the reads block while clients are already writing.
        return;
      }
      compare("items", state.items(), items);
      compare("entries", state.entries(1), entries);
      if (!keys(items.items()).equals(keys(entries.items()))) {
        throw new AssertionError("the index does not match the items");
      }
    } catch (IOException e) {
      region.hit("simulation.store-unreadable");
    }
  }

  private Page all(StorageReplica replica, StoredKeys.Range range) throws IOException {
    PageOutcome outcome =
        replica.read(
            new PageRead(range, false, Integer.MAX_VALUE, Long.MAX_VALUE, HAS_V, null),
            false,
            () -> false,
            CallTimer.NONE);
    if (outcome instanceof PageOutcome.Read(var page)) {
      return page;
    }
    throw new IOException("no page: " + outcome);
  }

  private static void compare(String what, Total total, Page page) {
    if (total.count() != page.evaluated() || total.bytes() != page.bytes()) {
      throw new AssertionError(
          "%s: %s in the totals, %d with %d bytes in the store"
              .formatted(what, total, page.evaluated(), page.bytes()));
    }
  }

  private static Set<String> keys(List<BinaryItem> items) {
    Set<String> keys = new TreeSet<>();
    items.forEach(
        item -> keys.add(text(item, "pk") + "/" + text(item, "v") + "/" + text(item, "sk")));
    return keys;
  }

  private static String text(BinaryItem item, String name) {
    return item.get(name) instanceof AttributeValue.S(var value) ? value : "";
  }
}
