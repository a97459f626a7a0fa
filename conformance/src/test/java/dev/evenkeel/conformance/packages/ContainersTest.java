package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import dev.evenkeel.conformance.packages.Container.Sandbox;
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

  @TempDir private Path directory;
  private Image image;
  private Path data;

  @BeforeEach
  void unpackTheImage() throws Exception {
    Dist.requireNamespaces(tool());
    image = Image.unpack(Dist.packageEndingWith("-image.tar"), directory.resolve("image"), tool());
    data = Files.createDirectory(directory.resolve("data"));
  }

  private Tool tool() {
    return Tool.in(directory);
  }

  @Test
  void tarballNeedsOnlyCLibraryAndShell() throws Exception {
    Path root = image.root(directory.resolve("root"), 1, tool());
    Path home = Files.createDirectory(root.resolve("a place"));
    Image.untar(Dist.packageEndingWith("-linux-x64.tar.gz"), home, tool());
    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));
    String command;
    try (var unpacked = Files.list(home)) {
      Path installation = unpacked.toList().getFirst();
      Dist.assertHasNoticesAndMonitoring(installation);
      command = "/a place/" + installation.getFileName() + "/evenkeel";
    }
    Sandbox sandbox = new Sandbox(root, data, "/data", "1000:1000");
    List<String> start = List.of(command, "start", "--data-dir", "/data");
    putStopAndGet(sandbox.command(STRICT, start), sandbox.command(STRICT, start));
  }

  @Test
  void imageHasNoticesAndMonitoring() throws Exception {
    Path root = image.root(directory.resolve("root"), image.layers().size(), tool());
    Dist.assertHasNoticesAndMonitoring(root.resolve("opt/evenkeel"));
  }

  @Test
  void imageHasTheProgramsForARecovery() throws Exception {
    Files.writeString(data.resolve("report"), "content");
    List<String> script =
        List.of("/bin/sh", "-ec", "cd /data; sleep 0; cat report >copy; rm -f report");
    assertThat(imageSandbox().command(image.variables(), script).start().waitFor()).isZero();
    assertThat(data.resolve("copy")).hasContent("content");
    assertThat(data.resolve("report")).doesNotExist();
  }

  @Test
  void imageStartsWithConfiguredCommand() throws Exception {
    Sandbox sandbox = imageSandbox();
    Map<String, String> variables = image.variables();
    variables.putAll(STRICT);
    variables.put("EVENKEEL_BIND", "127.0.0.1");
    putStopAndGet(sandbox.command(variables, start()), sandbox.command(variables, start()));
  }

  @Test
  void imageHealthCheckReflectsServerState() throws Exception {
    Sandbox sandbox = imageSandbox();
    Map<String, String> variables = image.variables();
    variables.put("EVENKEEL_BIND", "127.0.0.1");
    List<String> check = image.strings("Test").stream().skip(1).toList();
    try (Container server =
        Container.start(sandbox.command(with(variables, "EVENKEEL_PORT", "0"), start()))) {
      String port = Integer.toString(server.endpoint().getPort());
      variables.put("EVENKEEL_PORT", port);
      assertThat(sandbox.command(variables, check).start().waitFor()).isZero();
    }
    assertThat(sandbox.command(variables, check).start().waitFor()).isEqualTo(1);
  }

  @Test
  void imageRequiresAccessKeyBeforeListeningPublicly() throws Exception {
    Process rejected = imageSandbox().command(image.variables(), start()).start();
    String errors = new String(rejected.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(rejected.waitFor()).isEqualTo(1);
    assertThat(errors).startsWith("evenkeel: ").contains("keys add").containsOnlyOnce("\n");
  }

  private static Map<String, String> with(Map<String, String> all, String name, String value) {
    Map<String, String> more = new TreeMap<>(all);
    more.put(name, value);
    return more;
  }

  private List<String> start() {
    List<String> command = new ArrayList<>(image.strings("Entrypoint"));
    command.addAll(image.strings("Cmd"));
    return command;
  }

  /// Sets up the volume as a container engine would, with the owner and permissions of the image's
  /// directory.
  private Sandbox imageSandbox() throws IOException, InterruptedException {
    Path root = image.root(directory.resolve("root"), image.layers().size(), tool());
    Files.setPosixFilePermissions(data, Files.getPosixFilePermissions(root.resolve("data")));
    return new Sandbox(root, data, "/data", image.strings("User").getFirst());
  }

  private static void putStopAndGet(ProcessBuilder first, ProcessBuilder second) throws Exception {
    try (Container server = Container.start(first);
        Places places = new Places(server.endpoint())) {
      places.createAndPut();
      places.assertItemExists();
    }
    try (Container server = Container.start(second);
        Places places = new Places(server.endpoint())) {
      places.assertItemExists();
    }
  }
}
