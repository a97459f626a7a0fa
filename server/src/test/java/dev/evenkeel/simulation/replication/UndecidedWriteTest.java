package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.OneGroup.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.DiskFaults;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests a write whose leader fails before it has learned whether the write is chosen.
@ExtendWith(Silence.class)
class UndecidedWriteTest {
  /// Its condition fails if it is applied a second time.
  private static final String INSERT =
      "{\"ConditionExpression\":\"attribute_not_exists(pk)\","
          + OneGroup.putRequest(1).substring(1);

  private final OneGroup group = new OneGroup(30 * SECOND);
  private final ZonedRegion region = group.region;
  private final List<ClientResponse> responses = new ArrayList<>();
  private final ZonedNode leader;
  private final List<ZonedNode> followers = new ArrayList<>(region.nodes());

  UndecidedWriteTest() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    group.start(0);
    leader = Objects.requireNonNull(group.leader());
    followers.remove(leader);
  }

  private void insertThrough(ZonedNode node) {
    region.call(node, "PutItem", INSERT, responses::add);
    group.calls.sleep(ZonedRegion.leaseNanos() / 8);
  }

  @Test
  void isolatedLeaderDoesNotRevealTheWrite() {
    region.network().isolate(leader.number());
    insertThrough(leader);
    assertThat(responses).as("responses to the unchosen write").isEmpty();
    insertThrough(leader);
    assertThat(responses).as("responses that depend on the unchosen write").isEmpty();
  }

  @Test
  void outcomeIsUnknownIfTheLeadersLogFails() {
    followers.forEach(each -> region.network().wire(each.number(), leader.number()).cut(true));
    leader.machine().disk().faults().failNext(DiskFaults.Operation.SYNC);
    insertThrough(leader);
    assertOutcomeIsUnknown();
  }

  @Test
  void outcomeIsUnknownIfTheLeaderCrashes() {
    followers.forEach(each -> region.network().wire(leader.number(), each.number()).cut(true));
    insertThrough(followers.getFirst());
    leader.machine().kill();
    assertOutcomeIsUnknown();
  }

  private void assertOutcomeIsUnknown() {
    region.network().heal();
    group.calls.await(() -> !responses.isEmpty());
    assertThat(responses).as("the outcome is unknown").allMatch(ClientResponse::isUnknown);
  }
}
