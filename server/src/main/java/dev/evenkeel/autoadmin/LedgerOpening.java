package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.ReservedGroups;
import dev.evenkeel.catalogue.SystemTable;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Partitioning;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// Opens the partitions of the transaction ledger when the region is bootstrapped. Runs on the
/// system leader, which knows a node in each zone. Idempotent, like opening a table's partitions.
public final class LedgerOpening implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(LedgerOpening.class.getName());
  private static final Duration LOOK = Duration.ofMillis(50);

  /// Key of the system item that stores the ledger's partition count.
  private static final String KEY = "ledger";

  private static final String PARTITIONS = "partitions";

  private final RegionView region;
  private final Partitions partitions;
  private final Partitioning ledger;
  private final Routine routine;

  LedgerOpening(RegionView region, Partitions partitions, Partitioning ledger, Tasks tasks) {
    this.region = region;
    this.ledger = ledger;
    this.partitions = partitions;
    this.routine = new Routine(tasks, "ledger-opening", LOOK, this::look);
  }

  /// Whether the ledger's partitioning has been decided, which is true in every region that is not
  /// new.
  static boolean isDecided(SystemTable items) {
    return items.get(KEY) != null
        || Placement.find(new Partitioning(ReservedGroups.LEDGER, 1), items) != null;
  }

  /// Returns the ledger's partitioning, deciding it on first use. A ledger that predates this
  /// setting has one partition. Blocks.
  ///
  /// @param wanted the partition count for a new ledger
  public static Partitioning decide(SystemTable items, int wanted) {
    BinaryItem decided = items.get(KEY);
    if (decided == null) {
      Partitioning whole = new Partitioning(ReservedGroups.LEDGER, 1);
      Map<String, AttributeValue> item = new LinkedHashMap<>();
      item.put(SystemTable.KEY, new AttributeValue.S(KEY));
      item.put(SystemTable.VERSION, AttributeValue.N.of(1));
      item.put(PARTITIONS, AttributeValue.N.of(Placement.find(whole, items) == null ? wanted : 1));
      items.putIf(BinaryItem.of(item), null);
      decided = items.get(KEY);
    }
    if (decided != null && decided.get(PARTITIONS) instanceof AttributeValue.N(var count)) {
      return new Partitioning(ReservedGroups.LEDGER, count.intValueExact());
    }
    throw new IllegalStateException("the system item 'ledger' has no partition count");
  }

  /// Starts the loop without blocking. The loop ends once every ledger partition has a leader.
  void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() throws InterruptedException {
    if (isThere()) {
      routine.close();
    } else if (region.isSeat()) {
      open();
    }
  }

  private boolean isThere() {
    return ledger.groups().stream()
        .allMatch(group -> region.here().stream().anyMatch(node -> node.knowsLeader(group)));
  }

  private void open() throws InterruptedException {
    try {
      partitions.create(ledger);
    } catch (IOException | ApiException e) {
      // Retried on the next poll.
      LOGGER.log(System.Logger.Level.INFO, "cannot open the transaction ledger yet: " + e.getMessage());
    }
  }
}
