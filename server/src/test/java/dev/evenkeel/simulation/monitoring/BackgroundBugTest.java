package dev.evenkeel.simulation.monitoring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.control.ExportedTables;
import dev.evenkeel.simulation.fault.ObservedObjects;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Injects a bug into background work that is retried after any exception.
@ExtendWith(Silence.class)
class BackgroundBugTest {
  private final ObservedObjects archive = new ObservedObjects();
  private final Calls calls = Calls.start(1, 1, 1, region -> region.archiveAll(archive));

  @ParameterizedTest
  @CsvSource({
    "log-archiver, cannot archive the log",
    "archive-cleaner, cannot clean up the archive",
    "restore-coordinator, cannot restore table copy",
    "preload-.*, cannot preload",
    "small-snapshot, job small-snapshot failed",
    "transfer-(?!worker).*, cannot run"
  })
  void unexpectedExceptionFailsTheSimulation(String threads, String operation) {
    archive.buggyThreads = threads;

    assertThatThrownBy(this::useArchive)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("unexpected exception", operation)
        .hasRootCauseMessage("injected bug");
  }

  private void useArchive() {
    ExportedTables exports = new ExportedTables(new Calls(calls.region));
    exports.createRecoverable("tab");
    calls.ok("PutItem", "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"k\"}}}");
    calls.sleep(5 * Calls.SECOND);
    calls.ok("RestoreTableToPointInTime", Calls.asOf("tab", "copy", calls.seconds() - 2));
    exports.startExport("tab", "export", "");
    calls.ok("SnapshotArchive", "{}");
    calls.sleep(25 * Calls.SECOND);
  }
}
