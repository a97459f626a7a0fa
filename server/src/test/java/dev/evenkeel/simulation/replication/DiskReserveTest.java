package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.OneGroup.SECOND;
import static dev.evenkeel.simulation.OneGroup.assertOk;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.workload.Session;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the ways out of nearly full disks, and the reads of a node whose disk is full.
@ExtendWith(Silence.class)
class DiskReserveTest {
  private static final String TABLE = "'TableName':'" + Session.TABLE + "'";
  private static final String KEY = "'pk':{'S':'a'},'sk':{'S':'0'}";

  private final OneGroup group = new OneGroup(120 * SECOND);

  private ClientResponse call(String operation, String members) {
    return group.calls.once(operation, ("{" + members + "}").replace('\'', '"'));
  }

  private static void fill(ZonedNode node) {
    node.machine().disk().fillUpTo(7 * ZonedRegion.LOG.reserveBytes() / 2);
  }

  private void reachReserve(Collection<ZonedNode> nodes) {
    nodes.forEach(DiskReserveTest::fill);
    group.calls.sleep(2 * SECOND);
  }

  @Test
  void rejectsOnlyWritesThatAddData() {
    group.start(0);
    String put = TABLE + ",'Item':{" + KEY + ",'v':{'S':'x'}}";
    String key = TABLE + ",'Key':{" + KEY + "}";
    reachReserve(List.of(Objects.requireNonNull(group.leader())));
    assertOk(call("PutItem", put));

    reachReserve(group.region.nodes());
    assertThat(
            List.of(
                call("PutItem", put),
                call("TransactWriteItems", "'TransactItems':[{'Put':{" + put + "}}]"),
                call(
                    "BatchWriteItem",
                    "'RequestItems':{'%s':[{'PutRequest':{'Item':{%s}}}]}"
                        .formatted(Session.TABLE, KEY.replace('0', '1')))))
        .allSatisfy(response -> assertThat(response.body()).contains("nearly full; delete items"));
    assertOk(call("UpdateItem", key + ",'UpdateExpression':'REMOVE v'"));
    assertOk(
        call(
            "TransactWriteItems",
            "'ClientRequestToken':'t','TransactItems':[{'ConditionCheck':{%s,'ConditionExpression':'attribute_exists(pk)'}}]"
                .formatted(key)));
    assertOk(call("DeleteItem", key));
    assertThat(call("Scan", TABLE + ",'ConsistentRead':true").body()).contains("\"Count\":0");
    assertOk(call("DeleteTable", TABLE));
  }

  @Test
  void aCompactionUsesItsPartOfTheReserveWithoutStoppingWrites() {
    group.start(0);
    for (int i = 0; i < 40; i++) {
      assertOk(
          call(
              "PutItem",
              TABLE
                  + ",'Item':{'pk':{'S':'%d'},'sk':{'S':'0'},'pad':{'S':'%s'}}"
                      .formatted(i, "x".repeat(100_000))));
    }
    String put = TABLE + ",'Item':{" + KEY + ",'v':{'S':'x'}}";
    long unit = ZonedRegion.LOG.reserveBytes();
    for (ZonedNode node : group.region.nodes()) {
      node.machine().store().compacting(4 * unit);
      node.machine().disk().fillUpTo(5 * unit);
    }
    group.calls.sleep(3 * SECOND);
    assertOk(call("PutItem", put));

    group.region.nodes().forEach(node -> node.machine().store().compacting(0));
    group.region.nodes().forEach(node -> node.machine().disk().fillUpTo(5 * unit));
    group.calls.sleep(3 * SECOND);
    assertThat(call("PutItem", put).body()).contains("nearly full");
  }

  @Test
  void newNodesEndTheOutage() {
    ZonedRegion region = ZonedRegion.growing(new Simulator(1), 3, ZonedRegion.LOG);
    Calls calls = new Calls(region);
    region.start();
    calls.create("large");
    region.nodes().forEach(DiskReserveTest::fill);
    String put = "{'TableName':'large','Item':{'p':{'S':'k'}}}";
    calls.until("PutItem", put, response -> response.body().contains("nearly full"));
    List.of("a", "b").forEach(region::join);
    calls.ok("PutItem", put);
  }

  @Test
  void fullNodePassesReadsOnWhileAnotherCanServeThem() {
    group.start(0);
    ZonedNode leader = Objects.requireNonNull(group.leader());
    List<ZonedNode> others = group.region.nodes().stream().filter(node -> node != leader).toList();
    ZonedNode full = others.getFirst();
    full.machine().disk().fillUpTo(0);
    full.machine().store().full(true);
    assertOk(group.put(leader, 1));
    group.calls.sleep(3 * SECOND);
    String get = OneGroup.getRequest(1).replace("true", "false");
    String scan = ("{" + TABLE + "}").replace('\'', '"');
    for (ZonedNode source : List.of(leader, others.getLast())) {
      assertThat(group.calls.once(full, "GetItem", get).body()).contains("Item");
      assertThat(group.calls.once(full, "Scan", scan).body()).contains("\"Count\":2");
      group.region.remove(source);
      group.calls.sleep(3 * SECOND);
    }
    assertThat(group.calls.once(full, "Scan", scan).body()).contains("\"Count\":1");
  }
}
