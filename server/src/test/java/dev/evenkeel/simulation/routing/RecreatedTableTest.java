package dev.evenkeel.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Deletes and recreates a table while one node is paused, so that node still has the old table
/// cached. If the old table had a stream, its partition is retained for stream readers.
@ExtendWith(Silence.class)
@Tag("extended")
class RecreatedTableTest {
  private static final long LIMIT = 60 * OneGroup.SECOND;
  private static final int LEASES = 20;
  private static final int SEEDS = 3;
  private static final int REQUESTS = 5;
  private static final String NAME = "{\"TableName\":\"%s\"}".formatted(Session.TABLE);
  private static final String STREAM =
      """
      {"TableName":"%s","StreamSpecification":{"StreamEnabled":true,"StreamViewType":"KEYS_ONLY"}}\
      """
          .formatted(Session.TABLE);

  @RepeatedTest(SEEDS)
  void staleNodeNeitherReadsNorWritesTheOldTable(RepetitionInfo seed) {
    callStaleNode(seed.getCurrentRepetition(), false);
  }

  @RepeatedTest(SEEDS)
  void staleNodeDoesNotUseAnOldTableWithARetainedStream(RepetitionInfo seed) {
    callStaleNode(seed.getCurrentRepetition(), true);
  }

  private static void callStaleNode(long seed, boolean hasStream) {
    OneGroup group = new OneGroup(seed, LIMIT);
    group.start();
    ZonedNode leader = group.leader();
    ZonedNode stale =
        group.region.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    ZonedNode other =
        group.region.nodes().stream().filter(node -> node != stale).findFirst().orElseThrow();
    if (hasStream) {
      OneGroup.assertOk(group.calls.once(other, "UpdateTable", STREAM));
    }
    group.calls.sleep(OneGroup.SECOND);
    long wakes = group.simulator.nowNanos() + LEASES * ZonedRegion.leaseNanos();
    stale.machine().pause(LEASES * ZonedRegion.leaseNanos());

    OneGroup.assertOk(group.calls.once(other, "DeleteTable", NAME));
    group.calls.await(() -> !group.calls.once(other, "DescribeTable", NAME).isOk());
    OneGroup.assertOk(group.calls.once(other, "CreateTable", Session.creation(Session.TABLE)));
    group.calls.await(() -> group.put(other, 0).isOk());
    assertThat(group.simulator.nowNanos()).isLessThan(wakes);

    List<ClientResponse> read = new ArrayList<>();
    List<ClientResponse> written = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      group.region.call(stale, "GetItem", OneGroup.getRequest(0), read::add);
      group.region.call(stale, "PutItem", OneGroup.putRequest(1), written::add);
    }
    group.calls.await(() -> read.size() == REQUESTS && written.size() == REQUESTS);
    assertThat(read)
        .filteredOn(ClientResponse::isOk)
        .allSatisfy(each -> assertThat(each.body()).contains("\"0\""));
    boolean exists = group.get(other, 1).body().contains("\"1\"");
    assertThat(written).noneMatch(response -> response.isOk() && !exists);
    // A retained partition rejects the write explicitly, while a write to a deleted one times out.
    // A write sent over a connection that broke during the pause has an unknown outcome.
    assertThat(written)
        .anyMatch(response ->
            response.isOk() || !hasStream || response.body().contains("outcome of this"));
  }
}
