package dev.evenkeel.simulation.vector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.vector.VectorMemory;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
@ExtendWith(Silence.class)
class VectorSearchTest {
  private static final VectorMemory.Limits AMPLE = VectorMemory.Limits.of(256L << 20);

  private static VectorTable filled(String function, int items) {
    VectorTable table = new VectorTable(function, "", AMPLE);
    table.put(0, items);
    warm(table);
    return table;
  }

  private static void warm(VectorTable table) {
    assertThat(table.recall()).isGreaterThan(0.95);
    table.calls.sleep(20 * Calls.SECOND);
  }

  private static void expect(VectorTable table, String source) {
    assertThat(table.sources(() -> assertThat(table.recall()).isGreaterThan(0.95)))
        .containsExactly(source);
  }

  /// Rounding to one byte cannot tell most of these vectors apart.
  @ParameterizedTest
  @ValueSource(strings = {"COSINE", "DOT_PRODUCT", "EUCLIDEAN"})
  void aSearchWithoutTheGraphIsExactForAnyVectors(String function) {
    VectorTable table = new VectorTable(function, "", AMPLE);
    table.vectors =
        () -> {
          float[] vector = table.gaussian();
          int kind = table.random.nextInt(8);
          for (int i = 0; i < vector.length; i++) {
            vector[i] =
                switch (kind) {
                  case 0 -> 0;
                  case 1 -> vector[i] * 1e-30f;
                  case 2 -> vector[i] * 1e9f;
                  case 3 -> Math.signum(vector[i]);
                  default -> (kind % 2 == 0 ? 5_000 : -70) + vector[i] / 100;
                };
          }
          return vector;
        };
    table.put(0, 1_800);

    assertThat(
            table.sources(() -> {
              for (int i = 0; i < 6; i++) {
                assertThat(table.recall()).isEqualTo(1);
                table.calls.sleep(Calls.SECOND);
              }
            }))
        .contains("codes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"COSINE", "DOT_PRODUCT", "EUCLIDEAN"})
  @Tag("slow")
  @Tag("long")
  void theGraphFollowsChanges(String function) {
    VectorTable table = filled(function, 4_500);
    expect(table, "graph");
    table.put(0, 1_000);
    table.delete(1_000, 1_200);
    expect(table, "graph");

    ZonedNode node = table.calls.anyProcess();
    assertThat(table.recall(node, "kind <> :v", n -> n % 100 != 1)).isGreaterThan(0.95);
    assertThat(
            table.sources(
                () -> assertThat(table.recall(node, "kind = :v", n -> n % 100 == 1)).isEqualTo(1)))
        .containsExactly("codes");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void noSearchReadsTheWholeStoreAfterARestartALostDiskOrASplit() {
    VectorTable table = filled("EUCLIDEAN", 5_000);
    List<ZonedNode> nodes = List.copyOf(table.region.nodes());
    Set<String> sources =
        table.sources(() -> {
          for (ZonedNode node : nodes) {
            node.stop();
            table.put(100 * node.number(), 100 * node.number() + 50);
            table.delete(1_000 * node.number(), 1_000 * node.number() + 50);
            node.resume(node.number() == 2);
            table.calls.await("the node is back", table.region::serves);
            table.calls.sleep(20 * Calls.SECOND);
            assertThat(table.recall(node, "", _ -> true)).isGreaterThan(0.95);
            table.calls.sleep(5 * Calls.SECOND);
          }
          table.calls.ok("SplitPartition", "{'TableName':'things','IndexName':'near','At':'8000'}");
          for (int i = 0; i < 5; i++) {
            assertThat(table.recall()).isGreaterThan(0.95);
            table.put(50 * i, 50 * i + 50);
          }
        });

    assertThat(sources).contains("graph").doesNotContain("store");
    table.calls.sleep(20 * Calls.SECOND);
    expect(table, "graph");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void deadNodesAreReclaimedWithinTheMemoryLimit() {
    VectorTable table = new VectorTable("EUCLIDEAN", "", new VectorMemory.Limits(3 << 20, 512));
    table.put(0, 1_000);
    warm(table);
    for (int round = 0; round < 6; round++) {
      table.put(0, 1_000);
      expect(table, "codes");
    }

    table.put(1_000, 6_000);
    expect(table, "store");
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void aRangeThatDidNotFitIsLoadedLater() {
    VectorTable table = new VectorTable("EUCLIDEAN", "", new VectorMemory.Limits(3 << 20, 512));
    table.put(0, 6_000);
    warm(table);
    expect(table, "store");

    table.delete(1_000, 6_000);
    for (int minute = 0; minute < 11; minute++) {
      table.calls.sleep(59 * Calls.SECOND);
    }
    warm(table);
    expect(table, "codes");
  }

  @Test
  void eachHashValueIsSearchedAlone() {
    VectorTable table =
        new VectorTable(
            "COSINE", "{'AttributeName':'shop','SearchSchemaElementType':'HASH'},", AMPLE);
    table.put(0, 1_500);
    ZonedNode node = table.calls.anyProcess();
    for (int round = 0; round < 3; round++) {
      assertThat(table.recall(node, "shop = :v", n -> n % 2 == 1)).isEqualTo(1);
      assertThat(table.recall(node, "kind > :v AND shop = :v", n -> n % 2 == 1 && n % 100 > 1))
          .isEqualTo(1);
      table.put(0, 300);
    }
  }
}
