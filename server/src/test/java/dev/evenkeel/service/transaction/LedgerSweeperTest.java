package dev.evenkeel.service.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LedgerSweeperTest {
  /// Too many to sweep within a minute at the slowest pace.
  private static final int MANY = 20_000;

  @RegisterExtension final TransactionFixture groups = new TransactionFixture();

  private final List<Transaction> unfinished = new ArrayList<>();
  private final LedgerSweeper sweeper =
      new LedgerSweeper(() -> groups.time, groups.ledger, unfinished::add);

  private void addDone(int count) {
    List<Transaction> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(groups.transaction("t" + i));
      groups.ledger.begin(TransactionFixture.singleGroup(all.getLast()));
      groups.requests().clear();
    }
    // Requests have a deadline in real time, which a slow machine misses if all are sent at once.
    all.stream()
        .gather(Gatherers.windowFixed(LedgerSweeper.ENTRIES_PER_PAGE))
        .forEach(page -> assertThat(groups.ledger.markDone(page)).isEqualTo(page));
    groups.requests().clear();
  }

  private void sweepFor(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      sweeper.runOnce();
      groups.advance(Duration.ofSeconds(1));
    }
  }

  private long entries() {
    return groups.ledger.entryCount(groups.ledger.partitioning().partition(0));
  }

  @Test
  void spreadsOnePassOverAMinute() {
    addDone(MANY);
    groups.advance(Ledger.RETENTION.plusSeconds(1));

    sweepFor(Duration.ofSeconds(20));
    assertThat(entries()).isBetween(MANY / 4L, MANY * 7 / 8L);

    sweepFor(Duration.ofSeconds(48));
    assertThat(entries()).isZero();
    assertThat(groups.requests())
        .filteredOn(Request.BatchWrite.class::isInstance)
        .allMatch(
            each -> ((Request.BatchWrite) each).writes().size() <= LedgerSweeper.ENTRIES_PER_PAGE);
  }

  @Test
  void keepsEntriesUntilTheyExpire() {
    groups.advance(Ledger.RETENTION);
    addDone(3);

    sweepFor(Ledger.RETENTION.minusMinutes(1));
    assertThat(entries()).isEqualTo(3);

    sweepFor(Duration.ofSeconds(70));
    assertThat(entries()).isZero();
  }

  @Test
  void reportsUnfinishedEntriesAndKeepsThem() {
    addDone(3);
    Transaction begun = groups.transaction("begun");
    groups.ledger.begin(TransactionFixture.begun(begun));
    groups.advance(Ledger.RETENTION.plusSeconds(1));

    sweepFor(Duration.ofSeconds(7));

    assertThat(unfinished).containsOnly(begun);
    assertThat(entries()).isEqualTo(1);
  }

  @Test
  void anIdleLedgerCostsOneReadPerPass() {
    sweepFor(LedgerSweeper.PASS_MIN.multipliedBy(10));

    assertThat(groups.requests())
        .allMatch(Request.ReadPage.class::isInstance)
        .hasSizeBetween(5, 20);
  }
}
