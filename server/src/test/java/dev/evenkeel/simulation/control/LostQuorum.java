package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.GossipMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.control.recovery.Recovery;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.Replay;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedClock;
import dev.evenkeel.simulation.SimulatedDisk;
import dev.evenkeel.simulation.SimulatedRecovery;
import dev.evenkeel.simulation.SimulatedStore;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.ObservedObjects;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster that loses nodes. Each transaction writes a new key to the tables `left` and `right`.
public final class LostQuorum {
  private static final List<String> TABLES = List.of("left", "right");
  private static final String STREAM =
      "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}";
  private static final String AFTER = "writes after ";

  final Calls calls;
  final ObservedObjects archive = new ObservedObjects();
  private final ZonedRegion region;
  private final RandomGenerator random;
  private final Administration admin;

  /// When each key was acknowledged, in µs since the epoch.
  private final Map<String, Long> acknowledged = new TreeMap<>();

  /// The keys that an earlier recovery has left in only one table.
  private final Set<String> partial = new TreeSet<>();

  private final Map<Integer, BiPredicate<Long, Value>> withheld = new TreeMap<>();
  private int keys;
  private Set<String> logged = Set.of();
  private List<ZonedNode> lost = List.of();
  private @Nullable SimulatedRecovery recovery;
  private Recovery.@Nullable Plan plan;

  LostQuorum(long seed, int nodes) {
    this(seed, nodes, 2);
  }

  LostQuorum(long seed, int nodes, int partitions) {
    Simulator simulator = new Simulator(seed);
    region = ZonedRegion.growing(simulator, nodes, ZonedRegion.LOG);
    region.partitions(partitions);
    region.clockError(0);
    region.archiveAll(archive);
    calls = new Calls(region);
    random = simulator.stream("losses");
    admin = new Administration(calls, random);
    calls.startRegion();
    calls.create("left", "," + STREAM);
    calls.create(
        "right",
        ",'GlobalSecondaryIndexes':[{'IndexName':'index','Projection':{'ProjectionType':'ALL'},'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}]");
    admin.awaitHealthy();
  }

  /// Runs a seed in which splits, transactions and delays of single groups meet the loss of random
  /// nodes.
  public static void run(long seed) {
    LostQuorum run = new LostQuorum(seed, 3 + Math.floorMod(seed, 4), seed % 5 < 2 ? 1 : 2);
    try {
      run.loseAtRandom();
      run.checkPromises();
      run.checkReturnOfLostNodes();
      if (seed % 3 == 0) {
        run.loseAtRandom();
        run.checkPromises();
      }
      new NothingLeftOver(run.region).await();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("failed after " + run, e);
    }
  }

  ZonedNode node(int number) {
    return List.copyOf(region.nodes()).get(number - 1);
  }

  List<Long> groups(String table) {
    return Calls.members(calls.ok("ListPartitions", Calls.named(table)), "partition").stream()
        .map(Long::valueOf)
        .toList();
  }

  /// Returns the nodes that have no replica of a table's first partition.
  int[] nodesWithout(String table) {
    long group = groups(table).getFirst();
    return region.nodes().stream()
        .filter(node -> Objects.requireNonNull(node.storage()).replica(group) == null)
        .mapToInt(ZonedNode::number)
        .toArray();
  }

  static String transaction(String key) {
    String put = "{'Put':{'TableName':'%s','Item':{'p':{'S':'" + key + "'}}}}";
    return "{'ClientRequestToken':'%s','TransactItems':[%s,%s]}"
        .formatted(key, put.formatted("left"), put.formatted("right"));
  }

  void write(int count) {
    for (int i = 0; i < count; i++) {
      String key = "key-" + keys++;
      calls.ok("TransactWriteItems", transaction(key));
      acknowledge(key);
    }
    calls.sleep(20 * Calls.MILLI);
  }

  private void acknowledge(String key) {
    acknowledged.put(key, SimulatedClock.WALL_MICROS_AT_START + calls.simulator.nowNanos() / 1_000);
  }

  void split(String table) {
    calls.send(
        calls.anyProcess(),
        "SplitPartition",
        "{'TableName':'%s','At':'%04x'}".formatted(table, 1 + random.nextInt(0xffff)),
        _ -> {});
  }

  /// Restarts a node as a follower that does not receive the matching entries.
  void withhold(int number, BiPredicate<Long, Value> entries) {
    node(number).stop();
    calls.sleep(Calls.SECOND);
    node(number).resume(false);
    admin.awaitHealthy();
    calls.sleep(Calls.SECOND / 2);
    drop(number, entries);
  }

  private void drop(int number, BiPredicate<Long, Value> entries) {
    BiPredicate<Long, Value> all = withheld.merge(number, entries, BiPredicate::or);
    node(number)
        .whenReceived(message ->
            message instanceof ReplicaMessage.Protocol(long group, Message.Accept accept)
                    && accept.values().stream().anyMatch(entry -> all.test(group, entry))
                ? new GossipMessage.Nodes(Roster.NONE)
                : message);
  }

  void withholdAll(int number, String table) {
    List<Long> groups = groups(table);
    withhold(number, (group, _) -> groups.contains(group));
  }

  /// Call [#withhold] first.
  void withholdFinishes(int number, String table) {
    List<Long> groups = groups(table);
    drop(
        number,
        (group, entry) ->
            groups.contains(group)
                && entry instanceof Value.Command(var bytes)
                && Command.decode(ByteBuffer.wrap(bytes)).mutations().stream()
                    .anyMatch(Command.Mutation.Delete.class::isInstance));
  }

  /// Returns whether the entry locks an item for a transaction.
  static boolean locks(Value entry) {
    return entry instanceof Value.Command(var bytes)
        && Command.decode(ByteBuffer.wrap(bytes)).mutations().stream()
            .anyMatch(each ->
                each instanceof Command.Mutation.Put put
                    && StoredKeys.isOf(StoredKeys.Kind.LOCK, put.key()));
  }

  /// Stops a node, and flips a bit in the first log record that has a text.
  void damageLog(int number, String text) throws IOException {
    node(number).stop();
    SimulatedDisk disk = node(number).machine().disk();
    for (String file : disk.files()) {
      int at = new String(disk.contents(file), StandardCharsets.ISO_8859_1).indexOf(text);
      if (at >= 0) {
        disk.flip(file, at, 0);
        return;
      }
    }
  }

  /// Stops a node as if it had received all items of a table's snapshots, but not their ends.
  void interruptSnapshots(int number, String table) throws IOException {
    List<Long> groups = groups(table);
    SimulatedStore store = node(number).machine().store();
    calls.sleep(Calls.SECOND / 5);
    try (Batch batch = store.batch()) {
      for (long group : groups) {
        byte[] key = StoredKeys.replicaState(group);
        ReplicaState state = ReplicaState.decode(group, Objects.requireNonNull(store.get(key)));
        batch.put(
            key,
            ReplicaState.based(
                    state.partition(),
                    state.appliedSlot(),
                    Replay.of(store, state).configuration(),
                    state.promised())
                .encode());
      }
      store.write(batch);
    }
    store.flush();
    node(number).stop();
  }

  /// Enables point-in-time recovery for `right`, and returns the ARN of a backup with one more
  /// item.
  String backUp() {
    write(1);
    String backup =
        Calls.member(
            calls.ok("CreateBackup", "{'TableName':'right','BackupName':'source'}"), "BackupArn");
    calls.ok(
        "UpdateContinuousBackups",
        "{'TableName':'right','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
    return backup;
  }

  void loseAtRandom() {
    String backup = backUp();
    List<ZonedNode> nodes = new ArrayList<>(region.nodes());
    Collections.shuffle(nodes, random);
    List<ZonedNode> survivors = nodes.subList(0, 1 + random.nextInt(nodes.size() - 1));
    calls.sleep(Calls.SECOND);
    for (int steps = 20 + random.nextInt(100); steps > 0; steps--) {
      String key = "key-" + keys++;
      calls.send(
          calls.anyProcess(),
          "TransactWriteItems",
          transaction(key),
          response -> {
            if (response.isOk()) {
              acknowledge(key);
            }
          });
      int remainder = random.nextInt(4);
      switch (random.nextInt(60)) {
        case 0, 1, 2 -> split(TABLES.get(remainder % 2));
        case 3 -> drop(survivors.getFirst().number(), (group, _) -> group % 4 == remainder);
        case 4 -> region.any(random).losePower(CrashLoss.ARBITRARY, random.nextLong(Calls.SECOND));
        case 5, 6, 7, 8, 9, 10, 11, 12 -> changeOtherTable(backup);
        default -> {}
      }
      calls.sleep(random.nextLong((random.nextInt(4) == 0 ? 150 : 4) * Calls.MILLI));
    }
    boolean hasCatalogue =
        survivors.stream()
            .flatMap(node -> Stream.ofNullable(node.storage()))
            .map(node -> node.replica(SystemPartition.ID))
            .anyMatch(replica ->
                replica != null
                    && replica.state().hasItems()
                    && replica.progress().durableSlot() > 0);
    recover(
        random.nextBoolean() || !(hasCatalogue || nodes.size() == 3),
        survivors.stream().mapToInt(ZonedNode::number).toArray());
  }

  /// Starts a job that the loss may interrupt. The cluster may reject it.
  private void changeOtherTable(String backup) {
    String name = "other" + random.nextInt(2);
    String table = "{'TableName':'" + name + "',";
    List<List<String>> requests =
        List.of(
            List.of("CreateTable", Calls.creation(name, "," + STREAM)),
            List.of("DeleteTable", Calls.named(name)),
            List.of("UpdateTable", table + STREAM + "}"),
            List.of("UpdateTable", table + "'StreamSpecification':{'StreamEnabled':false}}"),
            List.of("CreateBackup", table + "'BackupName':'interrupted'}"),
            List.of(
                "RestoreTableFromBackup",
                "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(backup, name)),
            List.of(
                "RestoreTableToPointInTime",
                "{'SourceTableName':'right','TargetTableName':'%s','UseLatestRestorableTime':true}"
                    .formatted(name)));
    List<String> request = requests.get(random.nextInt(requests.size()));
    calls.send(calls.anyProcess(), request.getFirst(), request.getLast(), _ -> {});
  }

  void checkJobsEnd() {
    calls.until(
        "ListJobs",
        "{}",
        jobs -> jobs.isOk() && List.of("done", "failed").containsAll(Calls.members(jobs, "state")));
    for (String name : List.of("other0", "other1")) {
      ClientResponse table =
          calls.until(
              "DescribeTable",
              Calls.named(name),
              each -> !each.isServerError() && !each.body().contains("ING\""));
      if (table.isOk()) {
        calls.ok("PutItem", "{'TableName':'%s','Item':{'p':{'S':'new'}}}".formatted(name));
        assertThat(calls.scan(name)).contains("new");
      }
    }
  }

  /// Cuts the power of all nodes, and recovers the cluster from some of them.
  Recovery.Plan recover(boolean usesArchive, int... numbers) {
    region.nodes().forEach(ZonedNode::stop);
    region.nodes().forEach(node -> node.whenReceived(message -> message));
    withheld.clear();
    archive.isFull = false;
    List<ZonedNode> survivors = IntStream.of(numbers).mapToObj(this::node).toList();
    lost = region.nodes().stream().filter(node -> !survivors.contains(node)).toList();
    logged = LoggedCommits.on(survivors);
    recovery = new SimulatedRecovery(calls, survivors);
    plan = recovery.confirm(usesArchive ? region.archive() : null);
    recovery.startSurvivors();
    return plan;
  }

  void checkNothingIsLost() {
    TABLES.forEach(
        table -> assertThat(calls.scan(table)).as("%s", plan).isEqualTo(acknowledged.keySet()));
    checkPromises();
  }

  void checkPromises() {
    Recovery.Plan shown = Objects.requireNonNull(plan);
    long complete =
        shown.rows().stream()
            .filter(row -> TABLES.contains(row.getFirst()))
            .mapToLong(row -> completeUntil(row.getLast()))
            .min()
            .orElseThrow();
    acknowledged.values().removeIf(micros -> micros > complete - 2 * ZonedRegion.CLOCK_SKEW_MICROS);
    write(3);
    Set<String> left = calls.scan("left");
    Set<String> right = calls.scan("right");
    for (Set<String> found : List.of(left, right)) {
      assertThat(found).containsAll(acknowledged.keySet());
      found.stream()
          .filter(key -> left.contains(key) != right.contains(key) && partial.add(key))
          .filter(logged::contains)
          .filter(_ -> !shown.notes().toString().contains("ledger) start EMPTY"))
          .forEach(key -> assertThat(shown.notes().toString()).contains(key + ","));
    }
    calls.until(
        "Scan",
        "{'TableName':'right','IndexName':'index'}",
        page -> page.isOk() && new TreeSet<>(page.strings("p")).equals(right));
    List<String> streamed =
        calls
            .readStream(
                Calls.member(calls.ok("DescribeTable", Calls.named("left")), "LatestStreamArn"))
            .stream()
            .flatMap(page -> page.strings("p").stream())
            .toList();
    assertThat(streamed).doesNotHaveDuplicates().contains("key-" + (keys - 1));
    if (!shown.notes().toString().contains("stream records")) {
      assertThat(streamed).containsAll(acknowledged.keySet());
    }
    acknowledged.keySet().retainAll(streamed);
  }

  private static long completeUntil(String loss) {
    return loss.equals("nothing")
        ? Long.MAX_VALUE
        : loss.startsWith(AFTER)
            ? Instant.parse(loss.substring(AFTER.length())).toEpochMilli() * 1_000
            : 0;
  }

  void bringBackLostNodes() {
    Objects.requireNonNull(recovery).bringBack(lost);
  }

  /// The lost nodes return with their disks, and are then replaced.
  void checkReturnOfLostNodes() {
    Set<String> before = calls.scan("left");
    bringBackLostNodes();
    Objects.requireNonNull(recovery).replaceLost();
    admin.awaitHealthy();
    checkJobsEnd();
    admin.scrub();
    admin.request("VerifyArchive", "auditsUpTo");
    assertThat(calls.ok("DescribeArchive", "{}").body()).contains("\"findings\":[]");
    calls.checkBackup("left", "copy", before);
  }

  @Override
  public String toString() {
    return String.valueOf(plan);
  }
}
