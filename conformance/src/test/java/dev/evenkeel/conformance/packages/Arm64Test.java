package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the arm64 packages under qemu-user, in the root file system of an arm64 image.
@Tag("packages")
class Arm64Test {
  @TempDir private Path directory;
  private Tool tool;

  @BeforeEach
  void requireEmulator() throws Exception {
    tool = Tool.in(directory);
    Dist.requireNamespaces(tool);
    tool.require("it needs qemu-user-static and Linux 6.7", Dist.TIMEOUT, emulated("/", "true"));
  }

  private static List<String> emulated(String root, String script) {
    return List.of(Dist.script("arm64"), root, script);
  }

  private Path root(String suffix) throws Exception {
    Image image = Image.unpack(Dist.packageEndingWith(suffix), directory.resolve("image"), tool);
    assertThat(image.strings("architecture")).containsExactly("arm64");
    return image.root(directory.resolve("root"), image.layers().size(), tool);
  }

  @Test
  void imageStoresAnItemOnDisk() throws Exception {
    String script = "exec /opt/evenkeel/evenkeel start --port 0 --data-dir /data";
    List<String> command = emulated(root("-image-arm64.tar").toString(), script);
    try (Container server = Container.start(new ProcessBuilder(command));
        Places places = new Places(server.endpoint())) {
      places.createAndPut();
      places.assertItemExists();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-linux-arm64.tar.gz, tar -xf $0 -C $1, evenkeel-*/evenkeel",
    "-linux-arm64-VERSION.tgz, tar -xf $0 -C $1, package/evenkeel",
    "_aarch64.whl, unzip -q $0 -d $1, evenkeel/bundle/evenkeel",
  })
  void packageRuns(String suffix, String unpack, String launcher) throws Exception {
    Path root = root("-image-test-arm64.tar");
    Path archive = Dist.packageEndingWith(suffix.replace("VERSION", Dist.version()));
    Path home = Files.createDirectory(root.resolve("installed"));
    tool.run(Dist.TIMEOUT, List.of("sh", "-c", unpack, archive.toString(), home.toString()))
        .orFail();
    String script = "curl --version && /installed/" + launcher + " --version";
    assertThat(tool.run(Dist.TIMEOUT, emulated(root.toString(), script)).orFail().output())
        .contains("evenkeel " + Dist.version());
  }
}
