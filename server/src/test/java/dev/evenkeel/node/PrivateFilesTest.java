package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.file.FileModes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that the machine's other users cannot read a node's files.
class PrivateFilesTest {
  @TempDir private Path directory;

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private static Path open(Path path) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Test
  void newAndExistingDirectoriesBecomePrivate() throws Exception {
    Path data = open(Files.createDirectory(directory.resolve("data")));
    Path archive = open(Files.createDirectory(directory.resolve("archive")));
    Path foreign = open(Files.createDirectory(archive.resolve("photos")));
    Path regions = archive.resolve("regions");
    try (KeyedNode node = new KeyedNode(data, "zones=1", "archive=file:" + archive)) {
      node.root().createTable("orders", "").ok();
      node.restart();
      Await.until("the archive", () -> Files.exists(regions));
      assertThat(List.of(mode(data), mode(regions))).allMatch(mode -> mode.endsWith("---"));

      List<Path> old = List.of(data, data.resolve("cluster"), regions);
      for (Path path : old) {
        open(path);
      }
      node.restart();

      assertThat(old).allSatisfy(path -> assertThat(mode(path)).isEqualTo("rwx------"));
      assertThat(Stream.of(archive, foreign))
          .allSatisfy(path -> assertThat(mode(path)).isEqualTo("rwxr-xr-x"));
      Path bundle = directory.resolve("bundle.zip");
      node.run(node.root(), "support-bundle", "--output=" + bundle);
      assertThat(mode(bundle)).isEqualTo("rw-------");
    }
  }

  @ParameterizedTest
  @CsvSource({"755, 700", "750, 700", "2775, 2770", "1777, 1777"})
  void onlyAGroupThatMayWriteKeepsItsAccess(String before, String after) throws IOException {
    Files.setAttribute(directory, "unix:mode", Integer.parseInt(before, 8));
    FileModes.makePrivate(directory);
    assertThat(Integer.toOctalString((int) Files.getAttribute(directory, "unix:mode")))
        .matches("40?" + after);
  }
}
