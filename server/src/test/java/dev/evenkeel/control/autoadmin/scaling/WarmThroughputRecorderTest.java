package dev.evenkeel.control.autoadmin.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Usage;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity.Warm;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class WarmThroughputRecorderTest {
  private static final long NUMBER = 7;

  private final Table table = Tables.rich(NUMBER, "grown", Table.Status.ACTIVE);

  private static Warm warm(Table table) {
    return table.settings().capacity().warm();
  }

  @Test
  void growthBecomesWarmThroughput() {
    Table grown =
        WarmThroughputRecorder.warmed(table, Map.of(Usage.meter(NUMBER, true), 2 * 9_000L));

    assertThat(warm(grown)).isEqualTo(new Warm(warm(table).readUnits(), 9_000));
  }

  @Test
  void warmThroughputNeverFalls() {
    Table grown = WarmThroughputRecorder.warmed(table, Map.of(Usage.meter(NUMBER, true), 2L));

    assertThat(grown).isEqualTo(table);
  }

  @Test
  void ignoresGrowthOfOtherTables() {
    assertThat(
            WarmThroughputRecorder.warmed(table, Map.of(Usage.meter(NUMBER + 1, true), 1L << 40)))
        .isEqualTo(table);
  }
}
