package dev.evenkeel.service.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Table;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Verifies that the throttling error names the lagging indexes.
class BackPressureTest {
  private static final long GROUP = 7;

  private final Catalogue catalogue = Catalogue.open(new InMemorySystemTable());
  private final BackPressure backPressure = new BackPressure(catalogue);
  private final Table table = Tables.rich(GROUP, "tab", Table.Status.ACTIVE);
  private final GlobalIndex first = table.derivedState().globalIndexes().getFirst().definition();
  private final List<GlobalIndex> indexes =
      List.of(
          first,
          new GlobalIndex(
              "second", 78, first.keys(), first.projection(), first.nonKeyAttributes()));

  private static Map<String, String> reason(GlobalIndex index) {
    return Map.of(
        "reason",
        "IndexWriteProvisionedThroughputExceeded",
        "resource",
        "arn:aws:dynamodb:local:000000000000:table/tab/index/" + index.name());
  }

  @Test
  void namesLaggingIndexesInOrder() {
    catalogue.create(Tables.rich(GROUP + 1, "other", Table.Status.ACTIVE));
    catalogue.create(table);
    ApiException rejection = backPressure.rejection(GROUP, indexes);
    assertThat(rejection.kind()).isEqualTo(ApiException.Kind.PROVISIONED_THROUGHPUT_EXCEEDED);
    assertThat(rejection.members())
        .isEqualTo(
            Map.of("ThrottlingReasons", indexes.stream().map(BackPressureTest::reason).toList()));
    assertThat(backPressure.rejection(GROUP, indexes.subList(0, 1)).members())
        .isEqualTo(Map.of("ThrottlingReasons", List.of(reason(indexes.getFirst()))));
  }

  @Test
  void omitsReasonsForUnknownTable() {
    ApiException rejection = backPressure.rejection(GROUP, indexes);
    assertThat(rejection.kind()).isEqualTo(ApiException.Kind.PROVISIONED_THROUGHPUT_EXCEEDED);
    assertThat(rejection.members()).isEmpty();
  }
}
