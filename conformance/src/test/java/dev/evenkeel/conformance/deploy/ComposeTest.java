package dev.evenkeel.conformance.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.evenkeel.kit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Runs the services of the Compose files, as `docker-compose config` resolves them.
@Tag("packages")
class ComposeTest {
  private final Map<String, Service> running = new TreeMap<>();
  private final List<Engine> engines = new ArrayList<>();
  private final Items items = new Items();
  private Workspace workspace;
  private Engine engine;

  private record Service(Engine.Sandbox sandbox, Process process, Path log) {}

  @BeforeEach
  void startEngine(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    workspace = new Workspace(directory);
    workspace.require("docker-compose");
    engine = new Engine(workspace);
    engines.add(engine);
  }

  @AfterEach
  void stopEngine() throws Exception {
    for (Engine started : engines) {
      started.close();
    }
  }

  @Test
  void singleContainerServesAnyClientAndKeepsItsData() throws Exception {
    JsonNode services = services("single.yaml");
    Items.Shell client = client("evenkeel", "any", "any");
    up(services, "evenkeel");
    items.write(client);
    assertThat(Files.readString(service("evenkeel").log))
        .containsPattern("\"warn\".*allow-anonymous is set");
    stop("evenkeel");
    up(services, "evenkeel");
    items.verify(client);
  }

  @Test
  void threeZonesSurviveNewAddressesAndEmptyVolumes() throws Exception {
    JsonNode services = services("three-zones.yaml");
    up(services, "node-1", "node-2", "node-3");
    Items.Shell client = client("node-3", "admin", "0123456789abcdef");
    items.write(client);
    assertThat(client("node-3", "any", "any").exec(List.of("evenkeel", "tables")).exitCode())
        .isOne();

    for (String step : List.of("2 keep", "2 empty", "1 empty")) {
      String node = "node-" + step.charAt(0);
      stop(node);
      items.write(client);
      if (step.endsWith("empty")) {
        workspace.run("rm -r volumes/data-" + step.charAt(0));
      }
      up(services, node);
      Items.Shell inside = command -> engine.exec(service(node).sandbox, command);
      inside.run("evenkeel status --wait --timeout 120");
      items.verify(inside);
    }
    assertThat(workspace.directory().resolve("volumes/archive")).isNotEmptyDirectory();
  }

  private JsonNode services(String file) throws Exception {
    Path path = Workspace.PROJECT.resolve("deploy/compose").resolve(file);
    return Workspace.json(
            workspace
                .tool()
                .with("EVENKEEL_KEY_ID", "admin")
                .with("EVENKEEL_KEY_SECRET", "0123456789abcdef")
                .run(
                    Workspace.TIMEOUT,
                    List.of("docker-compose", "--file", path.toString(), "config", "--format=json"))
                .orFail()
                .output())
        .path("services");
  }

  /// Starts services on new addresses, and waits until the image's health check passes.
  private void up(JsonNode services, String... names) throws Exception {
    for (String name : names) {
      JsonNode spec = services.path(name);
      assertThat(spec.path("image").asText())
          .isEqualTo(
              "evenkeel:" + engine.image().at("/Labels/org.opencontainers.image.version").asText());
      Map<String, String> variables = new TreeMap<>();
      spec.path("environment")
          .properties()
          .forEach(it -> variables.put(it.getKey(), it.getValue().asText()));
      List<String> mounts = new ArrayList<>();
      for (JsonNode target : spec.path("tmpfs")) {
        mounts.add(workspace.scratch() + ":" + target.asText() + ":rw");
      }
      for (JsonNode volume : spec.path("volumes")) {
        String target = volume.path("target").asText();
        Path source = workspace.directory().resolve("volumes/" + volume.path("source").asText());
        Files.setPosixFilePermissions(
            Files.createDirectories(source), Files.getPosixFilePermissions(engine.inImage(target)));
        mounts.add(source + ":" + target + ":rw");
      }
      Engine.Sandbox sandbox = new Engine.Sandbox(engine.connect(), user(), mounts, variables);
      Path log = workspace.directory().resolve(name + ".log");
      Process process = engine.start(sandbox, Engine.strings(engine.image().path("Cmd")), log);
      running.put(name, new Service(sandbox, process, log));
    }
    StringBuilder hosts = new StringBuilder();
    running.forEach((name, it) -> hosts.append(it.sandbox.network().address() + " " + name + "\n"));
    engine.publish(hosts.toString());
    List<String> check = Engine.strings(engine.image().at("/Healthcheck/Test"));
    for (String name : names) {
      Service service = service(name);
      Await.until(
          name + " is healthy",
          () -> {
            assertThat(service.process.isAlive()).as(Files.readString(service.log)).isTrue();
            return engine.exec(service.sandbox, check.subList(1, check.size())).exitCode() == 0;
          });
    }
  }

  private void stop(String name) throws Exception {
    Engine.terminate(service(name).process);
    assertThat(service(name).process.waitFor()).isZero();
    engine.disconnect(service(name).sandbox.network());
  }

  /// Returns a shell in another container on the same network.
  private Items.Shell client(String host, String id, String secret) throws Exception {
    Engine.Sandbox sandbox =
        new Engine.Sandbox(
            engine.connect(),
            user(),
            List.of(workspace.scratch() + ":/tmp:rw"),
            Map.of(
                "AWS_ENDPOINT_URL", "http://" + host + ":8000",
                "AWS_ACCESS_KEY_ID", id,
                "AWS_SECRET_ACCESS_KEY", secret));
    return command -> engine.exec(sandbox, command);
  }

  private String user() {
    return engine.image().path("User").asText();
  }

  private Service service(String name) {
    return Objects.requireNonNull(running.get(name));
  }
}
