package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs every fault of `evenkeel gameday`, including the loss of a region and of a quorum.
@Tag("chaos")
@Tag("deep")
class LongGameDayTest {
  @TempDir private Path directory;

  @Test
  void everyFaultTakesEffectAndLosesNothing() throws Exception {
    assertThat(GameDays.run(directory, 0, "--hold", "12s"))
        .contains("all 7 faults", "the cluster reported that the archive has a problem")
        .containsPattern("; [1-9][0-9,]* of [0-9,]+ extra writes were throttled");
    List<String> rows =
        List.of(Files.readString(directory.resolve("report.html")).split("<tr>", -1));
    for (String fault :
        List.of("Power off", "Lose zone", "Freeze", "Cut the link", "Fill the disk")) {
      assertThat(rows)
          .filteredOn(row -> row.contains("fault-name'>" + fault))
          .singleElement()
          .asString()
          .contains("<details>");
    }
  }

  @Test
  void losingARegionLosesOnlyItsUnsentWrites() throws Exception {
    assertThat(GameDays.run(directory, 0, "lose-region", "--hold", "3s", "--rate", "60"))
        .contains("The game day passed");
  }

  @Test
  void recoveringTheLastNodeTwiceLosesNothing() throws Exception {
    assertThat(GameDays.run(directory, 0, "lose-quorum:2", "--hold", "3s", "--rate", "60"))
        .contains("formed a new cluster", "The game day passed");
  }
}
