package dev.evenkeel.node;

import static dev.evenkeel.simulation.campaign.RegionCalls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.message.HealthVerdict;
import dev.evenkeel.runtime.MemoryObjects;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.campaign.RegionCalls;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Verifies that every node and router reports the archive status of the whole region.
@Tag("seeded")
class ArchiveStatusTest {
  private static final HealthVerdict HEALTHY =
      new HealthVerdict(
          HealthVerdict.State.HEALTHY,
          HealthVerdict.FailureDomain.ZONE,
          List.of(),
          new TreeMap<>());

  private final MemoryObjects archive = new MemoryObjects();
  private final RegionCalls calls =
      RegionCalls.begin(
          1,
          3,
          1,
          region -> {
            region.archiveAll(archive);
            region.addRouter();
          });

  @BeforeEach
  void fill() {
    calls.createTable("tab");
    calls.call("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"a\"}}}");
    calls.rest(45 * SECOND);
  }

  private List<String> statuses() {
    return calls.region().nodes().stream().map(this::status).toList();
  }

  private String status(ZonedNode node) {
    Database database = Objects.requireNonNull(node.machine().service());
    String json = database.status("local", calls.region().zones()).json(HEALTHY);
    return json.substring(json.indexOf("\"archive\":"));
  }

  @Test
  void alsoWhoHasComparedNothingItself() {
    assertThat(statuses())
        .hasSize(4)
        .allSatisfy(status ->
            assertThat(status).contains("\"compared\":1,\"problem\":\"\"", "\"problems\":[]"));
  }

  @Test
  void aRehearsalFindsThatObjectsAreGone() throws IOException {
    archive.deleteAll("regions/");

    calls.rest(60 * SECOND);

    assertThat(statuses())
        .allSatisfy(status ->
            assertThat(status)
                .containsPattern("\"problem\":\"the archive is unusable: .* \\(node \\d\\)"));
  }

  @Test
  void aNodeThatArchivesNothingIsNamed() {
    ZonedNode second = List.copyOf(calls.region().nodes()).get(1);
    Objects.requireNonNull(second.storage()).peers().tellArchiving(() -> null);

    calls.rest(SECOND);

    assertThat(statuses().getFirst()).contains("node 2 has no archive");
  }
}
