package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Message;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.workload.Session;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that the data retained by a split parent survives the loss of all its disks, as long as
/// they are lost one at a time.
@ExtendWith(Silence.class)
@Tag("extended")
class EndedPartitionTest {
  private static final int ITEMS = 30;
  private static final String TABLE = "{\"TableName\":\"" + Session.TABLE + "\"";

  private static final Pattern ARN = Pattern.compile("\"LatestStreamArn\":\"([^\"]*)\"");
  private static final Pattern SHARD = Pattern.compile("\"ShardId\":\"([^\"]*)\"");
  private static final Pattern ITERATOR = Pattern.compile("\"ShardIterator\":\"([^\"]*)\"");

  private final OneGroup group = new OneGroup(1, 4, 120 * OneGroup.SECOND);

  private static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    assertThat(matcher.find()).as(text).isTrue();
    return matcher.group(1);
  }

  /// Returns the nodes that have a replica of the split parent.
  private List<ZonedNode> parentHosts() {
    return group.region.nodes().stream().filter(EndedPartitionTest::hostsSplitParent).toList();
  }

  private static boolean hostsSplitParent(ZonedNode node) {
    StorageNode storage = node.storage();
    return storage != null
        && storage.replicas().stream().anyMatch(replica -> replica.state().isSplit());
  }

  private static StorageReplica ended(ZonedNode node) {
    return Objects.requireNonNull(node.storage()).replicas().stream()
        .filter(replica -> replica.state().isSplit())
        .findFirst()
        .orElseThrow();
  }

  /// Creates and splits a table with a stream, which causes the parent to be retained.
  private void split() {
    group.region.start();
    group.calls.await(group.region::serves);
    group.calls.once("CreateTable", Session.streamedCreation(Session.TABLE));
    for (int i = 0; i < ITEMS; i++) {
      String item = ",\"Item\":{\"pk\":{\"S\":\"%d\"},\"sk\":{\"S\":\"s\"}}}".formatted(i);
      group.calls.await(() -> group.calls.once("PutItem", TABLE + item).isOk());
    }
    assertThat(group.calls.once("SplitPartition", TABLE + "}").isOk()).isTrue();
    group.calls.await(group.agreement::isFullyReplicated);
  }

  @Test
  void streamRecordsSurviveTheLossOfEveryDisk() {
    split();
    List<ZonedNode> first = parentHosts();
    assertThat(first).hasSize(3);
    for (ZonedNode node : first) {
      node.loseDisk();
      group.calls.await(() -> group.agreement.isFullyReplicated() && parentHosts().size() >= 3);
    }
    String arn = found(ARN, group.calls.once("DescribeTable", TABLE + "}").body());
    String stream = "{\"StreamArn\":\"" + arn + "\"";
    String shard = found(SHARD, group.calls.once("DescribeStream", stream + "}").body());
    String from = ",\"ShardId\":\"" + shard + "\",\"ShardIteratorType\":\"TRIM_HORIZON\"}";
    String iterator = found(ITERATOR, group.calls.once("GetShardIterator", stream + from).body());
    String records =
        group.calls.once("GetRecords", "{\"ShardIterator\":\"" + iterator + "\"}").body();
    assertThat(records.split("\"eventName\":\"INSERT\"", -1)).hasSize(ITEMS + 1);
  }

  /// A leader that has missed the split may try to add the node that holds a copy.
  @Test
  void aCopyIgnoresTheEntriesThatPrecedeTheSplit() {
    split();
    List<ZonedNode> members = parentHosts();
    members.getFirst().stop();
    group.calls.await(() -> !members.containsAll(parentHosts()));
    StorageReplica copy =
        ended(
            parentHosts().stream()
                .filter(each -> !members.contains(each))
                .findFirst()
                .orElseThrow());
    long applied = copy.state().appliedSlot();

    Ballot ballot = new Ballot(99, copy.configuration().members().getFirst().node());
    copy.receive(
        ballot.node(), new Message.Accept(ballot, 1, List.of(new Value.Noop()), 1, 0, 0, false));
    group.calls.sleep(OneGroup.SECOND);

    assertThat(copy.state().appliedSlot()).isEqualTo(applied);
  }

  /// A split parent's group still elects leaders, and each new leader appends an entry.
  @Test
  void rebuildingReplicaMissesNothingWhileItsStoreIsFull() {
    split();
    group.calls.sleep(OneGroup.SECOND);
    ZonedNode node =
        parentHosts().stream()
            .filter(each -> NodeIdentity.node(ended(each).leader()) != each.number())
            .findFirst()
            .orElseThrow();
    StorageReplica replica = ended(node);
    Ballot ballot = replica.participant().ballot();
    long base = replica.state().appliedSlot() + 5;
    group.region.network().isolate(node.number());
    node.machine().store().full(true);

    replica.receive(ballot.node(), new Message.Base(ballot, base, replica.configuration()));
    replica.receive(
        ballot.node(),
        new Message.Accept(ballot, base + 1, List.of(new Value.Noop()), base + 1, 0, 0, false));
    group.calls.sleep(OneGroup.SECOND / 2);
    node.machine().store().full(false);
    group.calls.sleep(OneGroup.SECOND);

    assertThat(replica.state().appliedSlot()).isEqualTo(base + 1);
  }
}
