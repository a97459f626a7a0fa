package dev.evenkeel.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LimitWarningsTest {
  private final Catalogue catalogue = Catalogue.open(new InMemorySystemTable());
  private final LimitWarnings warnings = new LimitWarnings(catalogue, () -> 5, List::of);

  @Test
  void tableQuotaIsReportedFromEightyPercent() {
    for (int id = 2; id < 5; id++) {
      catalogue.create(Tables.rich(10L * id, "table-" + id, Table.Status.ACTIVE));
    }
    assertThat(warnings.problems()).isEmpty();

    catalogue.create(Tables.rich(100, "fourth", Table.Status.ACTIVE));

    assertThat(warnings.problems()).singleElement().asString().contains("4 of at most 5 tables");
  }

  @Test
  void splitLimitIsReportedFromEightyPercent() {
    Table table = Tables.rich(2, "often-split", Table.Status.ACTIVE);
    catalogue.create(table.withPartitioning(2, _ -> split(Partitioning.SPLITS_MAX * 4 / 5 - 1)));
    assertThat(warnings.problems()).isEmpty();

    catalogue.change(
        table.name(), now -> now.withPartitioning(2, _ -> split(Partitioning.SPLITS_MAX * 4 / 5)));

    assertThat(warnings.problems())
        .singleElement()
        .asString()
        .contains("80000 of at most 100000 splits");
  }

  /// Repeatedly splits the last partition.
  private static Partitioning split(int count) {
    return new Partitioning(
        2,
        1,
        IntStream.range(0, count)
            .mapToObj(i ->
                new Split(
                    i == 0 ? 2 : 99 + 2L * i,
                    new Bytes(ByteBuffer.allocate(Integer.BYTES).putInt(i + 1).array()),
                    100 + 2L * i,
                    0,
                    Split.State.SETTLED))
            .toList());
  }
}
