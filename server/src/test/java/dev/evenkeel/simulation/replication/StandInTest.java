package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.data.admin.PartitionList;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.engine.paxos.Participant;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.TestSeed;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ReturnStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that returns in time gets its replicas back without a copy. The cluster has two nodes in
/// each zone, and the test knows only what its operator can see.
@ExtendWith(Silence.class)
@Tag("extended")
@SuppressWarnings("NullAway.Init")
class StandInTest {
  private static final long WAIT = 20 * SECOND;

  private final Set<String> written = new TreeSet<>();
  private final List<String> logged = new ArrayList<>();
  private final Logger logger = Logger.getLogger("dev.evenkeel.replication");
  private final Handler handler =
      new StreamHandler() {
        @Override
        public void publish(LogRecord record) {
          logged.add(record.getMessage());
        }
      };
  private Calls calls;
  private Set<String> original;
  private ZonedNode follower;

  @BeforeEach
  void captureLog() {
    logger.setLevel(Level.INFO);
    logger.setUseParentHandlers(false);
    logger.addHandler(handler);
  }

  @AfterEach
  void releaseLog() {
    logger.removeHandler(handler);
    logger.setUseParentHandlers(true);
    logger.setLevel(null);
  }

  private void start(Consumer<ZonedRegion> before) {
    start(TestSeed.VALUE, before);
  }

  private void start(long seed, Consumer<ZonedRegion> before) {
    calls =
        Calls.start(
            ZonedRegion.growing(new Simulator(seed), 6, ZonedRegion.LOG),
            1,
            region -> {
              region.rebuildAfter(Duration.ofNanos(WAIT));
              region.storage(region.storage().withLimits(region.storage().copyLimit(), 100));
              before.accept(region);
            });
    calls.create("tab");
    write(50, 1_000);
    // Let the rebalancer finish.
    calls.sleep(10 * SECOND);
    original = members();
    // A node that still has a moved replica would replace the absent member at once, with its
    // items.
    for (long group : List.of(Long.parseLong(partition().partition()), SystemPartition.ID)) {
      calls.await(
          "the moved replicas are deleted",
          () ->
              calls.region.nodes().stream()
                      .filter(node -> requireNonNull(node.storage()).replica(group) != null)
                      .count()
                  == original.size());
    }
    follower =
        storageReplicas().stream()
            .filter(node -> node.number() != partition().leader())
            .findFirst()
            .orElseThrow();
    logged.clear();
  }

  private void write(int count, int bytes) {
    write(calls::anyProcess, count, bytes);
  }

  private void write(Supplier<ZonedNode> process, int count, int bytes) {
    for (int i = 0; i < count; i++) {
      String key = "key-" + written.size();
      calls.until(
          process,
          "PutItem",
          "{'TableName':'tab','Item':{'p':{'S':'%s'},'v':{'S':'%s'}}}"
              .formatted(key, "v".repeat(bytes)),
          ClientResponse::isOk);
      written.add(key);
    }
  }

  private PartitionList.Partition partition() {
    return partitions().getFirst();
  }

  private List<PartitionList.Partition> partitions() {
    try {
      return JsonRecords.read(
              PartitionList.class, calls.ok("ListPartitions", Calls.named("tab")).body())
          .partitions();
    } catch (SyntaxException e) {
      throw new AssertionError(e);
    }
  }

  private Set<String> members() {
    return partition().members().stream()
        .map(each -> each.node() + " " + each.kind())
        .collect(Collectors.toSet());
  }

  private List<ZonedNode> storageReplicas() {
    Set<String> members = members();
    return calls.region.nodes().stream()
        .filter(node -> members.contains(node.number() + " storage"))
        .toList();
  }

  private void awaitStandIn() {
    calls.untilOk("ListPartitions", Calls.named("tab"), "\"log\"");
  }

  private void awaitHealthy() {
    calls.untilOk("DescribeHealth", "{}", "\"sound\",\"problems\":[]");
    // Other processes learn the route a moment later.
    calls.sleep(SECOND);
  }

  /// Returns the bytes that the running nodes have fetched.
  private long copied() {
    return calls.region.nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.storage()))
        .mapToLong(node -> node.jobs().copiedBytes())
        .sum();
  }

  /// Returns how long it takes until a node copies items.
  private long nanosUntilCopy() {
    long start = calls.simulator.nowNanos();
    long before = copied();
    calls.await("items are copied", () -> copied() > before);
    return calls.simulator.nowNanos() - start;
  }

  /// The leader logs its decision, and the node that fetches the items logs the start.
  private void assertCopyIsLogged(String reason) {
    String partition = "partition " + partition().partition();
    assertThat(logged)
        .anyMatch(line -> line.startsWith(partition + " will be copied") && line.contains(reason))
        .anyMatch(line -> line.startsWith("copying " + partition + " to node"));
  }

  private void assertComplete() {
    Set<String> found = new TreeSet<>();
    written.stream()
        .filter(key ->
            calls
                .ok(
                    "GetItem",
                    "{'TableName':'tab','ConsistentRead':true,'Key':{'p':{'S':'%s'}}}"
                        .formatted(key))
                .body()
                .contains(key))
        .forEach(found::add);
    assertThat(found).isEqualTo(written);
  }

  @ParameterizedTest
  @ValueSource(strings = {"follower", "leader", "zone"})
  void returningNodeTakesItsPlaceBackWithoutACopy(String failure) {
    start(region -> region.storage(region.storage().withLimits(region.storage().copyLimit(), 3)));
    int leader = partition().leader();
    List<ZonedNode> away =
        calls.region.nodes().stream()
            .filter(node ->
                switch (failure) {
                  case "follower" -> node.equals(follower);
                  case "leader" -> node.number() == leader;
                  default -> node.zone().equals(follower.zone());
                })
            .toList();
    long before =
        copied()
            - away.stream()
                .mapToLong(node -> requireNonNull(node.storage()).jobs().copiedBytes())
                .sum();

    for (int time = 0; time < 2; time++) {
      away.forEach(ZonedNode::stop);
      awaitStandIn();
      // Enough for checkpoints, which must keep the entries that the absent member needs. Both
      // rounds together must stay below nine segments, above which the log drops those entries.
      write(80, 40_000);
      calls.sleep(WAIT / 4);
      away.forEach(node -> node.resume(false));
      calls.untilOk(
          "DescribeHealth",
          "{}",
          body -> {
            // The node can catch up before its link to the other follower is back. The advice for
            // the leader's zone then rightly names links.
            assertThat(body)
                .doesNotContainPattern("repair failed.*repair failed")
                .doesNotContain("recover");
            return body.contains("sound");
          });
      awaitHealthy();
      assertThat(members()).isEqualTo(original);
    }
    calls.sleep(WAIT);

    assertThat(copied()).isEqualTo(before);
    assertComplete();
  }

  /// The node stalls for less than the failure timeout, and after another restart for longer. Each
  /// time, the others take checkpoints that would otherwise truncate the entries that it misses.
  @ParameterizedTest
  @EnumSource
  void nodeThatStallsAsItReturnsIsNotCopied(ReturnStep step) {
    start(_ -> {});
    long group = Long.parseLong(partition().partition());
    ZonedNode leader = requireNonNull(calls.region.leader(group));
    long before = copied() - requireNonNull(follower.storage()).jobs().copiedBytes();

    for (long stall : List.of(300 * MILLI, 2 * SECOND)) {
      follower.stop();
      awaitStandIn();
      write(20, 1_000);
      follower.resume(false);
      calls.await("the node reaches the step", () -> step.isReached(calls.region, follower, group));
      follower.machine().pause(stall);
      while (follower.machine().isPaused()) {
        write(() -> leader, 2, 1_000);
        calls.region.nodes().forEach(node -> requireNonNull(node.storage()).requestFlush());
        calls.sleep(50 * MILLI);
      }
      awaitHealthy();

      assertThat(copied())
          .as("bytes copied after %d ms: %s", stall / MILLI, logged)
          .isEqualTo(before);
      assertThat(members()).isEqualTo(original);
    }
    assertComplete();
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void logIsTruncatedForANodeThatStallsBeforeItsPromotionAndNeverResumes() {
    start(region -> {
      region.storage(region.storage().withLimits(region.storage().copyLimit(), 3));
      region.rebuildAfter(Duration.ofHours(1));
    });
    long group = Long.parseLong(partition().partition());
    ZonedNode leader = requireNonNull(calls.region.leader(group));
    Participant log = requireNonNull(requireNonNull(leader.storage()).replica(group)).participant();
    follower.stop();
    awaitStandIn();
    follower.resume(false);
    calls.await(() -> ReturnStep.LOG_REPLICA.isReached(calls.region, follower, group));
    follower.stop();
    long missed = log.last() + 1;
    calls.sleep(SECOND);

    write(300, 60_000);

    assertThat(log.truncated()).isGreaterThan(missed);
    calls.untilOk("ListPartitions", Calls.named("tab"), body -> !body.contains("\"log\""));
    assertComplete();
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "zone"})
  void partitionSplitsWhileAMemberIsAway(String failure) {
    start(region -> region.rebuildAfter(Duration.ofHours(1)));
    List<ZonedNode> away =
        calls.region.nodes().stream()
            .filter(node ->
                failure.equals("node")
                    ? node.equals(follower)
                    : node.zone().equals(follower.zone()))
            .toList();
    away.forEach(ZonedNode::stop);
    awaitStandIn();
    calls.sleep(2 * SECOND);
    long start = calls.simulator.nowNanos();

    assertThat(calls.ok("SplitPartition", "{'TableName':'tab','At':'80'}").body())
        .contains("\"done\":true");

    assertThat(calls.simulator.nowNanos() - start).isLessThan(5 * SECOND);
    assertThat(logged).anyMatch(line -> line.contains("it must split while node"));
    write(10, 1_000);
    away.forEach(node -> node.resume(false));
    awaitHealthy();
    assertComplete();
  }

  @Test
  void splitThatWaitsForACopyDelaysNoOtherSplit() {
    start(region -> {
      region.partitions(4);
      region.storage(region.storage().withLimits(Pace.Limit.always(5_000), 100));
    });
    write(100, 20_000);
    PartitionList.Partition other =
        partitions().stream()
            .filter(each -> each.members().stream().noneMatch(it -> it.node() == follower.number()))
            .findFirst()
            .orElseThrow();
    follower.stop();
    awaitStandIn();
    calls.send(calls.anyProcess(), "SplitPartition", "{'TableName':'tab','At':'20'}", _ -> {});
    calls.untilOk("ListJobs", "{}", "\"split\"");
    long start = calls.simulator.nowNanos();

    assertThat(
            calls
                .ok("SplitPartition", "{'TableName':'tab','At':'%s80'}".formatted(other.from()))
                .body())
        .contains("\"done\":true");

    assertThat(calls.simulator.nowNanos() - start).isLessThan(5 * SECOND);
    assertThat(partitions()).as("one split is still waiting").hasSize(5);
  }

  /// A few more bytes do no harm, so they are no reason to copy the largest partitions.
  @Test
  void splitBySizeWaitsForTheAbsentMember() {
    start(region -> region.partitionBytesMax(200_000));
    long before = copied() - requireNonNull(follower.storage()).jobs().copiedBytes();
    follower.stop();
    awaitStandIn();
    write(30, 10_000);
    calls.sleep(WAIT / 4);

    assertThat(copied()).isEqualTo(before);
    follower.resume(false);
    calls.until(
        "ListPartitions", Calls.named("tab"), list -> Calls.members(list, "partition").size() > 1);
  }

  /// The restart erases the route of the split partition, which showed that the stand-in has left.
  @Test
  void standInThatMissesItsRemovalAndASplitIsStillDeleted() {
    start(_ -> {});
    long group = Long.parseLong(partition().partition());
    // The stream's records keep the partition after its split.
    calls.ok(
        "UpdateTable",
        "{'TableName':'tab',"
            + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}");
    calls.awaitActive("tab");
    follower.stop();
    awaitStandIn();
    write(5, 10);
    calls.sleep(SECOND);
    Set<String> members = members();
    ZonedNode standIn =
        calls.region.nodes().stream()
            .filter(node -> members.contains(node.number() + " log"))
            .findFirst()
            .orElseThrow();
    standIn.stop();
    follower.resume(false);
    calls.await("the member is back", () -> follower.serves());
    calls.untilOk("ListPartitions", Calls.named("tab"), body -> !body.contains("\"log\""));
    calls.untilOk("SplitPartition", "{'TableName':'tab','At':'80'}", _ -> true);
    calls.sleep(5 * SECOND);

    calls.region.nodes().stream().filter(node -> node != standIn).forEach(ZonedNode::stop);
    calls.region.nodes().forEach(node -> node.resume(false));
    calls.sleep(70 * SECOND);

    assertThat(requireNonNull(standIn.storage()).replica(group)).as("the stand-in").isNull();
  }

  @Test
  void electionIsNotReportedAsLostData() {
    start(region -> region.storage(StorageOptions.DEFAULT));
    int system = requireNonNull(calls.region.leader(SystemPartition.ID)).number();
    calls.region.nodes().stream()
        .filter(node -> node.number() != system)
        .forEach(node -> {
          node.machine().kill();
          assertThat(
                  calls
                      .once(
                          requireNonNull(calls.region.leader(SystemPartition.ID)),
                          "DescribeHealth",
                          "{}")
                      .body())
              .doesNotContain("recover", "repair failed");
          node.resume(false);
          awaitHealthy();
        });
  }

  @Test
  void itemsAreCopiedWhenTheWaitEnds() {
    start(_ -> {});
    follower.stop();

    assertThat(nanosUntilCopy()).isBetween(WAIT - SECOND, WAIT + SECOND);
    awaitHealthy();
    assertCopyIsLogged("node " + follower.number() + " has not returned within rebuild-after");
    assertThat(storageReplicas()).hasSize(3).doesNotContain(follower);
  }

  @Test
  void reservedStopExtendsTheWaitAndIsShownAsARestart() {
    start(_ -> {});
    calls.untilOk("ReserveStop", "{'Node':%d,'Seconds':40}".formatted(follower.number()), "true");
    follower.stopGracefully();
    awaitStandIn();
    calls.sleep(2 * SECOND);

    assertThat(calls.ok("ListJobs", "{}").body())
        .contains("\"kind\":\"restart\"", "has not returned by 2026-")
        .doesNotContain("rebuild\"", "repair\"");
    assertThat(calls.ok("DescribeHealth", "{}").body())
        .contains(
            "at risk", "node " + follower.number() + " is restarting", "has not returned by 2026-")
        .doesNotContain("repair failed", "add a node", "rebuilding");
    assertThat(nanosUntilCopy()).isBetween(30 * SECOND, 40 * SECOND);
  }

  @Test
  void clusterWithoutASpareNodeGivesRepairAdviceOnlyAfterTheWait() {
    calls =
        Calls.start(TestSeed.VALUE, 3, 1, region -> region.rebuildAfter(Duration.ofNanos(WAIT)));
    calls.anyProcess().stopGracefully();
    calls.sleep(WAIT - 5 * SECOND);

    assertThat(calls.ok("ListJobs", "{}").body() + calls.ok("DescribeHealth", "{}").body())
        .contains("\"kind\":\"wait\"", "is missing", "start the node", "the node must return")
        .doesNotContain("add a node", "rebuilt on other nodes");
    calls.sleep(10 * SECOND);
    assertThat(calls.ok("ListJobs", "{}").body()).contains("add a node").doesNotContain("\"wait\"");
    assertThat(calls.ok("DescribeHealth", "{}").body()).contains("add a node");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost disk", "drain", "new setting", "second failure"})
  void itemsAreCopiedAtOnceAfter(String event) {
    start(_ -> {});
    follower.stop();
    awaitStandIn();
    calls.sleep(SECOND);
    long start = calls.simulator.nowNanos();

    switch (event) {
      case "lost disk" -> follower.resume(true);
      case "drain" -> calls.ok("DrainNode", "{'Node':%d}".formatted(follower.number()));
      case "new setting" -> calls.ok("SetSetting", "{'Name':'rebuild-after','Value':'0'}");
      default -> storageReplicas().getFirst().stop();
    }

    // Once two running nodes have the items again, the stand-in for a second node may wait.
    int needed = event.equals("second failure") ? 2 : 3;
    while (storageReplicas().stream().filter(node -> node.storage() != null).count() < needed) {
      assertThat(calls.simulator.nowNanos() - start).isLessThan(WAIT / 2);
      calls.sleep(100 * MILLI);
    }
    calls.untilOk("ListPartitions", Calls.named("tab"), body -> !body.contains("\"log\""));
    assertThat(storageReplicas()).hasSize(3);
    assertCopyIsLogged(
        switch (event) {
          case "lost disk" -> "has lost its data";
          case "drain" -> "was drained";
          case "new setting" -> "has not returned";
          default -> "only one storage replica left";
        });
    assertComplete();
  }

  @Test
  void idlePartitionDoesLittleWorkWhileItWaits() {
    start(region -> {
      region.scrubOptions(ZonedRegion.DAILY_SCRUB);
      region.rebuildAfter(Duration.ofHours(1));
    });
    long group = Long.parseLong(partition().partition());
    follower.stop();
    awaitStandIn();
    calls.sleep(10 * SECOND);
    List<NodeMessage> received = new ArrayList<>();
    for (ZonedNode node : calls.region.nodes()) {
      node.whenReceived(message -> {
        if (message instanceof ReplicaMessage.Protocol(long to, _) && to == group) {
          received.add(message);
        }
        return message;
      });
    }

    calls.sleep(9 * SECOND);

    assertThat(requireNonNull(requireNonNull(calls.region.leader(group)).storage()))
        .matches(leader -> !leader.healer().hasActiveGroups(), "the healer rests");
    // A round of reconciliation takes 3 seconds. Each of three members exchanges four messages.
    assertThat(received).hasSizeLessThanOrEqualTo(4 * 3 * 4);
  }

  @Test
  void itemsAreCopiedAtOnceWhenTheLogPassesItsLimit() {
    start(region -> {
      region.storage(region.storage().withLimits(region.storage().copyLimit(), 3));
      region.rebuildAfter(Duration.ofHours(1));
    });
    follower.stop();
    awaitStandIn();

    write(300, 60_000);

    calls.untilOk("ListPartitions", Calls.named("tab"), body -> !body.contains("\"log\""));
    assertCopyIsLogged("the log no longer has the entries");
    follower.resume(false);
    awaitHealthy();
    assertComplete();
  }

  @Test
  void nodeThatReturnsDuringTheRebuildEndsIt() {
    start(region -> region.storage(region.storage().withLimits(Pace.Limit.always(20_000), 100)));
    write(100, 20_000);
    follower.stop();
    calls.sleep(WAIT + 2 * SECOND);
    calls.untilOk("ListJobs", "{}", "\"rebuild\"");
    follower.resume(false);

    calls.untilOk("ListPartitions", Calls.named("tab"), body -> !body.contains("\"log\""));
    calls.sleep(SECOND);
    assertThat(members()).isEqualTo(original);
    assertComplete();
  }

  /// If the node took its place back first, the second failure would leave no quorum that has the
  /// latest entries.
  @Test
  void writesSurviveAnotherFailureWhileTheReturningNodeCatchesUp() {
    start(_ -> {});
    follower.stop();
    awaitStandIn();
    write(300, 4_000);
    ZonedNode other =
        storageReplicas().stream()
            .filter(node -> node.number() != partition().leader())
            .findFirst()
            .orElseThrow();
    calls
        .region
        .nodes()
        .forEach(node ->
            calls.region.network().wire(node.number(), follower.number()).fairBandwidth(100_000));
    follower.resume(false);
    calls.sleep(3 * SECOND + 500 * MILLI);

    other.stop();
    long failedAt = calls.simulator.nowNanos();
    write(1, 10);

    assertThat(calls.simulator.nowNanos() - failedAt).as("the pause of writes").isLessThan(SECOND);
    assertComplete();
  }

  @Test
  void idlePartitionIsCopiedToANodeThatMissedBecomingAMember() {
    // Frequent scrubs would add entries to the idle log.
    start(-TestSeed.VALUE, region -> region.scrubOptions(ZonedRegion.DAILY_SCRUB));
    ZonedNode target =
        calls.region.nodes().stream()
            .filter(node -> node != follower && node.zone().equals(follower.zone()))
            .findFirst()
            .orElseThrow();
    String group = partition().partition();
    StorageReplica leader =
        storageReplicas().stream()
            .map(node ->
                requireNonNull(requireNonNull(node.storage()).replica(Long.parseLong(group))))
            .filter(StorageReplica::serves)
            .findFirst()
            .orElseThrow();
    Participant log = leader.participant();
    long before = log.last();
    calls.send(
        follower,
        "MovePartition",
        "{'Partition':'%s','From':%d,'To':%d}".formatted(group, follower.number(), target.number()),
        _ -> {});
    calls.await("the change is proposed", () -> log.last() > before);
    target.stop();
    calls.await("the change is chosen", () -> log.chosen() > before);
    // A checkpoint does this once other partitions have filled the node's log.
    leader.step(_ -> log.truncate(log.chosen()));
    calls.await("the change is truncated", () -> log.truncated() > before);
    target.resume(false);

    calls.await(
        "the items are copied",
        () -> target.storage() != null && target.storage().jobs().copiedBytes() > 0);
    awaitHealthy();
    assertComplete();
  }
}
