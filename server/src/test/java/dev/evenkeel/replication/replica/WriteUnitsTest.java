package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Table;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WriteUnitsTest {
  private final GlobalIndex global =
      Tables.rich(7, "tab", Table.Status.ACTIVE)
          .derivedState()
          .globalIndexes()
          .getFirst()
          .definition();
  private final WriteUnits units = new WriteUnits(List.of(global));

  /// Two units for the item and five for a local index.
  private final WriteOutcome.Effect effect =
      new WriteOutcome.Effect(0, 2_000, Map.of("local", 10L, global.name(), 100L), 0);

  @Test
  void localIndexesCountForThePartitionAndGlobalOnesDoNot() {
    assertThat(units.halves(new WriteOutcome.Batch(List.of(new WriteOutcome.Part.Done(effect)))))
        .isEqualTo(14);
  }

  @Test
  void inATransactionTheItemCountsTwice() {
    assertThat(units.halves(new WriteOutcome.Transacted(1, List.of(effect)))).isEqualTo(18);
  }
}
