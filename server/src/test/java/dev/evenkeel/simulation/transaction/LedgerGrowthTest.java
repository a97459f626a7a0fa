package dev.evenkeel.simulation.transaction;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.invariant.LedgerGrowth;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that the transaction ledger gains partitions as a cluster of three nodes grows.
@ExtendWith(Silence.class)
@Tag("extended")
class LedgerGrowthTest {
  private static final int TOKENS = 24;

  private final Simulator simulator = new Simulator(1);
  private final ZonedRegion region = ZonedRegion.growing(simulator, 3, ZonedRegion.LOG);
  private final Calls calls = new Calls(region);
  private final LedgerGrowth ledger = new LedgerGrowth(region);

  private void start() {
    region.start();
    calls.await(region::serves);
    calls.create("counts");
    addOncePerToken();
  }

  private static String addition(int token) {
    return """
    {"ClientRequestToken":"t%d","TransactItems":[{"Update":{"TableName":"counts",
    "Key":{"p":{"S":"a"}},"UpdateExpression":"ADD n :one",
    "ExpressionAttributeValues":{":one":{"N":"1"}}}}]}\
    """
        .formatted(token);
  }

  private void addOncePerToken() {
    for (int token = 0; token < TOKENS; token++) {
      calls.ok("TransactWriteItems", addition(token));
    }
    assertThat(calls.items("counts")).contains("\"N\":\"" + TOKENS + "\"");
  }

  private HealthVerdict verdict() {
    HealthVerdict[] verdict = new HealthVerdict[1];
    region.nodes().stream()
        .filter(ZonedNode::serves)
        .findFirst()
        .orElseThrow()
        .verdict(received -> verdict[0] = received);
    calls.await(() -> verdict[0] != null);
    return verdict[0];
  }

  @Test
  void spreadsOverNewNodesAndKeepsItsTokens() {
    // The stopped zone at the end leaves all groups at risk only until they are rebuilt.
    region.rebuildAfter(Duration.ofHours(1));
    start();
    calls.sleep(3 * SECOND);
    assertThat(ledger.leaders()).hasSize(1);

    List<ZonedNode> added = Stream.of("a", "b", "c").map(region::join).toList();
    while (!ledger.isComplete()) {
      assertThat(simulator.nowNanos())
          .as("time until the ledger has grown")
          .isLessThan(60 * SECOND);
      addOncePerToken();
      calls.sleep(SECOND / 2);
    }
    addOncePerToken();

    calls.await(() ->
        added.stream().allMatch(it -> LedgerGrowth.replicas(it).anyMatch(StorageReplica::serves)));
    calls.sleep(5 * SECOND);
    assertThat(ledger.leaders()).hasSize(6);
    assertThat(verdict().state()).isEqualTo(HealthVerdict.State.HEALTHY);

    ZonedNode drained = added.getFirst();
    calls.ok("DrainNode", "{\"Node\":" + drained.number() + "}");
    calls.await(() -> LedgerGrowth.replicas(drained).findAny().isEmpty());
    region.remove(drained);
    addOncePerToken();

    region.nodes().stream().filter(node -> node.zone().equals("a")).forEach(ZonedNode::stop);
    calls.sleep(3 * SECOND);
    assertThat(verdict().problems().toString())
        .contains("8 groups (the catalogue, transactions, 2)");
    addOncePerToken();
  }

  @Test
  void aRouterThatMissedTheSplitsRepeatsNoTransaction() {
    start();
    ZonedNode router = region.join("");
    calls.await(region::serves);
    assertThat(calls.once(router, "TransactWriteItems", addition(0)).isOk()).isTrue();
    long resumeNanos = simulator.nowNanos() + 25 * SECOND;
    router.machine().pause(25 * SECOND);
    region.join("a");
    calls.await(ledger::isComplete);
    assertThat(simulator.nowNanos()).isLessThan(resumeNanos);

    // The router handles this request before it has read the new partitioning.
    calls.once(router, "TransactWriteItems", addition(1));
    calls.sleep(3 * SECOND);
    for (int token = 0; token < TOKENS; token++) {
      assertThat(calls.once(router, "TransactWriteItems", addition(token)).isOk()).isTrue();
    }
    addOncePerToken();
  }

  @Test
  void everyNewPartitionDeletesItsExpiredEntries() {
    region.storage(StorageOptions.DEFAULT);
    start();
    region.join("a");
    calls.await(ledger::isComplete);
    assertThat(ledger.leaders()).allMatch(leader -> leader.state().items().count() > 0);

    for (int minute = 0; minute < 11; minute++) {
      calls.sleep(60 * SECOND);
    }

    assertThat(ledger.leaders()).hasSize(4).allMatch(leader -> leader.state().items().count() == 0);
  }
}
