package dev.evenkeel.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.text.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// npm finds the manifest of a Git dependency only at the root of its repository, so the package
/// has a second one there.
class NpmManifestsTest {
  private static Map<Object, Object> manifest(String file) throws IOException {
    String text = Files.readString(Path.of("..", file)).replace("clients/npm/", "");
    Map<Object, Object> members = new HashMap<>((Map<?, ?>) JsonTree.read(text));
    List.of("type", "files", "scripts", "devDependencies").forEach(members::remove);
    return members;
  }

  @Test
  void anInstallationFromGitGivesThePublishedPackage() throws IOException {
    Map<Object, Object> root = manifest("package.json");

    assertThat(root).isEqualTo(manifest("clients/npm/package.json"));
    assertThat(Files.readString(Path.of("../pom.xml")))
        .containsPattern(
            "<artifactId>evenkeel</artifactId>\\s*<version>" + root.get("version") + "<");
  }
}
