package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.TestKeys;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedClock;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.ObservedObjects;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.scrub.ScrubbedRegion;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Expired backups and history wait for their deletion, which takes a minute here.
@Tag("extended")
@ExtendWith(Silence.class)
class ExpiredDataTest {
  private static final long DAY_MICROS = 86_400_000_000L;
  private static final long WAIT = 60 * SECOND;
  private static final String CLEANER = ".*archive-cleaner.*";

  private final Simulator simulator = new Simulator(1);
  private final ObservedObjects archive = new ObservedObjects();
  private final Calls calls = cluster();
  private final ExpiredData expired = new ExpiredData(calls);
  private EncryptionKeys keys = EncryptionKeys.NONE;

  private Calls cluster() {
    ZonedRegion region = ZonedRegion.growing(simulator, 1, ZonedRegion.LOG);
    region.clockError(0);
    region.archiveAll(archive);
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.encryption = _ -> () -> keys;
    region.archiveOptions(options());
    return new Calls(region);
  }

  private static ArchiveOptions options() {
    Duration often = Duration.ofSeconds(5);
    return new ArchiveOptions(
        true,
        new ArchiveOptions.Timing(
            Duration.ofSeconds(1),
            Duration.ofMinutes(1),
            Duration.ofSeconds(2),
            Duration.ofDays(1),
            Duration.ofNanos(WAIT),
            often,
            Duration.ZERO),
        1 << 20,
        1 << 20);
  }

  @BeforeEach
  void start() {
    calls.startRegion();
    calls.create("orders");
    put("a");
  }

  private void put(String key) {
    calls.ok("PutItem", "{'TableName':'orders','Item':{'p':{'S':'%s'}}}".formatted(key));
  }

  private void snapshot() {
    new Administration(calls, simulator.stream("admin"))
        .request("SnapshotArchive", "snapshotsUpTo");
  }

  private void setRecovery(boolean isEnabled, int days) {
    calls.ok(
        "UpdateContinuousBackups",
        "{'TableName':'orders','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':%s%s}}"
            .formatted(isEnabled, isEnabled ? ",'RecoveryPeriodInDays':" + days : ""));
  }

  private ClientResponse schedule(String cron, long keepSeconds) {
    return calls.ok(
        "PutBackupSchedule",
        "{'Name':'daily','Tables':['orders'],'Cron':'%s','KeepSeconds':%d,'Confirmed':true}"
            .formatted(cron, keepSeconds));
  }

  private static List<String> backups(Calls cluster) {
    return Calls.members(cluster.ok("ListBackups", "{'BackupType':'ALL'}"), "BackupName");
  }

  /// Takes a backup on each of three days.
  private void takeThreeBackups() {
    schedule("rate(1 day)", Duration.ofDays(30).toSeconds());
    for (int day = 0; day < 3; day++) {
      calls.advanceClocksTo(day * DAY_MICROS);
      String name = "daily-" + (day + 1);
      calls.until(
          "ListBackups",
          "{}",
          list -> list.body().contains(name) && !list.body().contains("CREATING"));
    }
  }

  private void restartAt(long clockErrorMicros) {
    calls.stopRegion();
    calls.region.clockError(clockErrorMicros);
    calls.startRegion();
    calls.acceptClock();
  }

  /// Writes two items with a snapshot after each, and returns a time between them, in seconds.
  private long writeHistory() {
    snapshot();
    calls.sleep(5 * SECOND);
    long between = (SimulatedClock.WALL_MICROS_AT_START + simulator.nowNanos() / 1_000) / 1_000_000;
    calls.sleep(5 * SECOND);
    put("b");
    snapshot();
    return between;
  }

  private ClientResponse restoreFromSelf(String target, long seconds) {
    return calls.okOr(
        "ValidationException",
        "RestoreFromSource",
        "{'Source':'self','Tables':{'orders':'%s'},'At':%d}".formatted(target, seconds));
  }

  private void requireRestorable(String target, long seconds) {
    assertThat(calls.ok("RestoreFromSource", "{'Source':'self'}").body())
        .doesNotContain("log of the catalogue");
    assertThat(restoreFromSelf(target, seconds).body()).contains("restoring orders");
    calls.awaitActive(target);
    assertThat(calls.scan(target)).containsExactly("a");
  }

  @Test
  void aMistypedRetentionIsShownAndCanBeCorrected() {
    takeThreeBackups();
    ClientResponse changed = schedule("rate(1 day)", 59);
    assertThat(Calls.members(changed, "name")).containsExactly("daily", "daily-2", "daily-1");

    assertThat(ExpiredData.ids(expired.list(), "backup daily")).hasSize(2);
    calls.sleep(WAIT - 10 * SECOND);
    assertThat(schedule("rate(1 day)", Duration.ofDays(31).toSeconds()).body())
        .contains("\"expired\":[]");
    calls.sleep(2 * WAIT);
    assertThat(backups(calls)).containsExactly("daily-1", "daily-2", "daily-3");
    assertThat(ExpiredData.ids(expired.list(), "backup daily")).isEmpty();
  }

  @Test
  void aChangeThatExpiresBackupsNeedsAConfirmation() {
    takeThreeBackups();

    ClientResponse changed =
        calls.once(
            "PutBackupSchedule",
            "{'Name':'daily','Tables':['orders'],'Cron':'rate(1 day)','KeepSeconds':59}");

    assertThat(changed.body()).contains("makes 2 backups expire, up to daily-2", "--yes");
    calls.sleep(2 * WAIT);
    assertThat(backups(calls)).containsExactly("daily-1", "daily-2", "daily-3");
  }

  @Test
  void anAmbiguousScheduleOfAnEarlierReleaseDeletesNothingAndIsAProblem() throws IOException {
    takeThreeBackups();

    calls.region.expectFindings();
    byte[] key =
        StoredKeys.item(SystemPartition.ID, new AttributeValue.S("backup-schedule/daily"), null);
    for (ZonedNode node : calls.region.nodes()) {
      Map<String, AttributeValue> stored =
          new HashMap<>(
              BinaryItem.parse(Objects.requireNonNull(node.machine().store().get(key))).toMap());
      stored.put("keep", AttributeValue.N.of(360));
      ScrubbedRegion.set(node, key, BinaryItem.of(stored).bytes());
    }
    calls.stopRegion();
    calls.startRegion();

    calls.sleep(2 * WAIT);
    assertThat(backups(calls)).containsExactly("daily-1", "daily-2", "daily-3");
    assertThat(calls.ok("ListAlarms", "{}").body()).contains("schedule daily is ambiguous");
    assertThat(new Administration(calls, new SplittableRandom(1)).status())
        .contains("backup schedule daily", "--keep 6mo");
  }

  @Test
  void theWaitCountsRunningTimeAcrossRestarts() {
    takeThreeBackups();
    schedule("rate(1 day)", 59);
    calls.sleep(WAIT * 2 / 3);
    calls.stopRegion();
    calls.sleep(10 * WAIT);
    calls.startRegion();
    calls.sleep(WAIT / 6);
    assertThat(backups(calls)).hasSize(3);
    calls.sleep(WAIT * 2 / 3);
    assertThat(backups(calls)).containsExactly("daily-3");
  }

  @Test
  void aWrongClockThatWasAcceptedCanStillBeCorrected() {
    setRecovery(true, 35);
    long between = writeHistory();
    calls.create("gone");
    calls.ok(
        "UpdateContinuousBackups",
        "{'TableName':'gone','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
    calls.delete("gone");
    takeThreeBackups();
    List<String> before = backups(calls);
    assertThat(before).hasSize(4);

    restartAt(42 * DAY_MICROS);
    calls.sleep(WAIT / 2);
    assertThat(expired.list().body())
        .contains(
            "backup daily-3", "the final backup of table gone", "the history of table orders");
    calls.advanceClocksTo(2 * DAY_MICROS);
    calls.sleep(2 * WAIT);

    assertThat(backups(calls)).containsAll(before);
    calls.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'orders','TargetTableName':'then','RestoreDateTime':%d}"
            .formatted(between));
    calls.awaitActive("then");
    assertThat(calls.scan("then")).containsExactly("a");
  }

  @Test
  void aKeptBackupSurvivesAPruneAndARestoreOfTheRegion() {
    setRecovery(true, 35);
    calls.delete("orders");
    calls.create("other");
    calls.advanceClocksTo(36 * DAY_MICROS);
    String id = ExpiredData.ids(expired.list(), "the final backup").getFirst();
    calls.ok("KeepExpiredData", "{'Id':'%s'}".formatted(id));
    expired.prune(expired.list());
    calls.sleep(2 * WAIT);
    calls.stopRegion();

    Calls restored = cluster();
    restored.region.clockError(36 * DAY_MICROS);
    restored.startRegion();
    restored.ok("RestoreRegion", "{}");
    restored.sleep(2 * WAIT);
    assertThat(backups(restored)).containsExactly("orders$DeletedTableBackup");

    restored.ok("ReleaseExpiredData", "{'Id':'%s'}".formatted(id));
    restored.sleep(WAIT - SECOND);
    assertThat(backups(restored)).hasSize(1);
    restored.until("ListBackups", "{'BackupType':'ALL'}", list -> !list.body().contains("orders"));
  }

  @Test
  void historyCanBeRestoredAndKeptAfterItsPeriodWasShortened() {
    setRecovery(true, 35);
    long between = writeHistory();
    restartAt(3 * DAY_MICROS);
    assertThat(ExpiredData.ids(expired.list(), "table orders")).isEmpty();
    setRecovery(false, 0);
    String id = ExpiredData.ids(expired.list(), "the history of table orders").getFirst();
    requireRestorable("marked", between);

    calls.ok("KeepExpiredData", "{'Id':'%s'}".formatted(id));
    calls.sleep(3 * WAIT);
    requireRestorable("kept", between);

    calls.ok("ReleaseExpiredData", "{'Id':'%s'}".formatted(id));
    calls.sleep(3 * WAIT);
    assertThat(restoreFromSelf("deleted", between).body()).contains("it is missing");
  }

  @Test
  void aPruneDeletesOnlyTheListThatWasShownAndWorksInAFullArchive() {
    takeThreeBackups();
    schedule("rate(1 day)", Duration.ofHours(36).toSeconds());
    String code = Calls.member(expired.list(), "code");
    schedule("rate(1 day)", 59);
    ClientResponse list = expired.list();
    assertThat(
            calls
                .okOr("ValidationException", "DeleteExpiredData", "{'Code':'%s'}".formatted(code))
                .body())
        .contains("does not belong to the present list");
    assertThat(backups(calls)).hasSize(3);

    archive.isFull = true;
    expired.prune(list);
    assertThat(backups(calls)).containsExactly("daily-3");
  }

  @Test
  void aPausedCleanerCannotDeleteABackupWhoseRetentionWasExtended() {
    pauseCleanerBeforeItDeletes(other ->
        okAt(
            other,
            "PutBackupSchedule",
            "{'Name':'daily','Tables':['orders'],'Cron':'rate(1 day)','KeepSeconds':9999999}"));

    assertThat(backups(calls)).containsExactly("daily-1", "daily-2", "daily-3");
  }

  @Test
  void aPausedCleanerCannotDeleteABackupThatHasBecomeTheLastOne() {
    pauseCleanerBeforeItDeletes(other -> {
      for (String arn :
          Calls.members(okAt(other, "ListBackups", "{}"), "BackupArn").subList(1, 3)) {
        okAt(other, "DeleteBackup", "{'BackupArn':'%s'}".formatted(arn));
      }
    });

    assertThat(backups(calls)).containsExactly("daily-1");
  }

  /// Lets the oldest of three backups expire, and pauses the cleaner's node between its last check
  /// of the schedule and the deletion. The next leader's cleaner waits until the end.
  ///
  /// @param meanwhile receives a node that is not paused
  private void pauseCleanerBeforeItDeletes(Consumer<ZonedNode> meanwhile) {
    calls.region.join("b");
    calls.region.join("c");
    calls.await(() -> calls.region.serves() && new ReplicasAgree(calls.region).isQuiescent());
    takeThreeBackups();
    schedule("rate(1 day)", Duration.ofHours(36).toSeconds());
    String code = Calls.member(expired.list(), "code");
    Thread[] cleaner = new Thread[1];
    archive.onRequest = () -> cleaner[0] = isCleaner() ? Thread.currentThread() : cleaner[0];
    ZonedNode leader = Objects.requireNonNull(calls.region.leader(SystemPartition.ID));
    calls.send(leader, "DeleteExpiredData", "{'Code':'%s'}".formatted(code), _ -> {});
    calls.await(
        "the cleaner has decided", () -> cleaner[0] != null && isIn(cleaner[0], "tryDelete"));
    leader.machine().pause(SECOND);
    archive.delay(simulator, CLEANER, WAIT);

    meanwhile.accept(
        calls.region.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow());

    assertThat(leader.machine().isPaused()).isTrue();
    calls.await("the cleaner has continued", () -> !isIn(cleaner[0], "tryDelete"));
  }

  private ClientResponse okAt(ZonedNode node, String operation, String body) {
    calls.await(() -> {
      ZonedNode leader = calls.region.leader(SystemPartition.ID);
      return leader != null && !leader.machine().isPaused();
    });
    ClientResponse response = calls.once(node, operation, body);
    assertThat(response.isOk()).as(response.toString()).isTrue();
    return response;
  }

  private static boolean isCleaner() {
    return Thread.currentThread().getName().matches(CLEANER);
  }

  private static boolean isIn(Thread thread, String method) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }

  @Test
  void aLateDeletionOfEndedHistorySparesWhatWasArchivedSince() {
    calls.stopRegion();
    calls.region.archiveOptions(options().recoverableTablesOnly());
    calls.startRegion();
    calls.create("ended");
    calls.recovery("ended", true);
    String pairs =
        "/pairs/%016x/"
            .formatted(
                Long.parseLong(
                    Calls.member(calls.ok("ListPartitions", Calls.named("ended")), "partition")));
    snapshot();
    List<String> old = archive.names(pairs);
    calls.recovery("ended", false);
    var _ = expired.list();
    calls.advanceClocksTo(3 * DAY_MICROS);
    String code = Calls.member(expired.list(), "code");
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    boolean[] isPaused = new boolean[1];
    archive.beforeDeletion =
        name -> {
          if (isCleaner() && name.contains(pairs)) {
            isPaused[0] = true;
            resumed.join();
          }
        };
    calls.ok("DeleteExpiredData", "{'Code':'%s'}".formatted(code));
    calls.await("the cleaner has decided", () -> isPaused[0]);
    calls.recovery("ended", true);
    snapshot();
    List<String> since = archive.names(pairs).stream().filter(name -> !old.contains(name)).toList();

    resumed.complete(null);
    var _ = expired.list();

    assertThat(archive.names(pairs)).isNotEmpty().isEqualTo(since);
  }

  @Test
  void aSnapshotStaysWhileItsSuccessorIsDamaged() {
    writeHistory();
    calls.advanceClocksTo(2 * DAY_MICROS);
    String id = ExpiredData.ids(expired.list(), "the history of table orders").getFirst();
    String pairs = "/pairs/%016x/".formatted(Long.parseLong(id.substring("history-".length())));
    List<String> objects =
        archive.names(pairs).stream().filter(name -> name.endsWith("/000000")).toList();
    assertThat(objects).hasSize(2);
    archive.flip(objects.getLast());

    assertThat(Calls.member(expired.prune(expired.list()), "problem"))
        .contains("older history is kept", objects.getLast());
    assertThat(archive.names(pairs)).contains(objects.getFirst());
  }

  @Test
  void olderBackupsStayWhileTheOnlyOtherIsDamaged() {
    takeThreeBackups();
    schedule("rate(1 day)", 59);
    ClientResponse list = expired.list();
    archive.flip(archive.names("backups/").getLast());
    expired.prune(list);
    calls.sleep(3 * WAIT);
    assertThat(backups(calls)).containsExactly("daily-2", "daily-3");
  }

  @Test
  void anIdleTablesPlainSnapshotExpiresAfterEncryptionWasEnabled() {
    snapshot();
    keys = TestKeys.upTo(1);
    calls.sleep(SECOND);
    snapshot();
    assertThat(plainSnapshots()).isNotEmpty();
    calls.advanceClocksTo(2 * DAY_MICROS);
    calls.sleep(WAIT + 20 * SECOND);
    assertThat(plainSnapshots()).isEmpty();
    calls.checkBackup("orders", "copy", Set.of("a"));
  }

  private List<String> plainSnapshots() {
    return archive.names("/pairs/").stream().filter(this::isPlain).toList();
  }

  private boolean isPlain(String name) {
    try {
      return EncryptionKey.idIn(name, Objects.requireNonNull(archive.objects.get(name))) == null;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
