package dev.evenkeel.simulation.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Administration;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A split that is under way neither delays nor alters a write.
@ExtendWith(Silence.class)
class PendingSplitTest {
  private static final String PUT = "{'TableName':'tab','Item':{'p':{'S':'k%d'}}}";
  private static final String INCREMENT =
      "{'TableName':'tab','Key':{'p':{'S':'k%d'}},'UpdateExpression':'ADD n :one',"
          + "'ExpressionAttributeValues':{':one':{'N':'1'}},'ReturnValues':'ALL_NEW'}";

  private final Calls calls = new Calls(Calls.start(2, 3, 1).region);

  @Test
  void thePartitionStaysOpenUntilTheNodeIsBack() {
    calls.create("tab");
    ZonedNode stopped = List.copyOf(calls.region.nodes()).getLast();
    stopped.stop();
    calls.sleep(8 * Calls.SECOND);
    calls.ok("PutItem", PUT.formatted(0));
    calls.send(calls.anyProcess(), "SplitPartition", "{'TableName':'tab','At':'8000'}", _ -> {});

    for (int i = 0; i < 100; i++) {
      long start = calls.simulator.nowNanos();
      calls.ok("PutItem", PUT.formatted(i));
      assertThat(calls.simulator.nowNanos() - start)
          .as("a write's virtual time")
          .isLessThan(300 * Calls.MILLI);
      calls.sleep(100 * Calls.MILLI);
    }

    stopped.resume(false);
    calls.until(
        "ListPartitions", Calls.named("tab"), list -> Calls.members(list, "partition").size() == 2);
  }

  @Test
  void theParentIsDroppedAfterAFailedFlush() {
    calls.create("tab", "");
    calls.region.machines().forEach(each -> each.store().failFlushes());
    calls.ok("SplitPartition", "{'TableName':'tab','At':'8000'}");
    calls.sleep(3 * Calls.SECOND);

    calls.region.heal();

    awaitNoParent();
  }

  @Test
  void theParentIsDroppedAfterLostReports() {
    calls.create("tab", "");
    calls.region.whenReceived(message ->
        message instanceof ReplicaMessage.Protocol(long group, Message.Accepted it)
            ? new ReplicaMessage.Protocol(
                group,
                new Message.Accepted(
                    it.ballot(), it.upTo(), it.next(), it.gap(), it.chosen(), 0, it.epoch()))
            : message);
    calls.ok("SplitPartition", "{'TableName':'tab','At':'8000'}");
    calls.sleep(3 * Calls.SECOND);

    calls.region.whenReceived(message -> message);

    awaitNoParent();
  }

  /// The second parent has no snapshot and no archived parent, so its archiver gives up on it.
  @Test
  void aParentWithoutAnArchivedLogIsNotHeldUpByAnElection() {
    calls.create(
        "tab", ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}");
    calls.ok("SplitPartition", "{'TableName':'tab','At':'c000'}");
    calls.sleep(2 * Calls.SECOND);
    long group =
        Long.parseLong(Calls.member(calls.ok("ListPartitions", Calls.named("tab")), "partition"));
    calls.ok("SplitPartition", "{'TableName':'tab','At':'8000'}");
    calls.sleep(2 * Calls.SECOND);
    calls.recovery("tab", true);
    calls.sleep(2 * Calls.SECOND);
    StorageReplica first = leaderOf(group);

    do {
      StorageReplica leader = leaderOf(group);
      leader.step(now -> leader.participant().resign(now));
      calls.sleep(Calls.SECOND);
    } while (leaderOf(group) != first);

    calls.await("the archive needs nothing more", () -> !first.progress().archived().isBehind());
  }

  private StorageReplica leaderOf(long parent) {
    return calls.region.nodes().stream()
        .map(node -> Objects.requireNonNull(Objects.requireNonNull(node.storage()).replica(parent)))
        .filter(replica -> replica.participant().leads())
        .findFirst()
        .orElseThrow();
  }

  private void awaitNoParent() {
    calls.await(
        "the parent is gone",
        () ->
            calls.region.nodes().stream()
                .flatMap(node -> Objects.requireNonNull(node.storage()).replicas().stream())
                .noneMatch(replica -> replica.state().isSplit()));
  }

  @Test
  void aReadErrorDuringTheCountAffectsNeitherWritesNorTotals() {
    calls.create("tab");
    calls.region.machines().forEach(each -> each.delayReads(Calls.SECOND));
    requestSplit();

    // The count lasts less than a second, and a write must fall into it.
    for (int i = 0; i < 200; i++) {
      calls.region.machines().forEach(each -> each.store().readFailures(1));
      ClientResponse first = calls.once("UpdateItem", INCREMENT.formatted(i));
      calls.region.machines().forEach(each -> each.store().readFailures(0));
      calls.sleep(20 * Calls.MILLI);
      assertThat(calls.ok("UpdateItem", INCREMENT.formatted(i)).number("n"))
          .as("the counter after %s", first)
          .isEqualTo(first.isOk() ? "2" : "1");
    }

    calls.region.machines().forEach(each -> each.delayReads(0));
    calls.until(
        "ListPartitions", Calls.named("tab"), list -> Calls.members(list, "partition").size() == 2);
    new Administration(calls, calls.simulator.stream("operator")).scrub();
  }

  /// A read error can also hit the request itself, before the split is planned.
  private void requestSplit() {
    calls.send(
        calls.anyProcess(),
        "SplitPartition",
        "{'TableName':'tab','At':'ffff'}",
        response -> {
          if (response.body().contains("the catalogue cannot be read")) {
            requestSplit();
          }
        });
  }
}
