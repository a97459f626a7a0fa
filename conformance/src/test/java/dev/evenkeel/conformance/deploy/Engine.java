package dev.evenkeel.conformance.deploy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// A substitute for a container engine. It runs the image from `make dist` on a private network
/// that has no route to this machine. A shared hosts file takes the place of DNS.
final class Engine implements AutoCloseable {
  /// Whether containers have only IPv6 addresses.
  static final boolean IS_IPV6 = Boolean.getBoolean("deploy.ipv6");

  private static final String SCRIPT =
      Path.of("src/test/deploy/container").toAbsolutePath().toString();

  /// Rewriting the hosts file at a constant size means that no reader finds it truncated.
  private static final int HOSTS_BYTES = 4_000;

  private final Workspace workspace;
  private final String hub = "evenkeel-deploy-" + ProcessHandle.current().pid();
  private final AtomicInteger addresses = new AtomicInteger();
  private final List<String> namespaces = new CopyOnWriteArrayList<>();
  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final Path root;
  private final Path hosts;
  private final JsonNode image;

  /// A network namespace with an address that has never been used.
  record Network(String name, String address) {}

  /// @param user `UID:GID`
  /// @param mounts each as `SOURCE:TARGET:ro` or `SOURCE:TARGET:rw`
  /// @param variables added to the image's environment variables
  record Sandbox(
      Network network, String user, List<String> mounts, Map<String, String> variables) {}

  Engine(Workspace workspace) throws IOException, InterruptedException {
    this.workspace = workspace;
    workspace.require("ip", "nsenter", "setpriv", "curl");
    workspace
        .tool()
        .require(
            "it needs Linux and root",
            Workspace.TIMEOUT,
            List.of("unshare", "--mount", "--net", "--pid", "--fork", "true"));
    root = Files.createDirectory(workspace.directory().resolve("root"));
    workspace.run("tar -xf " + archive());
    JsonNode manifest = read("manifest.json").path(0);
    for (JsonNode layer : manifest.path("Layers")) {
      workspace.run("tar -C root -xpf " + layer.asText());
    }
    image = read(manifest.path("Config").asText()).path("config");
    hosts = workspace.write("hosts", "");
    publish("");
    addNamespace(hub);
    workspace.run("ip -n " + hub + " link add name hub up type bridge");
  }

  private static Path archive() throws IOException {
    Path dist = Workspace.PROJECT.resolve("dist");
    assumeTrue(Files.isDirectory(dist), "skipped, because 'make dist' has not been run");
    try (Stream<Path> files = Files.list(dist)) {
      return files.filter(file -> file.toString().endsWith("-image.tar")).findAny().orElseThrow();
    }
  }

  private JsonNode read(String file) throws IOException {
    return Workspace.json(Files.readString(workspace.directory().resolve(file)));
  }

  /// Returns the image's configuration.
  JsonNode image() {
    return image;
  }

  /// Returns a path in the image's file system.
  Path inImage(String path) {
    return Path.of(root + path);
  }

  Network connect() throws IOException, InterruptedException {
    int number = addresses.incrementAndGet();
    Network network =
        new Network(hub + "-" + number, (IS_IPV6 ? "fd00:244::" : "10.244.0.") + number);
    addNamespace(network.name);
    String inside = "ip -n " + network.name;
    workspace.run(inside + " link add eth0 type veth peer name port" + number + " netns " + hub);
    workspace.run("ip -n " + hub + " link set port" + number + " master hub up");
    workspace.run(
        inside
            + " address add "
            + network.address
            + (IS_IPV6 ? "/64 dev eth0 nodad" : "/24 dev eth0"));
    workspace.run(inside + " link set eth0 up");
    workspace.run(inside + " link set lo up");
    return network;
  }

  private void addNamespace(String name) throws IOException, InterruptedException {
    workspace.run("ip netns add " + name);
    namespaces.add(name);
  }

  /// Removes a network, so that packets to its address get no response.
  void disconnect(Network network) throws IOException, InterruptedException {
    workspace.run("ip -n " + network.name + " link delete eth0");
  }

  /// Replaces the entries of the hosts file in all containers.
  void publish(String entries) throws IOException {
    String text = ("%-" + HOSTS_BYTES + "s\n").formatted("127.0.0.1 localhost\n" + entries);
    Files.write(hosts, text.getBytes(StandardCharsets.UTF_8), StandardOpenOption.WRITE);
  }

  /// Starts the image's entry point.
  Process start(Sandbox sandbox, List<String> arguments, Path log) throws IOException {
    List<String> command = new ArrayList<>(strings(image.path("Entrypoint")));
    command.addAll(arguments);
    Process process =
        new ProcessBuilder(command(sandbox, command))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    processes.add(process);
    return process;
  }

  /// Sends SIGTERM to a container's main process.
  static void terminate(Process container) {
    container.children().forEach(ProcessHandle::destroy);
  }

  static void kill(Process container) {
    container.descendants().forEach(ProcessHandle::destroyForcibly);
    container.destroyForcibly().onExit().join();
  }

  Tool.Outcome exec(Sandbox sandbox, List<String> command)
      throws IOException, InterruptedException {
    return workspace.tool().run(Workspace.TIMEOUT, command(sandbox, command));
  }

  /// Whether a GET request succeeds. Like a kubelet's probe, it does not verify certificates.
  boolean probe(Network network, String url, int seconds) throws IOException, InterruptedException {
    String curl =
        "nsenter --net=/run/netns/%s curl --noproxy * --insecure --fail --max-time %d %s"
            .formatted(network.name, seconds, url);
    return workspace.attempt(curl).exitCode() == 0;
  }

  private List<String> command(Sandbox sandbox, List<String> command) {
    List<String> all =
        new ArrayList<>(List.of(SCRIPT, sandbox.network.name, root.toString(), sandbox.user));
    all.add(image.path("WorkingDir").asText());
    all.add(hosts + ":/etc/hosts:ro");
    all.addAll(sandbox.mounts);
    all.add("--");
    all.addAll(strings(image.path("Env")));
    all.add("AWS_EC2_METADATA_DISABLED=true");
    sandbox.variables.forEach((name, value) -> all.add(name + "=" + value));
    all.add("--");
    all.addAll(command);
    return all;
  }

  static List<String> strings(JsonNode array) {
    List<String> strings = new ArrayList<>();
    array.forEach(element -> strings.add(element.asText()));
    return strings;
  }

  @Override
  public void close() throws IOException {
    processes.forEach(Engine::kill);
    for (String name : namespaces) {
      new ProcessBuilder("ip", "netns", "delete", name).start().onExit().join();
    }
  }
}
