package dev.evenkeel.simulation.split;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Races a partition split against another change to its table. Either both succeed or one is
/// rejected, and nothing is left half done.
@ExtendWith(Silence.class)
@Tag("extended")
class SplitMeetsChangesTest {
  private static final long MILLISECOND = 1_000_000;
  private static final int ITEMS = 30;
  private static final String TABLE = "{\"TableName\":\"" + Session.TABLE + "\"";
  private static final String SPLIT = TABLE + "}";
  private static final String SPLIT_INDEX = TABLE + ",\"IndexName\":\"global\"}";
  private static final String DELETE_INDEX =
      TABLE + ",\"GlobalSecondaryIndexUpdates\":[{\"Delete\":{\"IndexName\":\"global\"}}]}";
  private static final String INDEX_ACTIVE = "\"IndexStatus\":\"ACTIVE\"";

  private final OneGroup group = new OneGroup(120 * OneGroup.SECOND);

  private ZonedNode node(int index) {
    return List.copyOf(group.region.nodes()).get(index);
  }

  private void start(String creation) {
    group.region.start();
    group.calls.await(group.region::serves);
    ZonedNode node = node(0);
    OneGroup.assertOk(group.calls.once(node, "CreateTable", creation));
    for (int i = 0; i < ITEMS; i++) {
      String item = ",\"Item\":{\"pk\":{\"S\":\"%d\"},\"sk\":{\"S\":\"s\"},\"v\":{\"S\":\"%d\"}}}";
      group.calls.await(
          () -> group.calls.once(node, "PutItem", TABLE + item.formatted(0, 0)).isOk());
      OneGroup.assertOk(group.calls.once(node, "PutItem", TABLE + item.formatted(i, i)));
    }
  }

  /// Sends a split and another request through different nodes.
  ///
  /// @param lead the milliseconds by which the split goes first; negative if it goes second
  /// @return the responses to the split and to the other request
  private List<ClientResponse> race(String split, int lead, String operation, String body) {
    List<ClientResponse> splits = new ArrayList<>();
    List<ClientResponse> others = new ArrayList<>();
    Runnable begin = () -> group.region.call(node(0), "SplitPartition", split, splits::add);
    Runnable change = () -> group.region.call(node(1), operation, body, others::add);
    (lead < 0 ? change : begin).run();
    group.calls.sleep(Math.abs(lead) * MILLISECOND);
    (lead < 0 ? begin : change).run();
    group.calls.await(() -> !splits.isEmpty() && !others.isEmpty());
    return List.of(splits.getFirst(), others.getFirst());
  }

  private ClientResponse call(String operation, String body) {
    return group.calls.once(node(2), operation, body);
  }

  /// Whether any replica of the table or index with this ID remains.
  private boolean hasReplicas(long table) {
    return group.region.nodes().stream()
        .map(ZonedNode::storage)
        .anyMatch(node -> node == null || hasReplica(node, table));
  }

  private static boolean hasReplica(StorageNode node, long table) {
    return node.replicas().stream().anyMatch(replica -> replica.partition().table() == table);
  }

  private void assertHasAll(String from) {
    group.calls.await(() -> call("Scan", from).body().contains("\"Count\":" + ITEMS + ","));
  }

  @ParameterizedTest
  @ValueSource(ints = {-100, -10, 0, 10, 100})
  void deletedTableLeavesNoReplicas(int lead) {
    start(Session.creation(Session.TABLE));
    ClientResponse deleted = race(SPLIT, lead, "DeleteTable", SPLIT).getLast();
    OneGroup.assertOk(deleted);
    group.calls.await(() -> !call("DescribeTable", SPLIT).isOk());
    group.calls.await(() -> !hasReplicas(OneGroup.GROUP));
    OneGroup.assertOk(call("CreateTable", Session.creation(Session.TABLE)));
  }

  @ParameterizedTest
  @ValueSource(ints = {-100, -10, 0, 10, 100})
  void newIndexHasAllItems(int lead) {
    start(Session.creation(Session.TABLE));
    String index =
        """
        ,"AttributeDefinitions":[{"AttributeName":"v","AttributeType":"S"}],\
        "GlobalSecondaryIndexUpdates":[{"Create":{"IndexName":"global",\
        "KeySchema":[{"AttributeName":"v","KeyType":"HASH"}],\
        "Projection":{"ProjectionType":"ALL"}}}]}\
        """;
    OneGroup.assertOk(race(SPLIT, lead, "UpdateTable", TABLE + index).getLast());
    group.calls.await(() -> call("DescribeTable", SPLIT).body().contains(INDEX_ACTIVE));
    assertHasAll(SPLIT_INDEX);
    assertHasAll(SPLIT);
  }

  @ParameterizedTest
  @ValueSource(ints = {-100, -10, 0, 10, 100})
  void deletedIndexLeavesNoReplicas(int lead) {
    start(Session.indexedCreation(Session.TABLE));
    assertHasAll(SPLIT_INDEX);
    OneGroup.assertOk(race(SPLIT_INDEX, lead, "UpdateTable", DELETE_INDEX).getLast());
    group.calls.await(() -> !call("DescribeTable", SPLIT).body().contains("global"));
    group.calls.await(() -> !hasReplicas(OneGroup.GROUP + 1));
    assertHasAll(SPLIT);
  }

  /// The parent stays for its stream, and its schema still has the index.
  @Test
  void splitParentReportsNoDeletedIndex() {
    start(Session.indexedCreation(Session.TABLE));
    assertHasAll(SPLIT_INDEX);
    OneGroup.assertOk(call("SplitPartition", SPLIT));
    group.calls.sleep(5 * OneGroup.SECOND);
    assertThat(statuses()).contains("\"backlog\"");

    OneGroup.assertOk(call("UpdateTable", DELETE_INDEX));
    group.calls.sleep(10 * OneGroup.SECOND);

    assertThat(statuses()).doesNotContain("\"backlog\"");
    assertThat(Objects.requireNonNull(node(0).storage()).replica(OneGroup.GROUP))
        .as("the parent")
        .isNotNull();
  }

  private String statuses() {
    return group.region.nodes().stream()
        .map(node -> Objects.requireNonNull(node.machine().service()))
        .map(database -> database.status("local", group.region.zones()))
        .map(status -> status.json(HealthVerdict.unknown(""), null))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 100})
  void onlyOneOfTwoSplitsAtTheSameKeySucceeds(int lead) {
    start(Session.creation(Session.TABLE));
    String at = TABLE + ",\"At\":\"80\"}";
    List<ClientResponse> responses = race(at, lead, "SplitPartition", at);
    assertThat(responses).filteredOn(ClientResponse::isOk).hasSize(1);
    assertThat(responses)
        .filteredOn(response -> !response.isOk())
        .allSatisfy(response -> assertThat(response.body()).containsAnyOf("already", "one side"));
    assertHasAll(SPLIT);
  }
}
