package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import dev.evenkeel.conformance.packages.Container.Sandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Starts the test image with the commands that Compose files and Testcontainers use for DynamoDB
/// Local.
@Tag("packages")
class TestImageTest {
  private static final String HOME = "/home/dynamodblocal";

  @TempDir private Path directory;
  private Image image;
  private Sandbox sandbox;
  private Map<String, String> variables;

  @BeforeEach
  void unpackTheImage() throws Exception {
    Tool tool = Tool.in(directory);
    Dist.requireNamespaces(tool);
    image = Image.unpack(Dist.packageEndingWith("-image-test.tar"), directory.resolve("i"), tool);
    Path root = image.root(directory.resolve("root"), image.layers().size(), tool);
    Path home = Files.move(root.resolve("." + HOME), directory.resolve("home"));
    Files.createDirectory(root.resolve("." + HOME));
    sandbox = new Sandbox(root, home, HOME, image.strings("User").getFirst());
    variables = image.variables();
    // The container shares the host's network.
    variables.put("EVENKEEL_BIND", "127.0.0.1");
    variables.put("EVENKEEL_PORT", "0");
  }

  /// Runs the entry point in the image's working directory.
  private Container start(List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "cd \"$0\" && exec \"$@\""));
    command.addAll(image.strings("WorkingDir"));
    command.addAll(image.strings("Entrypoint"));
    command.addAll(arguments);
    return Container.start(sandbox.command(variables, command));
  }

  @Test
  void defaultCommandPassesHealthCheckOfDynamoDbLocal() throws Exception {
    try (Container server = start(image.strings("Cmd"));
        Places places = new Places(server.endpoint())) {
      places.createAndPut();
      String check = "[ \"$(curl -s -o /dev/null -I -w '%{http_code}' $0)\" == 400 ]";
      assertThat(
              CompletableFuture.supplyAsync(() ->
                      server
                          .output()
                          .anyMatch(line ->
                              line.contains(
                                  "Initializing DynamoDB Local with the following configuration")))
                  .get(1, TimeUnit.MINUTES))
          .isTrue();
      List<String> command = List.of("/bin/sh", "-c", check, server.endpoint().toString());
      assertThat(sandbox.command(variables, command).start().waitFor()).isZero();
    }
  }

  @Test
  void dbPathKeepsData() throws Exception {
    String line = "-Djava.library.path=./lib -jar DynamoDBLocal.jar -sharedDb -dbPath ./data";
    List<String> arguments = List.of(line.split(" "));
    try (Container server = start(arguments);
        Places places = new Places(server.endpoint())) {
      places.createAndPut();
    }
    assertThat(sandbox.data().resolve("data")).isNotEmptyDirectory();
    try (Container server = start(arguments);
        Places places = new Places(server.endpoint(), "other", "credentials")) {
      places.assertItemExists();
    }
  }
}
