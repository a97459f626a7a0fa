package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.node.wiring.ArchiveWiring;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The setting `short-retention` reaches only a cluster that was named for it.
class ShortRetentionTest {
  private static final String SHORT = "short-retention=true";
  private static final String DISPOSABLE = "region=disposable-1";

  @ParameterizedTest
  @ValueSource(strings = {"zones=1", "region=test-1", "regions=disposable-1,west"})
  void anyOtherRegionNameIsRejected(String setting, @TempDir Path data) {
    assertThatThrownBy(() -> SettingsFixture.of(data, SHORT, setting))
        .hasMessageContaining("--short-retention deletes data early");
  }

  @Test
  void anExistingDirectoryCannotBeRenamedForIt(@TempDir Path data) throws Exception {
    new KeyedNode(data, "zones=1").close();
    assertThatThrownBy(() -> new KeyedNode(data, "zones=1", SHORT, DISPOSABLE).close())
        .hasMessageContaining("belongs to region local");
  }

  @Test
  void aFinalBackupOfAnotherRegionKeepsItsLifetime() {
    Table table =
        Tables.rich(2, "tab", Table.Status.ACTIVE)
            .withSettings(each -> each.withRecovery(new TableSettings.Recovery(1, 0)));
    Backup own = Backup.started("id", "final", table, 0, Backup.Type.SYSTEM);
    assertThat(Duration.ofMillis(own.expiresMillis(RetentionLimits.SHORT))).hasMinutes(6);
    assertThat(Duration.ofMillis(own.inherited().expiresMillis(RetentionLimits.SHORT))).hasDays(35);
  }

  @Test
  void theNameAloneChangesNothing(@TempDir Path data) {
    Settings named = SettingsFixture.of(data, DISPOSABLE);
    assertThat(ArchiveWiring.storage(named).retention()).isEqualTo(RetentionLimits.DEFAULT);
    assertThat(ArchiveWiring.log(named)).isEqualTo(LogOptions.DEFAULT.withSegmentsDividedBy(4));
    assertThat(ArchiveWiring.storage(SettingsFixture.of(data, DISPOSABLE, SHORT)).retention())
        .isEqualTo(RetentionLimits.SHORT);
  }
}
