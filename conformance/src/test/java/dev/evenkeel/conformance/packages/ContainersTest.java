package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import dev.evenkeel.conformance.packages.Container.Place;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the tarball and the container image, each in an otherwise empty root file system.
@Tag("packages")
class ContainersTest {
  /// Makes startup fail unless the AOT cache can be used.
  private static final Map<String, String> STRICT =
      Map.of("EVENKEEL_JAVA_OPTIONS", "-XX:AOTMode=on", "EVENKEEL_PORT", "0");

  @TempDir private Path folder;
  private Image image;
  private Path data;

  @BeforeEach
  void unpackTheImage() throws Exception {
    Dist.requireNamespaces(tool());
    image = Image.unpack(Dist.packageEndingWith("-image.tar"), folder.resolve("image"), tool());
    data = Files.createDirectory(folder.resolve("data"));
  }

  private Tool tool() {
    return Tool.in(folder);
  }

  @Test
  void theTarballNeedsNothingButACLibraryAndAShell() throws Exception {
    Path root = image.root(folder.resolve("root"), 1, tool());
    Path home = Files.createDirectory(root.resolve("a place"));
    Image.untar(Dist.packageEndingWith("-linux-x64.tar.gz"), home, tool());
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
    String command;
    try (var unpacked = Files.list(home)) {
      command = "/a place/" + unpacked.toList().getFirst().getFileName() + "/evenkeel";
    }
    Place place = new Place(root, data, "/data", "1000:1000");
    List<String> start = List.of(command, "start", "--data-dir", "/data");
    putStopAndGet(place.command(STRICT, start), place.command(STRICT, start));
  }

  @Test
  void theImageStartsAsItsConfigurationSays() throws Exception {
    Place place = placeOfImage();
    Map<String, String> variables = image.variables();
    variables.putAll(STRICT);
    variables.put("EVENKEEL_BIND", "127.0.0.1");
    putStopAndGet(place.command(variables, start()), place.command(variables, start()));
  }

  @Test
  void theImageSaysWhetherItsServerIsHealthy() throws Exception {
    Place place = placeOfImage();
    Map<String, String> variables = image.variables();
    variables.put("EVENKEEL_BIND", "127.0.0.1");
    List<String> check = image.texts("Test").stream().skip(1).toList();
    try (Container server =
        Container.start(place.command(with(variables, "EVENKEEL_PORT", "0"), start()))) {
      String port = Integer.toString(server.endpoint().getPort());
      variables.put("EVENKEEL_PORT", port);
      assertThat(place.command(variables, check).start().waitFor()).isZero();
    }
    assertThat(place.command(variables, check).start().waitFor()).isEqualTo(1);
  }

  @Test
  void theImageAsksForAnAccessKeyBeforeOthersCanReachIt() throws Exception {
    Process refused = placeOfImage().command(image.variables(), start()).start();
    String errors = new String(refused.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(refused.waitFor()).isEqualTo(1);
    assertThat(errors).startsWith("evenkeel: ").contains("keys add").containsOnlyOnce("\n");
  }

  private static Map<String, String> with(Map<String, String> all, String name, String value) {
    Map<String, String> more = new TreeMap<>(all);
    more.put(name, value);
    return more;
  }

  private List<String> start() {
    List<String> command = new ArrayList<>(image.texts("Entrypoint"));
    command.addAll(image.texts("Cmd"));
    return command;
  }

  /// Sets up the volume as a container engine would, with the owner and permissions of the image's
  /// directory.
  private Place placeOfImage() throws IOException, InterruptedException {
    Path root = image.root(folder.resolve("root"), image.layers().size(), tool());
    Files.setPosixFilePermissions(data, Files.getPosixFilePermissions(root.resolve("data")));
    return new Place(root, data, "/data", image.texts("User").getFirst());
  }

  private static void putStopAndGet(ProcessBuilder first, ProcessBuilder second) throws Exception {
    try (Container server = Container.start(first);
        Places places = new Places(server.endpoint())) {
      places.createAndPut();
      places.assertThere();
    }
    try (Container server = Container.start(second);
        Places places = new Places(server.endpoint())) {
      places.assertThere();
    }
  }
}
