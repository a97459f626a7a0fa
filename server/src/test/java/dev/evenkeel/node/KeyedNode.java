package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.IamEntity;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.cli.RootCommand;
import dev.evenkeel.tools.cli.server.Launcher;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A node in this process that has a root key.
final class KeyedNode implements AutoCloseable {
  private final Path directory;
  private final String[] settings;
  private final AccessKey key;
  private Launcher.Running node;

  /// The exit status and the output of a command.
  record Printed(int status, String text) {}

  KeyedNode(Path directory, String... settings) throws Exception {
    this.directory = directory;
    this.settings = settings;
    this.key = new NodeLauncher().accessKeys(SettingsFixture.of(directory)).add();
    this.node = start();
  }

  private Launcher.Running start() throws CommandException {
    return new NodeLauncher().start(SettingsFixture.of(directory, settings), _ -> {});
  }

  Map<String, Long> removedKeys() {
    return ((RestartingNode) node).node().iam().store().addRemovedKeys(Map.of());
  }

  /// Replaces a user's policies with one that only an earlier release would accept.
  void storeUnchecked(String user, String document) {
    IamStore store = ((RestartingNode) node).node().iam().store();
    store.change(
        Objects.requireNonNull(store.view().find(IamEntity.Kind.USER, user)),
        entity ->
            entity.with(
                new IamEntity.Permissions(
                    new TreeMap<>(Map.of("inline", document)), List.of(), null)));
  }

  String restoreRegion() throws CommandException {
    return node.restore("", null);
  }

  void restart() throws CommandException {
    node.close();
    node = start();
  }

  AccessClient root() {
    return new AccessClient(
        URI.create("http://127.0.0.1:" + node.address().getPort()), key.id(), key.secret(), "");
  }

  List<String> auditLog() {
    try {
      return Files.readAllLines(directory.resolve("audit.log"));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /// Runs a command of the CLI with the caller's credentials.
  Printed run(AccessClient caller, String... command) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    Map<String, String> variables =
        new HashMap<>(
            Map.of(
                "EVENKEEL_ENDPOINT", caller.endpoint().toString(),
                "EVENKEEL_DATA_DIR", directory.toString(),
                "AWS_ACCESS_KEY_ID", caller.id(),
                "AWS_SECRET_ACCESS_KEY", caller.secret()));
    for (String setting : settings) {
      if (command[0].equals("keys") && setting.startsWith("encryption-keys=")) {
        variables.put("EVENKEEL_ENCRYPTION_KEYS", setting.substring(setting.indexOf('=') + 1));
      }
    }
    int status =
        RootCommand.run(
            command,
            new NodeLauncher(),
            new CommandContext(variables, InputStream.nullInputStream(), out, out, false, false));
    return new Printed(status, bytes.toString(UTF_8));
  }

  /// Runs `evenkeel keys add`, and waits until the node has the key.
  AccessClient addKey(String... options) {
    Printed printed =
        run(
            root(),
            Stream.concat(Stream.of("keys", "add"), Stream.of(options)).toArray(String[]::new));
    List<String> values =
        printed.text.lines().map(line -> line.substring(line.indexOf('=') + 1)).toList();
    AccessClient client = root().as(values.getFirst(), values.getLast());
    Await.until(printed.text, () -> client.iam("GetCallerIdentity").status() == 200);
    return client;
  }

  @Override
  public void close() {
    node.close();
  }
}
