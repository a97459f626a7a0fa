package dev.evenkeel.simulation.scale;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static java.util.Objects.requireNonNull;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.formats.Internals;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.SimulatedNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.logging.LogManager;

/// `LargeCatalogue NODES TABLES` measures the system leader, a storage node and a router of a
/// cluster whose tables have 1,000 partitions each, half of them from splits. It prints a Markdown
/// table.
///
/// Six storage nodes, the router and the catalogue are real. The first three nodes hold the system
/// partition and the partition map. All other nodes are [StandIn]s.
final class LargeCatalogue {
  private static final int REAL_NODES = 6;
  private static final int INITIAL_PARTITIONS = 500;
  private static final int IDLE_SECONDS = 60;

  private final Calls calls =
      Calls.startGrowing(
          1,
          REAL_NODES,
          1,
          each -> {
            each.storage(StorageOptions.DEFAULT);
            each.mapServers(Layout.ZONES);
            each.scrubOptions(ZonedRegion.DAILY_SCRUB);
            each.archiveOptions(ArchiveOptions.DEFAULT.recoverableTablesOnly());
          });
  private final ZonedRegion region = calls.region;
  private final List<ZonedNode> real = List.copyOf(region.nodes());
  private final Layout layout;
  private final int nodes;

  private LargeCatalogue(int nodes) {
    this.nodes = nodes;
    this.layout = new Layout(nodes);
    for (int node = 1; node <= nodes; node++) {
      layout.setIdentity(
          node, node <= REAL_NODES ? storage(real.get(node - 1)).self() : StandIn.identity(node));
    }
  }

  static void main(String[] arguments) {
    LogManager.getLogManager().reset();
    new LargeCatalogue(Integer.parseInt(arguments[0])).measure(Integer.parseInt(arguments[1]));
  }

  private void measure(int tables) {
    fill(tables);
    long joined = calls.simulator.nowNanos();
    ZonedNode router = region.joinAs(nodes + 1, "", Feature.NEWEST);
    await("the router", router::serves);
    double readySeconds = (calls.simulator.nowNanos() - joined) / 1e9;
    calls.sleep(IDLE_SECONDS * SECOND / 2);
    HealthVerdict.State state = verdict(router).state();

    WorkMeter meter = new WorkMeter(calls.simulator);
    Map<String, Double> idle = meter.byActor(() -> calls.sleep(IDLE_SECONDS * SECOND));
    ZonedNode leader = requireNonNull(region.leader(SystemPartition.ID));
    ZonedNode plain = real.getLast();
    print(
        "%,d partitions on %d nodes; health: %s; the router was ready after %.1f s",
        tables * 2 * INITIAL_PARTITIONS, nodes, state, readySeconds);
    print("| Process | Replicas | Heap | Idle CPU time per second |");
    print("|---|---|---|---|");
    for (ZonedNode node : List.of(leader, plain, router)) {
      int replicas = storage(node).replicas().size();
      print(
          "| %s | %,d | %.1f MB | %.1f ms |",
          node == leader ? "System leader" : node == plain ? "Storage node" : "Router",
          replicas,
          ReachableBytes.from(requireNonNull(node.machine().service())) / 1e6,
          requireNonNull(idle.get("node-" + node.number() + "/1")) / IDLE_SECONDS);
    }
  }

  private void fill(int count) {
    calls.create("template");
    ZonedNode leader = requireNonNull(region.leader(SystemPartition.ID));
    Catalogue catalogue =
        Internals.field(requireNonNull(leader.machine().service()), "catalogue", Catalogue.class);
    List<Table> tables = new ArrayList<>();
    run(
        leader,
        () -> {
          for (int i = 0; i < count; i++) {
            tables.add(table(catalogue, "table-" + i));
          }
        });
    run(leader, () -> tables.forEach(catalogue::create));
    // The layout gets copies, so that the catalogue's records derive no key ranges for it.
    tables.stream()
        .map(table -> table.schema().partitioning())
        .forEach(
            each -> layout.add(new Partitioning(each.table(), each.initialCount(), each.splits())));
    real.forEach(node -> run(node, () -> openReplicas(node)));
    startStandIns(leader, Internals.field(catalogue, "items", SystemTable.class));
    long groups = count * 2L * INITIAL_PARTITIONS;
    await("the routes", () -> storage(leader).routes().groups().size() >= groups);
  }

  private static Table table(Catalogue catalogue, String name) {
    Table template = catalogue.named("template");
    long id = catalogue.newTableId(INITIAL_PARTITIONS);
    long child = catalogue.newNumbers(Split.CHILDREN * INITIAL_PARTITIONS);
    List<Split> splits = new ArrayList<>();
    for (Partition parent : new Partitioning(id, INITIAL_PARTITIONS).all()) {
      long from =
          parent.from().length() == 0 ? 0 : ByteBuffer.wrap(parent.from().array()).getLong();
      Bytes at = new Bytes(ByteBuffer.allocate(Long.BYTES).putLong(from + (1L << 54)).array());
      splits.add(new Split(parent.group(), at, child, 0, Split.State.SETTLED));
      child += Split.CHILDREN;
    }
    TableSchema schema =
        new TableSchema(
            id,
            name,
            template.schema().keys(),
            List.of(),
            new Partitioning(id, INITIAL_PARTITIONS, splits));
    return new Table(
        new Table.Identity(schema, "id-" + id, template.arn().replace("template", name), 0),
        template.definitions(),
        template.settings(),
        template.derivedState(),
        template.tags(),
        null,
        Table.Status.ACTIVE);
  }

  private void openReplicas(ZonedNode node) {
    List<Partition> hosted = layout.hostedBy(node.number());
    for (int i = 0; i < hosted.size(); i++) {
      storage(node)
          .open(
              new PlacementMessage.Open(
                  hosted.get(i), 0, false, layout.configuration(node.number(), i)));
    }
  }

  private void startStandIns(ZonedNode leader, SystemTable items) {
    for (int node = REAL_NODES + 1; node <= nodes; node++) {
      int number = node;
      new SimulatedNode<>(
              calls.simulator,
              region.network(),
              number,
              "stand-in-" + number,
              (environment, _) ->
                  new StandIn(
                      environment, leader.savedCluster(), layout, number, this::systemLeader))
          .start();
    }
    run(leader, () -> NodeRegistry.in(items).update(Roster.NONE, this::withStandIns));
  }

  private Roster withStandIns(Roster listed) {
    Roster roster = listed;
    for (int node = REAL_NODES + 1; node <= nodes; node++) {
      roster = roster.with(node, new Roster.Location(Layout.zone(node), "node-" + node, 9000));
    }
    return roster;
  }

  private long systemLeader() {
    ZonedNode leader = region.leader(SystemPartition.ID);
    return leader == null ? 0 : storage(leader).self();
  }

  private HealthVerdict verdict(ZonedNode node) {
    AtomicReference<HealthVerdict> verdict = new AtomicReference<>();
    node.verdict(verdict::set);
    await("the verdict", () -> verdict.get() != null);
    return requireNonNull(verdict.get());
  }

  private void run(ZonedNode node, Runnable work) {
    AtomicBoolean isDone = new AtomicBoolean();
    node.machine()
        .fork(
            "setup",
            () -> {
              work.run();
              isDone.set(true);
            });
    await("the setup", isDone::get);
  }

  private void await(String what, BooleanSupplier condition) {
    for (int tenth = 0; !condition.getAsBoolean(); tenth++) {
      if (tenth > 6_000) {
        throw new AssertionError("timed out waiting for " + what);
      }
      calls.sleep(SECOND / 10);
    }
  }

  private static StorageNode storage(ZonedNode node) {
    return requireNonNull(node.storage());
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
