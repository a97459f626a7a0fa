package dev.evenkeel.conformance;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.cli.server.Launcher;
import java.net.URI;
import java.nio.file.Path;

/// A node in this process that requires signatures, for tools that manage or use identities.
public final class SecuredNode implements AutoCloseable {
  private final Launcher.Running node;
  private final AccessClient root;
  private final Path directory;

  /// @param regions all are served on one port
  public SecuredNode(Path directory, String... regions) throws Exception {
    this(directory, false, regions);
  }

  public SecuredNode(Path directory, boolean isLikeAws, String... regions) throws Exception {
    this.directory = directory;
    Settings settings =
        SettingsFixture.of(
            directory.resolve("data"),
            "like-aws=" + isLikeAws,
            "encrypted-volumes=true",
            // Nothing is written to a table with a trigger, so this function is never called.
            "functions=audit=http://127.0.0.1:1/",
            (regions.length == 1 ? "region=" : "regions=") + String.join(",", regions));
    AccessKey key = new NodeLauncher().accessKeys(settings).add();
    node = new NodeLauncher().start(settings, _ -> {});
    root =
        new AccessClient(
            URI.create("http://127.0.0.1:" + node.address().getPort()), key.id(), key.secret(), "");
  }

  public AccessClient root() {
    return root;
  }

  /// Returns a tool that uses the node for every AWS service, and that has no credentials.
  public Tool tool(String region) {
    return Tool.in(directory)
        .with("AWS_ENDPOINT_URL", root.endpoint().toString())
        .with("AWS_DEFAULT_REGION", region)
        .with("AWS_ACCESS_KEY_ID", "")
        .with("AWS_SECRET_ACCESS_KEY", "")
        .with("AWS_CONFIG_FILE", directory.resolve("none").toString())
        .with("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("none").toString())
        .with("AWS_EC2_METADATA_DISABLED", "true");
  }

  @Override
  public void close() {
    node.close();
  }
}
