package dev.evenkeel.guarantees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Shows that the checker accepts what the guarantees allow, and rejects what they forbid.
class CheckerTest {

  private static final long SECOND = Period.SECOND;
  private static final long HOUR = 3_600 * SECOND;

  private final RegionClock clock = new RegionClock(0);
  private final Dataset table = new Dataset();
  private final ReplicaView east = table.replica("east", clock);
  private final ReplicaView west = table.replica("west", new RegionClock(0));

  private static Write write(ReplicaView replica, @Nullable String value, long second) {
    Write write = replica.write("k", value, second * SECOND);
    write.acknowledge(second * SECOND + 1);
    return write;
  }

  private static Period at(long second) {
    return new Period(second * SECOND, second * SECOND + 1);
  }

  private static void assertBreaks(Guarantee promise, Runnable check) {
    assertThatThrownBy(check::run).hasMessageStartingWith("broken guarantee " + promise);
  }

  @Test
  void aBackupMayGoOnlyAfterItsRetentionAndTheWait() {
    long minute = 60 * Period.SECOND;
    KeptBackups.Listed old = new KeptBackups.Listed("1", "nightly-1", "t", 0, false);
    KeptBackups.Listed newest = new KeptBackups.Listed("2", "nightly-2", "t", minute, false);
    RegionClock wrongForAMoment = new RegionClock(0);
    wrongForAMoment.set(minute, 100 * minute);
    wrongForAMoment.set(minute + Period.SECOND, 0);
    KeptBackups backups = new KeptBackups(wrongForAMoment, 20 * minute);
    backups.retain("nightly", 10 * minute, new Period(0, 1));

    backups.check(List.of(old, newest), 0);
    assertThatThrownBy(() -> backups.check(List.of(newest), 15 * minute))
        .hasMessageContaining("before it had expired for long enough");
    backups.check(List.of(old, newest), 0);
    backups.check(List.of(newest), 31 * minute);
    assertThatThrownBy(() -> backups.check(List.of(), 60 * minute))
        .hasMessageContaining("the last backup of a schedule");
  }

  @Test
  void knowsThePageAndNothingOfTheServer() throws IOException {
    assertThat(Files.readAllLines(Path.of("../docs/reference/guarantees.md")))
        .filteredOn(line -> line.matches("## \\d.*"))
        .containsExactlyElementsOf(
            Stream.of(Guarantee.values()).map(each -> "## " + each).toList());
    try (Stream<Path> sources = Files.list(Path.of("src/test/java/dev/evenkeel/guarantees"))) {
      for (Path source : sources.toList()) {
        assertThat(Files.readString(source))
            .doesNotContainPattern("dev\\.evenkeel\\.(?!guarantees)");
      }
    }
  }

  @Test
  void anExpiryExplainsOnlyTheAbsenceOfItsOwnValue() {
    write(west, "short", 1).expireAt(10 * SECOND);
    assertBreaks(Guarantee.DURABLE, () -> west.checkRead("k", null, at(5)));
    west.checkRead("k", null, at(11));
    assertBreaks(Guarantee.DELETED, () -> west.checkRead("k", "short", at(12)));

    write(west, "renewed", 20);
    assertBreaks(Guarantee.DURABLE, () -> west.checkRead("k", null, at(30)));
  }

  @Test
  void anUnknownWriteMayAppearButARejectedOneMayNot() {
    write(east, "first", 1);
    east.write("k", "unknown", 2 * SECOND).abandon(3 * SECOND);
    east.write("k", "rejected", 4 * SECOND).reject();

    east.checkRead("k", "first", at(5));
    east.checkRead("k", "unknown", at(6));
    assertBreaks(Guarantee.DURABLE, () -> east.checkRead("k", "first", at(7)));
    assertBreaks(Guarantee.AUTHENTIC, () -> east.checkRead("k", "rejected", at(7)));
  }

  @Test
  void aWriteJustAfterAClockIsCorrectedMayLose() {
    clock.set(SECOND, -HOUR);
    write(west, "earlier", 10);
    clock.set(20 * SECOND, 0);

    write(east, "just after", 21);
    east.checkRead("k", "earlier", at(22));
    write(west, "again", 23);
    write(east, "much later", 26);
    assertBreaks(Guarantee.DURABLE, () -> east.checkRead("k", "again", at(27)));
  }

  @Test
  void onlyAnOpenTransactionMayCompleteInACopyThatIsPutBack() {
    write(east, "first", 1);
    Write.transaction(east.write("k", "open", 2 * SECOND));
    Write.transaction(write(east, "after the copy", 5));

    ReplicaView putBack = east.forkPutBack(Map.of("k", "first"), at(3), 10 * SECOND);

    putBack.checkRead("k", "first", at(11));
    putBack.checkRead("k", "open", at(12));
    assertBreaks(Guarantee.DURABLE, () -> putBack.checkRead("k", "first", at(13)));
    assertBreaks(Guarantee.AUTHENTIC, () -> putBack.checkRead("k", "after the copy", at(13)));
  }

  @Test
  void theIndexOfACopyThatIsPutBackMayLagButNotLead() {
    write(east, "replaced", 1);
    write(east, "copied", 2);
    write(east, "after the copy", 5);

    ReplicaView putBack = east.forkPutBack(Map.of("k", "copied"), at(3), 10 * SECOND);

    putBack.checkWritten(Map.of("k", "replaced"));
    assertBreaks(Guarantee.AUTHENTIC, () -> putBack.checkRead("k", "replaced", at(11)));
    assertBreaks(Guarantee.AUTHENTIC, () -> putBack.checkWritten(Map.of("k", "after the copy")));
  }

  @Test
  void aTimeThatTheClocksShowedOnlyDuringDowntimeStandsForTheJumpOverIt() {
    clock.set(10 * SECOND, 2 * HOUR);
    clock.set(20 * SECOND, HOUR);
    clock.set(30 * SECOND, 2 * HOUR);
    clock.noteDowntime(new Period(19 * SECOND, 26 * SECOND));

    assertThat(clock.when(HOUR + 24 * SECOND, 40 * SECOND))
        .isEqualTo(new Period(9 * SECOND, 11 * SECOND));
    assertThat(clock.when(HOUR + 28 * SECOND, 40 * SECOND))
        .isEqualTo(new Period(27 * SECOND, 29 * SECOND));
  }

  @Test
  void clockErrorDuringDowntimeChangesNoTime() {
    RegionClock unseen = new RegionClock(0);
    unseen.set(10 * SECOND, HOUR);
    unseen.set(20 * SECOND, 0);
    unseen.noteDowntime(new Period(9 * SECOND, 26 * SECOND));

    assertThat(unseen.when(24 * SECOND, 40 * SECOND))
        .isEqualTo(new Period(23 * SECOND, 25 * SECOND));
  }

  @Test
  void regionsMustAgreeOnOneOfTheLastWrites() {
    write(east, "old", 1);
    write(west, "one", 10);
    write(east, "other", 11);

    assertBreaks(Guarantee.DURABLE, () -> converge("old", "old"));
    assertBreaks(Guarantee.CONVERGENT, () -> converge("one", "other"));
    converge("one", "one");
  }

  private void converge(String inEast, String inWest) {
    table.checkConverged(Map.of(east, Map.of("k", inEast), west, Map.of("k", inWest)), at(60));
  }

  @Test
  void aLostRegionTakesOnlyTheWritesThatTheOperatorWasShown() {
    write(east, "received", 1);
    write(east, "unsent", 10);
    west.claimsReceived(east, 5 * SECOND, at(11));
    east.lose();

    assertBreaks(Guarantee.DURABLE, () -> table.checkConverged(Map.of(west, Map.of()), at(20)));
    table.checkConverged(Map.of(west, Map.of("k", "received")), at(20));
  }

  @Test
  void aClockThatWasAheadDoesNotExcuseALaterCopy() {
    write(east, "before", 1);
    clock.set(2 * SECOND, 2 * HOUR);
    clock.set(14 * SECOND, 0);
    write(east, "right", 20);
    write(east, "after", 40);
    Period reported = clock.when(30 * SECOND, 50 * SECOND);

    east.checkCopy(Map.of("k", "right"), reported);
    assertBreaks(Guarantee.EXACT, () -> east.checkCopy(Map.of("k", "before"), reported));
    assertBreaks(Guarantee.EXACT, () -> east.checkCopy(Map.of("k", "after"), reported));
    assertBreaks(Guarantee.EXACT, () -> clock.when(HOUR, 50 * SECOND));
  }

  @Test
  void onlyTheFirstSkippedTimesStandForAStepOfTheClocks() {
    write(east, "before", 1);
    clock.set(10 * SECOND, 2 * HOUR);
    write(east, "after", 20);
    Period reported = clock.when(11 * SECOND, 50 * SECOND);

    east.checkCopy(Map.of("k", "before"), reported);
    assertBreaks(Guarantee.EXACT, () -> east.checkCopy(Map.of("k", "after"), reported));
    assertBreaks(Guarantee.EXACT, () -> clock.when(11 * SECOND + 1, 50 * SECOND));
  }

  @Test
  void aCopyMayNotHaveHalfOfATransaction() {
    Write.transaction(east.write("a", "1", SECOND), east.write("b", "2", SECOND));

    east.checkTransactions(Map.of(), at(1));
    east.checkTransactions(Map.of("a", "1", "b", "2"), at(1));
    assertBreaks(Guarantee.ATOMIC, () -> east.checkTransactions(Map.of("a", "1"), at(1)));
  }

  @Test
  void aStreamHasEachPutOnceAndInOrder() {
    write(east, "1", 1);
    write(east, "2", 2);

    stream("1", "2");
    assertBreaks(Guarantee.DERIVED, () -> stream("2"));
    assertBreaks(Guarantee.DERIVED, () -> stream("2", "1"));
    assertBreaks(Guarantee.DERIVED, () -> stream("1", "2", "2"));
  }

  @Test
  void aStreamHasEachDeletionAndOldImage() {
    write(east, "1", 1);
    write(east, null, 2);
    write(east, "2", 3);
    stream("1", null, "2");
    assertBreaks(Guarantee.DERIVED, () -> stream("1", null, "2", null));
    assertBreaks(Guarantee.DERIVED, () -> log("1").checkEnd(Map.of()));
    List<Change> gap =
        List.of(new Change("k", null, "1", false), new Change("k", null, "2", false));
    assertBreaks(Guarantee.DERIVED, () -> new ChangeLog(east, gap).check(new Period(0, HOUR)));
  }

  @Test
  void aTriggerGetsExactlyTheRecordsThatPassItsFilter() {
    write(east, "1", 1);
    ChangeLog stream = log("1", null);
    Deliveries deliveries = new Deliveries();
    deliveries.accept(stream.records().getFirst());
    deliveries.check(stream, 0, each -> each.after() != null);
    assertBreaks(Guarantee.TRIGGERED, () -> deliveries.check(stream, 0, _ -> true));
    assertBreaks(Guarantee.TRIGGERED, () -> deliveries.check(stream, 0, _ -> false));
  }

  @Test
  void aPagedReadReturnsAnUnchangedItemOnce() {
    write(east, "1", 1);
    PagedRead read = new PagedRead(east, true, (_, _) -> true);
    assertBreaks(Guarantee.READS, () -> read.checkEnd(at(2)));
    read.checkItem("k", "1", at(2));
    read.checkEnd(at(2));
    read.checkItem("k", "1", at(2));
    assertBreaks(Guarantee.READS, () -> read.checkEnd(at(2)));
    write(east, "2", 2);
    read.checkEnd(at(2));
  }

  private void stream(@Nullable String... values) {
    log(values).check(new Period(0, HOUR));
  }

  private ChangeLog log(@Nullable String... values) {
    return new ChangeLog(
        east,
        IntStream.range(0, values.length)
            .mapToObj(i -> new Change("k", i == 0 ? null : values[i - 1], values[i], false))
            .toList());
  }

  @Test
  void aTrailingTimeThatTheClocksSkippedStandsForTheirJump() {
    RegionClock jumped = new RegionClock(0);
    jumped.set(20 * SECOND, HOUR);

    assertThat(jumped.whenTrailing(HOUR + 16 * SECOND, 5 * SECOND, 50 * SECOND))
        .isEqualTo(new Period(19 * SECOND, 21 * SECOND));
    assertBreaks(Guarantee.EXACT, () -> jumped.whenTrailing(HOUR, 5 * SECOND, 50 * SECOND));
  }
}
