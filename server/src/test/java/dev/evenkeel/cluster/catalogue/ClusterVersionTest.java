package dev.evenkeel.cluster.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.catalogue.ClusterVersion.State;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import org.junit.jupiter.api.Test;

class ClusterVersionTest {
  private final InMemorySystemTable items = new InMemorySystemTable();
  private final ClusterVersion version = new ClusterVersion(items);

  @Test
  void aFeatureIsRejectedUntilFinalizationHasCompleted() {
    version.raise(new State(2, 3));
    assertThatThrownBy(() -> version.require(Feature.CLUSTER_IDENTITY))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("evenkeel upgrade finalize");
  }

  @Test
  void aLaggingProcessAcceptsAFeatureRightAfterFinalization() {
    new ClusterVersion(items).raise(new State(3, 3));
    assertThat(version.allows(Feature.CLUSTER_IDENTITY)).isFalse();
    version.require(Feature.CLUSTER_IDENTITY);
    assertThat(version.allows(Feature.CLUSTER_IDENTITY)).isTrue();
  }

  @Test
  void neverFalls() {
    new ClusterVersion(items).raise(new State(3, 3));
    assertThat(version.raise(new State(2, 3))).isEqualTo(new State(3, 3));
  }

  @Test
  void skippingAVersionKeepsTheIdsOfEarlierStreamRecords() {
    State raised = version.raise(version.raise(new State(2, 4)).completed(1_000));
    assertThat(raised).isEqualTo(new State(4, 4, 601_000, 601_000, 0));
  }

  @Test
  void aLaterFinalizationDoesNotChangeEventIds() {
    version.raise(new State(2, 3).completed(1_000));
    State raised = version.raise(version.raise(new State(3, 4)).completed(9_000_000));
    assertThat(raised).isEqualTo(new State(4, 4, 601_000, 9_600_000, 0));
  }

  @Test
  void everyFeatureBelongsToASupportedVersion() {
    assertThat(Feature.values()).allMatch(feature -> feature.isIn(Feature.NEWEST));
  }
}
