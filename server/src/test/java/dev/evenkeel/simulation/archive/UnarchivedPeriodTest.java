package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests a cluster that archives only the tables with point-in-time recovery.
@ExtendWith(Silence.class)
@Tag("extended")
class UnarchivedPeriodTest {
  @Test
  void ledgerIsNotMissedWhileNoTableIsArchived() {
    assertNoGapAfterUnarchivedPeriod(1);
  }

  static void assertNoGapAfterUnarchivedPeriod(long seed) {
    ArchivedRegion region =
        new ArchivedRegion(
            seed, each -> each.archiveOptions(ZonedRegion.ARCHIVED.recoverableTablesOnly()));
    Calls calls = region.calls;
    calls.create("plain", "");
    calls.delete("tab");
    calls.sleep(25 * SECOND);
    // The new replicas do not have the ledger's earlier entries.
    for (ZonedNode node : List.copyOf(calls.region.nodes()).subList(0, 3)) {
      node.loseDisk();
      calls.await(calls.region::serves);
      calls.sleep(10 * SECOND);
    }

    calls.recovery("plain", true);
    calls.sleep(10 * SECOND);
    calls.delete("plain");
    calls.sleep(5 * SECOND);

    assertThat(region.verify()).contains("\"findings\":[]");
  }
}
