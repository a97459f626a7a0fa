package dev.evenkeel.simulation.routing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A batch never reports a write that takes effect as rejected or unprocessed.
@ExtendWith(Silence.class)
class BatchOutcomeTest {
  private final Calls calls = new Calls(Calls.start(1, 3, 1).region);

  @Test
  void anUnknownWriteBesideAThrottledOneIsAServerError() {
    calls.create("throttled", ",'Tags':[{'Key':'evenkeel:throttle','Value':'1'}]");
    calls.create("paused");
    calls.sleep(2 * Calls.SECOND);
    long group =
        Long.parseLong(
            Calls.member(calls.ok("ListPartitions", Calls.named("paused")), "partition"));
    ZonedNode leader =
        calls.region.nodes().stream()
            .filter(node -> requireNonNull(requireNonNull(node.storage()).replica(group)).serves())
            .findFirst()
            .orElseThrow();
    calls.region.nodes().stream()
        .filter(node -> !node.equals(leader))
        .forEach(node -> node.machine().pause(6 * Calls.SECOND));

    String put = "[{'PutRequest':{'Item':{'p':{'S':'k'}}}}]";
    ClientResponse response =
        calls.once(
            leader,
            "BatchWriteItem",
            "{'RequestItems':{'throttled':%s,'paused':%s}}".formatted(put, put));

    assertThat(calls.scan("paused")).containsExactly("k");
    assertThat(response.error()).isEqualTo("InternalServerError");
  }
}
