package dev.evenkeel.node;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Verifies that every node and router reports the archive status of the whole region.
@Tag("seeded")
@Tag("extended")
@ExtendWith(Silence.class)
class ArchiveStatusTest {
  private static final HealthVerdict HEALTHY =
      new HealthVerdict(
          HealthVerdict.State.HEALTHY,
          HealthVerdict.FailureDomain.ZONE,
          List.of(),
          new TreeMap<>());

  private final MemoryObjectStore archive = new MemoryObjectStore();
  private final Calls calls =
      Calls.start(
          1,
          3,
          1,
          region -> {
            region.archiveAll(archive);
            region.addRouter();
          });

  @BeforeEach
  void createTable() {
    calls.create("tab");
    calls.ok("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"a\"}}}");
    calls.sleep(45 * SECOND);
  }

  private List<String> statuses() {
    return calls.region.nodes().stream().map(this::status).toList();
  }

  private String status(ZonedNode node) {
    Database database = Objects.requireNonNull(node.machine().service());
    String json = database.status("local", calls.region.zones()).json(HEALTHY, null);
    return json.substring(json.indexOf("\"archive\":"));
  }

  @Test
  void everyNodeReportsVerificationResult() {
    assertThat(statuses())
        .hasSize(4)
        .allSatisfy(status ->
            assertThat(status).contains("\"compared\":3,\"problem\":\"\"", "\"problems\":[]"));
  }

  @Test
  void verificationDetectsMissingObjects() throws IOException {
    archive.deleteAll("regions/");

    calls.sleep(60 * SECOND);

    assertThat(statuses())
        .allSatisfy(status ->
            assertThat(status)
                .containsPattern("\"problems\":\\[\".* cannot be restored .* \\(node \\d\\)"));
  }

  @Test
  void startingNodeHasAnArchive() {
    List<ZonedNode> nodes = List.copyOf(calls.region.nodes());
    ZonedNode third = nodes.get(2);
    third.stop();
    calls.sleep(5 * SECOND);
    // The node cannot read the catalogue.
    third.whenReceived(message ->
        message instanceof ReplicaMessage.ReplicaResponse
            ? new ReplicaMessage.ReplicaResponse(new WriteOutcome.Unavailable("lost"))
            : message);
    third.resume(false);

    calls.sleep(SECOND);

    // It can start after all if it becomes the catalogue's leader.
    assertThat(third.serves()).isFalse();
    for (int seconds = 0; seconds < 10; seconds++) {
      assertThat(status(nodes.getFirst())).doesNotContain("has no archive");
      calls.sleep(SECOND);
    }
  }

  @Test
  void reportsNodeWithoutArchive() {
    ZonedNode second = List.copyOf(calls.region.nodes()).get(1);
    Objects.requireNonNull(second.storage()).peers().setArchiveReportSource(() -> null);

    calls.sleep(SECOND);

    assertThat(statuses().getFirst()).contains("node 2 has no archive");
  }
}
