package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the rate limit of backups and archive snapshots, which is 1 MB per second in simulations.
/// One of the table's two partitions has at least 5 MB, which is more than one object.
@Tag("extended")
@ExtendWith(Silence.class)
class BackupPaceTest {
  private static final int ITEMS = 104;
  private static final String VALUE = "x".repeat(100 << 10);

  private final ArchivedRegion region = new ArchivedRegion(1);
  private final Calls calls = region.calls;

  @BeforeEach
  void fill() {
    for (int i = 0; i < ITEMS; i++) {
      calls.ok(
          "PutItem",
          "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"%s\"}}}"
              .formatted(i, VALUE));
    }
    calls.sleep(20 * SECOND);
  }

  @Test
  void aBackupIsSlowOnlyWhileClientsSendRequests() {
    assertThat(time(region::backUp)).isLessThan(3 * SECOND);

    keepWriting();
    // The scheduler polls for client traffic.
    calls.sleep(SECOND);
    long from = calls.simulator.nowNanos();
    String arn = region.backUp();
    assertThat(calls.simulator.nowNanos() - from).isBetween(5 * SECOND, 13 * SECOND);

    calls.ok("RestoreTableFromBackup", "{\"TargetTableName\":\"copy\"," + arn + "}");
    calls.awaitActive("copy");
    assertCopyHasAllItems();
  }

  @Test
  void theLimitDoesNotDelayTheSnapshotsOfASecondBackup() {
    keepWriting();
    calls.ok("CreateBackup", "{\"TableName\":\"tab\",\"BackupName\":\"first\"}");
    calls.simulator.after(2 * SECOND, "late writes", () -> send("late"));
    String arn = region.backUp();

    calls.ok("RestoreTableFromBackup", "{\"TargetTableName\":\"copy\"," + arn + "}");
    calls.awaitActive("copy");
    for (int i = 0; i < 10; i++) {
      assertThat(get("tab", "late-" + i)).contains("late");
      assertThat(get("copy", "late-" + i)).doesNotContain("late");
    }
  }

  @Test
  void aSnapshotIsLimitedAndCanBeRestored() {
    keepWriting();
    assertThat(time(region::snapshot)).isGreaterThan(5 * SECOND);
    region.assertRestoresLatest("copy");
    assertCopyHasAllItems();
  }

  private void assertCopyHasAllItems() {
    for (int i = 0; i < ITEMS; i++) {
      assertThat(get("copy", "" + i).contains(VALUE)).as("item %d", i).isTrue();
    }
  }

  private String get(String table, String key) {
    return calls
        .ok(
            "GetItem",
            "{\"TableName\":\"%s\",\"ConsistentRead\":true,\"Key\":{\"p\":{\"S\":\"%s\"}}}"
                .formatted(table, key))
        .body();
  }

  private long time(Runnable work) {
    long from = calls.simulator.nowNanos();
    work.run();
    return calls.simulator.nowNanos() - from;
  }

  /// Rewrites existing items, so the table does not change. A job that starts takes a pause of 200
  /// ms between requests for an idle server.
  private void keepWriting() {
    send("first");
    calls.simulator.after(SECOND / 10, "write", this::keepWriting);
  }

  /// Writes ten items without waiting for the responses.
  private void send(String prefix) {
    for (int i = 0; i < 10; i++) {
      calls.region.call(
          "PutItem",
          "{\"TableName\":\"tab\",\"Item\":{\"p\":{\"S\":\"%s-%d\"}}}".formatted(prefix, i),
          _ -> {});
    }
  }
}
