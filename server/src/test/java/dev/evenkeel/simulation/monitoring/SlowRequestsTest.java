package dev.evenkeel.simulation.monitoring;

import static dev.evenkeel.simulation.control.Calls.MILLI;
import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Injects one fault at a time, and checks the cause that a router reports for the requests of
/// another.
@ExtendWith(Silence.class)
@Tag("extended")
class SlowRequestsTest {
  private static final String PUT = "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"secret\"}}}";

  private final Calls calls =
      Calls.start(
          1,
          3,
          1,
          region -> {
            // With the simulation's short lease, a leader with slow links would resign at once.
            region.storage(new StorageOptions(Duration.ofSeconds(1), 3));
            region.addRouter();
            region.addRouter();
          });
  private final List<ZonedNode> all = List.copyOf(calls.region.nodes());
  private final ZonedNode leader = createTable();
  private final List<ZonedNode> followers =
      all.stream().limit(3).filter(node -> !node.equals(leader)).toList();

  private ZonedNode createTable() {
    calls.create("tab");
    calls.sleep(20 * SECOND);
    var partition =
        Responses.objects(
                calls.ok("ListPartitions", "{\"TableName\":\"tab\"}").json().get("Partitions"))
            .getFirst();
    return all.get((int) Responses.number(partition.get("leader")) - 1);
  }

  private void write(int seconds) {
    for (long end = calls.seconds() + seconds; calls.seconds() < end; calls.sleep(100 * MILLI)) {
      calls.once(all.get(3), "PutItem", PUT);
    }
  }

  private ClientResponse slow() {
    ClientResponse response = calls.once(all.get(4), "DescribeSlowRequests", "{}");
    assertThat(response.body()).doesNotContain("secret");
    return response;
  }

  private String mainCause() {
    var cause = Responses.objects(slow().json().get("causes")).getFirst();
    return Responses.text(cause.get("cause")) + " " + Responses.number(cause.get("node"));
  }

  private String health() {
    return Objects.requireNonNull(followers.getFirst().machine().service())
        .status("local", new Zones(Map.of()))
        .health()
        .report(HealthVerdict.unknown(""))
        .details()
        .toString();
  }

  @Test
  void slowDisksOfFollowersAreNotBlamedOnTheLeader() {
    write(2);
    assertThat(slow().body()).contains("\"causes\":[],\"requests\":[],\"missing\":[]");

    followers.forEach(node -> node.machine().slow(true));
    write(20);

    assertThat(mainCause())
        .isIn(followers.stream().map(node -> "slow-disk " + node.number()).toList());
    assertThat(health()).containsPattern("has slow log writes \\(\\d+ ms");
    followers.forEach(node -> node.machine().slow(false));
    write(10);
    assertThat(health()).doesNotContain("slow");
  }

  @Test
  void slowLinksAreBlamedOnTheirCommonEnd() {
    calls.region.network().slow(leader.number(), 200 * MILLI);
    write(30);

    assertThat(mainCause()).isEqualTo("slow-link " + leader.number());
    // The delays are random, and one fast second makes a link start again.
    for (int seconds = 0; seconds < 60 && !health().contains("has slow links"); seconds++) {
      write(1);
    }
    assertThat(health())
        .containsOnlyOnce("per round trip")
        .contains("node " + leader.number() + " has slow links to nodes");
  }

  @Test
  void aPausedLeaderIsNamedWhileItIsPaused() {
    leader.machine().pause(60 * SECOND);
    write(6);

    assertThat(mainCause()).isEqualTo("unresponsive " + leader.number());
    assertThat(slow().body())
        .contains("\"kind\":\"failed\"", "\"missing\":[" + leader.number() + "]");
  }

  @Test
  void aLostQuorumIsNotBlamedOnTheSurvivor() {
    calls.create("other");
    // The router must know the table before the catalogue becomes unavailable.
    calls.once(all.get(3), "Scan", "{\"TableName\":\"other\"}");
    calls.sleep(2 * SECOND);
    followers.forEach(node -> node.machine().pause(60 * SECOND));
    calls.sleep(5 * SECOND);
    write(6);
    String put = "[{'PutRequest':{'Item':{'p':{'S':'a'}}}}]";
    calls.once(
        all.get(3),
        "BatchWriteItem",
        "{'RequestItems':{'tab':%s,'other':%s}}".formatted(put, put).replace('\'', '"'));

    assertThat(mainCause())
        .isIn(followers.stream().map(node -> "unresponsive " + node.number()).toList());
    assertThat(calls.once(leader, "DescribeSlowRequests", "{\"TableName\":\"other\"}").body())
        .contains("tab,other")
        .doesNotContain("PutItem");
  }

  @Test
  void lateThreadsAreNotMistakenForASlowLink() {
    for (int i = 0; i < 20; i++) {
      leader.machine().pause(150 * MILLI);
      calls.once(all.get(3), "PutItem", PUT);
    }

    assertThat(mainCause()).isEqualTo("cpu " + leader.number());
  }
}
