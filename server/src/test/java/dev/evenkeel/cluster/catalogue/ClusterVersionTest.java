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
    version.raise(new State(Feature.OLDEST, Feature.NEWEST));
    assertThatThrownBy(() -> version.require(Feature.WHOLE_BACKUPS))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("evenkeel upgrade finalize");
  }

  @Test
  void aLaggingProcessAcceptsAFeatureRightAfterFinalization() {
    new ClusterVersion(items).raise(State.at(Feature.NEWEST));
    assertThat(version.allows(Feature.WHOLE_BACKUPS)).isFalse();
    version.require(Feature.WHOLE_BACKUPS);
    assertThat(version.allows(Feature.WHOLE_BACKUPS)).isTrue();
  }

  @Test
  void neverFalls() {
    new ClusterVersion(items).raise(State.at(Feature.NEWEST));
    assertThat(version.raise(new State(Feature.OLDEST, Feature.NEWEST)))
        .isEqualTo(State.at(Feature.NEWEST));
  }
}
