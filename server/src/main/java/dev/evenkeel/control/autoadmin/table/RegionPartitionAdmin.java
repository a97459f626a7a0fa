package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.membership.StorageNodeClient;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// Manages partitions on the region's storage nodes. Each partition is a group with one storage
/// replica in each of three zones.
///
/// The initial nodes of a table or index are decided once, by a conditional write of its
/// [Placement]. Repeated or concurrent steps therefore open the same groups.
public final class RegionPartitionAdmin implements PartitionAdmin {
  /// In memory, an election takes a fraction of a millisecond.
  private static final Backoff POLLS = new Backoff(Duration.ofNanos(100_000), Duration.ofMillis(5));

  private static final Duration ELECTION_MAX = Duration.ofSeconds(5);

  private final LocalNodes localNodes;
  private final StorageNodeClient client;
  private final RequestRouter router;
  private final SystemTable items;
  private final Tombstones tombstones;
  private final Zones zones;
  private final Tasks tasks;

  public RegionPartitionAdmin(
      LocalNodes localNodes,
      RequestRouter router,
      SystemTable items,
      Tombstones tombstones,
      Zones zones,
      Tasks tasks) {
    this.localNodes = localNodes;
    this.client = new StorageNodeClient(localNodes);
    this.router = router;
    this.items = items;
    this.tombstones = tombstones;
    this.zones = zones;
    this.tasks = tasks;
  }

  @Override
  public void create(Partitioning table) throws IOException, InterruptedException {
    Placement placement = Placement.of(table, items, this::byZone, false);
    for (int from = 0; from < table.count(); from += StorageNodeClient.CONCURRENCY) {
      List<Opening> openings = new ArrayList<>();
      for (int i = from; i < Math.min(table.count(), from + StorageNodeClient.CONCURRENCY); i++) {
        openings.add(open(table.partition(i), placement));
      }
      for (Opening opening : openings) {
        opening.requireQuorum();
      }
    }
    awaitLeaders(table);
  }

  /// Starts preloading a table's groups with the items of a backup. Blocks.
  ///
  /// @return see [PreloadedGroups#advance]
  public Supplier<PlacementMessage.Preloaded> preload(Partitioning table) throws IOException {
    Placement placement = Placement.of(table, items, this::byZone, true);
    if (!placement.isPreloaded()) {
      throw new IOException(
          "its partitions were created empty; delete the table and restore it again");
    }
    return new PreloadedGroups(client, placement, table)::advance;
  }

  /// The responses of a group's initial members to the request to open it.
  private record Opening(Configuration first, Map<Long, CompletableFuture<NodeMessage>> responses) {
    void requireQuorum() throws IOException {
      List<String> problems = new ArrayList<>();
      responses.forEach((node, response) ->
          StorageNodeClient.problem(response.join())
              .ifPresent(problem -> problems.add(NodeIdentity.text(node) + ": " + problem)));
      if (first.members().size() - problems.size() < first.quorum()) {
        throw new IOException("a partition has no quorum: " + problems);
      }
    }
  }

  private Opening open(Partition partition, Placement placement) {
    Configuration first = placement.initialConfiguration(partition.group());
    PlacementMessage.Open open = placement.openRequest(partition);
    return new Opening(
        first, client.send(first.members().stream().map(Member::node).toList(), open));
  }

  private void awaitLeaders(Partitioning table) throws IOException, InterruptedException {
    Deque<Long> leaderless = new ArrayDeque<>(table.groups());
    if (!POLLS.await(tasks, ELECTION_MAX, () -> removeLed(leaderless))) {
      throw new IOException("a partition has no leader yet");
    }
  }

  /// Removes groups from the front while they have a leader. Returns whether none is left.
  private boolean removeLed(Deque<Long> groups) {
    while (!groups.isEmpty() && hasLeader(groups.getFirst())) {
      groups.removeFirst();
    }
    return groups.isEmpty();
  }

  private boolean hasLeader(long group) {
    return localNodes.stream().anyMatch(node -> node.knowsLeader(group));
  }

  @Override
  public void drop(Partitioning table) throws IOException {
    // Record the tombstones first, so that an unreachable node drops its replicas when it returns.
    // Even without a placement, a restore may be about to create the groups.
    tombstones.add(table);
    SystemRecord<Placement> record = Placement.record(table, items);
    Stored<Placement> placement = record.read();
    if (placement == null) {
      return;
    }

    for (long group : table.allGroups()) {
      drop(group, placement.value());
    }
    record.delete(placement);
  }

  private void drop(long group, Placement placement) {
    Set<Long> members = new LinkedHashSet<>();
    placement.initialConfiguration(group).members().forEach(member -> members.add(member.node()));
    for (StorageNode node : localNodes) {
      Route route = node.routes().find(group);
      if (route != null) {
        route.configuration().members().forEach(member -> members.add(member.node()));
      }
    }
    client
        .send(members, new PlacementMessage.Drop(group))
        .values()
        .forEach(CompletableFuture::join);
  }

  @Override
  public boolean split(Split split) throws IOException {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    router.change(new Request.Split(split.parent(), split.at(), split.first()), outcome::complete);
    return switch (outcome.join()) {
      case WriteOutcome.Applied _ -> true;
      case WriteOutcome.Rejected _ -> false;
      default -> throw new IOException(reason(outcome.join()));
    };
  }

  private static String reason(WriteOutcome failure) {
    return switch (failure) {
      case WriteOutcome.Unavailable(var reason) -> reason;
      case WriteOutcome.Unknown(var reason) -> reason;
      default -> "unexpected outcome " + failure;
    };
  }

  @Override
  public void dropSplitParent(Partitioning table, long group) {
    tombstones.add(List.of(group));
    Placement placement = Placement.record(table, items).get();
    if (placement != null) {
      drop(group, placement);
    }
  }

  @Override
  public void configure(Partitioning table, PartitionSchema schema) throws IOException {
    change(table, group -> new Request.Configure(group, schema));
  }

  @Override
  public void retire(Partitioning table) throws IOException {
    change(table, Request.Retire::new);
  }

  private void change(Partitioning table, LongFunction<Request.Change> each) throws IOException {
    List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
    for (long group : table.groups()) {
      CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
      router.change(each.apply(group), outcome::complete);
      outcomes.add(outcome);
    }
    for (CompletableFuture<WriteOutcome> outcome : outcomes) {
      if (!(outcome.join() instanceof WriteOutcome.Applied)) {
        throw new IOException("cannot update a partition's schema: " + reason(outcome.join()));
      }
    }
  }

  /// Returns the region's storage nodes, grouped by zone in order of zone name.
  private List<List<Long>> byZone() {
    SortedMap<String, List<Long>> byZone = new TreeMap<>();
    knownNodes()
        .forEach((number, identity) ->
            byZone.computeIfAbsent(zones.of(identity), _ -> new ArrayList<>()).add(identity));
    byZone.remove("");
    byZone.values().forEach(this::excludeDraining);
    return List.copyOf(byZone.values());
  }

  /// Removes draining nodes from a zone's list, unless no other node would remain.
  private void excludeDraining(List<Long> nodes) {
    if (!nodes.stream().allMatch(zones::isLeaving)) {
      nodes.removeIf(zones::isLeaving);
    }
  }

  /// Returns the identities of the region's nodes by node number. Includes connected nodes and
  /// unreachable members of the system partition.
  private SortedMap<Integer, Long> knownNodes() {
    SortedMap<Integer, Long> nodes = new TreeMap<>();
    for (StorageNode node : localNodes) {
      Route route = node.routes().find(SystemPartition.ID);
      if (route != null) {
        route
            .configuration()
            .members()
            .forEach(member -> nodes.put(NodeIdentity.node(member.node()), member.node()));
      }
    }
    for (StorageNode node : localNodes) {
      node.messenger().connected().forEach(peer -> nodes.put(NodeIdentity.node(peer), peer));
      nodes.put(NodeIdentity.node(node.self()), node.self());
    }
    return nodes;
  }
}
