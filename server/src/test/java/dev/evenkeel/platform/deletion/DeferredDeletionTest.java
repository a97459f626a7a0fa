package dev.evenkeel.platform.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.environment.SteppedClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeferredDeletionTest {
  private static final Duration INTERVAL = Duration.ofMinutes(30);
  private static final int SWEEPS_PER_DAY = 48;

  private final MarkStore store = new MemoryMarks();
  private final List<Long> deleted = new ArrayList<>();
  private final SteppedClock clock = new SteppedClock();
  private DeferredDeletion deletion = start();

  private DeferredDeletion start() {
    DeferredDeletion started = new DeferredDeletion(store, clock, DeferredDeletion.WAIT, INTERVAL);
    started.begin();
    return started;
  }

  private List<Candidate> candidate(long boundary) {
    return List.of(new Candidate("a", "data", boundary, deleted::add));
  }

  private void sweep(int times, List<Candidate> candidates) throws IOException {
    for (int i = 0; i < times; i++) {
      clock.advance(INTERVAL);
      deletion.sweep(_ -> true, candidates, _ -> true);
    }
  }

  @Test
  void deletesADayAfterItHasMarked() throws IOException {
    sweep(1, candidate(7));
    clock.jump(Duration.ofDays(40));
    sweep(SWEEPS_PER_DAY - 1, candidate(7));
    assertThat(deleted).isEmpty();
    sweep(1, candidate(7));
    assertThat(deleted).containsExactly(7L);
    assertThat(store.all()).isEmpty();
  }

  @Test
  void theWaitContinuesAfterARestartWithoutTheDowntime() throws IOException {
    sweep(SWEEPS_PER_DAY / 2, candidate(7));
    clock.advance(Duration.ofDays(40));
    deletion = start();
    sweep(SWEEPS_PER_DAY / 2, candidate(7));
    assertThat(deleted).isEmpty();
    sweep(1, candidate(7));
    assertThat(deleted).containsExactly(7L);
  }

  @Test
  void aSuspendedMachineIsNotRunning() throws IOException {
    sweep(1, candidate(7));
    clock.advance(Duration.ofDays(40));
    sweep(SWEEPS_PER_DAY - 2, candidate(7));
    assertThat(deleted).isEmpty();
  }

  @Test
  void twoProcessesDoNotCountTheSameTime() throws IOException {
    DeferredDeletion other = start();
    for (int i = 0; i < SWEEPS_PER_DAY; i++) {
      sweep(1, candidate(7));
      other.sweep(_ -> true, candidate(7), _ -> true);
    }
    assertThat(deleted).isEmpty();
  }

  @Test
  void aReasonThatEndsOnceStartsTheWaitAgain() throws IOException {
    sweep(SWEEPS_PER_DAY, candidate(7));
    sweep(1, List.of());
    assertThat(store.all()).isEmpty();
    sweep(SWEEPS_PER_DAY, candidate(7));
    assertThat(deleted).isEmpty();
  }

  @Test
  void eachPartOfGrowingDataWaitsForADayAndLittleLonger() throws IOException {
    for (int sweep = 0; sweep < 5 * SWEEPS_PER_DAY; sweep++) {
      sweep(1, candidate(sweep));
      long reached = deleted.isEmpty() ? 0 : deleted.getLast();
      assertThat(reached)
          .isBetween(sweep - SWEEPS_PER_DAY - 7L, Math.max(0L, sweep - SWEEPS_PER_DAY));
      assertThat(store.all().getFirst().steps()).hasSizeLessThanOrEqualTo(10);
    }
  }

  @Test
  void aBoundaryThatWasTooHighIsNotDeleted() throws IOException {
    sweep(1, candidate(1_000));
    sweep(SWEEPS_PER_DAY, candidate(7));
    assertThat(deleted).containsExactly(7L);
  }

  @Test
  void keptDataStaysEvenIfItsReasonEndsAndReturns() throws IOException {
    sweep(1, candidate(7));
    assertThat(DeferredDeletion.keep(store, store.all().getFirst())).isTrue();
    sweep(1, List.of());
    DeferredDeletion.hasten(store, store.all());
    sweep(2 * SWEEPS_PER_DAY, candidate(7));
    assertThat(deleted).isEmpty();
  }

  @Test
  void dataCannotBeKeptOnceItsDeletionHasBegun() throws IOException {
    List<Boolean> kept = new ArrayList<>();
    Candidate.Action keep = _ -> kept.add(DeferredDeletion.keep(store, store.all().getFirst()));
    sweep(SWEEPS_PER_DAY + 1, List.of(new Candidate("a", "data", 7, keep)));
    assertThat(kept).containsExactly(false);
  }

  @Test
  void hasteningCoversOnlyWhatWasShown() throws IOException {
    sweep(1, candidate(7));
    DeferredDeletion.hasten(store, store.all());
    sweep(2, candidate(9));
    assertThat(deleted).containsExactly(7L);
  }

  @Test
  void aFailedDeletionIsRetriedAndHoldsUpNoOther() throws IOException {
    Candidate.Action failing =
        _ -> {
          throw new IOException("unreachable");
        };
    List<Candidate> both =
        List.of(
            new Candidate("a", "data", 7, failing), new Candidate("b", "data", 8, deleted::add));
    sweep(SWEEPS_PER_DAY, both);
    assertThatThrownBy(() -> sweep(1, both)).hasMessage("unreachable");
    sweep(1, candidate(7));
    assertThat(deleted).containsExactly(8L, 7L);
  }
}
