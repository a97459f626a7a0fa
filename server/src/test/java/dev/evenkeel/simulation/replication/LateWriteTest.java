package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A lagging router writes to a table that is being deleted, after its archived log has ended. If a
/// restore could find that write, its replicas would differ depending on when each read the
/// archive.
@ExtendWith(Silence.class)
@Tag("extended")
class LateWriteTest {
  /// Large enough to make a snapshot due.
  private static final String PUT =
      "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"late\"},\"v\":{\"S\":\"%s\"}}}"
          .formatted("x".repeat(20_000));

  private final ObservedObjects archive = new ObservedObjects();

  @Test
  void writeAfterTheEndOfTheLogIsNotRestored() {
    Calls calls =
        Calls.start(
            1,
            3,
            1,
            region -> {
              region.archiveAll(archive);
              region.addRouter();
            });
    List<ZonedNode> nodes = List.copyOf(calls.region.nodes());
    ZonedNode router = nodes.getLast();
    calls.create("tab");
    calls.recovery("tab", true);
    calls.ok("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"early\"}}}");
    calls.sleep(10 * SECOND);

    // The deletion waits for the table's final backup.
    archive.rejected = "backups/";
    List<ClientResponse> late = new ArrayList<>();
    router.machine().pause(SECOND * 9 / 10);
    calls.region.call(router, "PutItem", PUT, late::add);
    calls.sleep(SECOND / 100);
    calls.once(nodes.getFirst(), "DeleteTable", "{\"TableName\":\"tab\"}");
    calls.sleep(4 * SECOND);
    assertThat(late).extracting(ClientResponse::body).containsExactly("{}");
    archive.rejected = null;
    calls.untilOk("ListTables", "{}", body -> !body.contains("\"tab\""));

    calls.ok(
        "RestoreTableToPointInTime",
        "{\"SourceTableName\":\"tab\",\"TargetTableName\":\"copy\",\"UseLatestRestorableTime\":true}");
    calls.awaitActive("copy");

    assertThat(calls.items("copy")).contains("early").doesNotContain("late");
  }
}
