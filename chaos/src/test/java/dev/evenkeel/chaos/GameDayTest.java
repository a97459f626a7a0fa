package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `evenkeel gameday` on its own local cluster. `-Dchaos.long=true` runs 30 power-offs.
@Tag("chaos")
class GameDayTest {

  @TempDir private Path directory;

  @Test
  void aShortGameDayPassesAndLeavesOnlyItsReport() throws Exception {
    assertThat(GameDays.run(directory, 0, GameDays.POWER_OFFS, "freeze", "--hold", "2s"))
        .containsPattern("unsynced: [1-9]")
        .contains("power off nodes", "The game day passed");
    assertThat(directory.resolve("report.html"))
        .content()
        .contains("<svg", "Freeze node")
        .doesNotContain("<script", "http");
    assertThat(directory).isDirectoryNotContaining("glob:**/evenkeel-gameday-*");
  }
}
