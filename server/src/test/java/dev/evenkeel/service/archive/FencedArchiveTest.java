package dev.evenkeel.service.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which clusters may change the archive after a recovery.
class FencedArchiveTest {
  private final ObjectStore objects = new MemoryObjectStore();
  private final List<String> stopped = new ArrayList<>();

  private FencedArchive of(String cluster) {
    return new FencedArchive(
        objects,
        () -> new ClusterIdentity(ClusterIdentity.Stage.MEMBER, cluster, 4),
        RealEnvironment.CLOCK,
        () -> stopped.add(cluster));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ab", "abr1p01", "abr2p02"})
  void replacedClusterChangesNothing(String cluster) throws IOException {
    FencedArchive old = of(cluster);
    old.put("backups/1/0", new byte[] {1});
    FencedArchive.fence(objects, ClusterId.parse("abr2pff"));
    assertThatThrownBy(() -> old.deleteAll("backups/")).hasMessageContaining("has replaced");
    assertThatThrownBy(() -> old.delete(List.of("backups/1/0")))
        .hasMessageContaining("has replaced");
    assertThatThrownBy(() -> old.put("backups/1/0", new byte[0]))
        .hasMessageContaining("has replaced");
    assertThat(objects.get("backups/1/0")).containsExactly(1);
    assertThat(stopped).containsOnly(cluster);
  }

  @ParameterizedTest
  @CsvSource({
    ",abr1p01,false",
    "ab,abr1p01,true",
    "abr1p02,abr1p01,true",
    "abr1p01,abr1p01,false",
    "abr2p02,abr1p01,false",
    "abr1p01,ab,false"
  })
  void fenceShowsWhichRecoveriesWereGivenUp(String fence, String cluster, boolean isGivenUp)
      throws IOException {
    if (fence != null) {
      FencedArchive.fence(objects, ClusterId.parse(fence));
    }
    assertThat(FencedArchive.givenUp(objects, "ab").test(ClusterId.parse(cluster)))
        .isEqualTo(isGivenUp);
  }

  @Test
  void recoveredClusterFencesOnlyItsPredecessors() {
    List.of("abr1p01", "ab", "cd", "abr1p01").forEach(cluster -> of(cluster).checkAtStart());
    assertThat(stopped).containsExactly("ab");
  }
}
