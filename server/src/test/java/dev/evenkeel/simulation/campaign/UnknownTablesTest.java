package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Request;
import dev.evenkeel.simulation.Answer;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the load on the catalogue when clients request tables that do not exist. A node may fetch
/// the recent changes, but never the whole catalogue.
@ExtendWith(Silence.class)
@Tag("extended")
class UnknownTablesTest {
  private static final int TABLES = 40;
  private static final int REQUESTS = 200;
  private static final long SYSTEM = 1;
  private static final int CLIENTS = 20;
  private static final int LOOKS_A_SECOND = 100;

  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);
  private final List<Request> asked = new ArrayList<>();

  private NodeMessage note(NodeMessage message) {
    if (message instanceof NodeMessage.Ask(var request) && request.group() == SYSTEM) {
      asked.add(request);
    }
    return message;
  }

  private static String described(String table) {
    return "{\"TableName\":\"" + table + "\"}";
  }

  @Test
  void aFloodOfThemCostsTheCatalogueAlmostNothing() {
    group.start();
    for (int i = 0; i < TABLES; i++) {
      OneGroup.isOk(group.call("CreateTable", Session.creation("tab" + i)));
    }
    ZonedNode node =
        group.region.nodes().stream()
            .filter(each -> each != group.region.leader(SYSTEM))
            .findFirst()
            .orElseThrow();
    group.pass(2 * OneGroup.SECOND);
    group.region.whenReceived(this::note);
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      group.region.call(node, "DescribeTable", described("none" + i), answers::add);
    }
    group.await(() -> answers.size() == REQUESTS);
    assertThat(answers).allMatch(answer -> answer.error().equals("ResourceNotFoundException"));
    assertThat(asked).noneMatch(Request.ReadPage.class::isInstance);
    assertThat(asked).hasSizeLessThan(10);

    // A table just created through another node must still be found.
    OneGroup.isOk(group.call("CreateTable", Session.creation("last")));
    OneGroup.isOk(group.call(node, "DescribeTable", described("last")));
  }

  /// A sustained flood causes only a bounded number of catalogue refreshes per second.
  @Test
  void aLastingFloodCostsTheCatalogueNoMore() {
    group.start();
    ZonedNode node =
        group.region.nodes().stream()
            .filter(each -> each != group.region.leader(SYSTEM))
            .findFirst()
            .orElseThrow();
    group.pass(2 * OneGroup.SECOND);
    group.region.whenReceived(this::note);
    int[] answers = new int[1];
    for (int client = 0; client < CLIENTS; client++) {
      flood(node, answers);
    }
    group.pass(OneGroup.SECOND);
    assertThat(answers[0]).isGreaterThan(3 * LOOKS_A_SECOND);
    assertThat(asked).hasSizeLessThanOrEqualTo(LOOKS_A_SECOND + 10);
  }

  private void flood(ZonedNode node, int[] answers) {
    group.region.call(
        node,
        "DescribeTable",
        described("none"),
        _ -> {
          answers[0]++;
          flood(node, answers);
        });
  }
}
