package dev.evenkeel.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Roster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RosterFileTest {
  @TempDir private Path directory;

  /// A power failure can leave any bytes in a file that was not synced.
  @ParameterizedTest
  @ValueSource(strings = {"", "00000000", "b7190c88f3c492d3"})
  void aDamagedFileIsIgnoredAndReplaced(String hex) throws IOException {
    Files.write(directory.resolve("nodes"), HexFormat.of().parseHex(hex));
    RosterFile file = new RosterFile(directory);
    assertThat(file.read()).isEqualTo(Roster.NONE);

    Roster roster = Roster.NONE.with(1, new Roster.Location("a", "db-1", 9_000));
    file.write(roster);
    assertThat(file.read()).isEqualTo(roster);
  }
}
