package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ScrubStore.TableRun;
import dev.evenkeel.cluster.catalogue.ScrubStore.Verified;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the record of what scrub has verified.
class ScrubStoreTest {
  private static final long ALL = 0;
  private static final Verified NOTHING = new Verified(0, 0, 0, List.of());

  private static ScrubRun run(long table, long startedMillis) {
    return ScrubRun.NONE.successor(
        new ScrubRun.Scope(table, 0, ScrubRun.Scope.all(true).task()), startedMillis);
  }

  @Test
  void eachTableKeepsItsLatestRunAndVerifiesNothingElse() {
    assertThat(NOTHING.after(run(7, 10)).after(run(8, 20)).after(run(7, 30)))
        .isEqualTo(new Verified(0, 0, 0, List.of(new TableRun(8, 20), new TableRun(7, 30))));
  }

  @Test
  void aCompleteRunReplacesOnlyTheRunsBeforeItsStart() {
    assertThat(NOTHING.after(run(7, 10)).after(run(8, 30)).after(run(ALL, 20)))
        .isEqualTo(new Verified(20, 20, 0, List.of(new TableRun(8, 30))));
  }

  @Test
  void theOldestRunsAreDropped() {
    Verified verified = NOTHING;
    for (int table = 1; table <= 600; table++) {
      verified = verified.after(run(table, table));
    }
    assertThat(verified.tables()).hasSize(500).startsWith(new TableRun(101, 101));
  }
}
