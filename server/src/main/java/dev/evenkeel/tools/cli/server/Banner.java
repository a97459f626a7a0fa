package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.tools.cli.shell.Version;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The startup banner, printed when the node is ready. It fits on one screen and includes a command
/// to copy.
public final class Banner {
  private Banner() {}

  public static String of(Settings settings, Launcher.Running node) {
    String endpoint = endpoint(node);
    return String.join(
        System.lineSeparator(),
        "",
        "Evenkeel " + Version.number() + ", ready" + startupTime(),
        "",
        "  endpoint   " + endpoint,
        "  browser    " + endpoint + "/console",
        "  data       " + data(settings),
        regions(settings, node),
        "  access     " + access(node, settings),
        "",
        "Try it:",
        "  " + tryIt(endpoint, settings, node),
        "",
        "Press Ctrl-C to stop.",
        "");
  }

  /// Returns the URL at which a local client can reach the node.
  static String endpoint(Launcher.Running node) {
    @Nullable String host = node.certifiedHost();
    InetSocketAddress address = node.address();
    return host == null ? endpoint(address) : url("https", host, address.getPort());
  }

  /// Returns a URL that a local client can use, even if the node listens on all interfaces.
  public static String endpoint(InetSocketAddress address) {
    InetAddress host = address.getAddress();
    if (host.isAnyLocalAddress()) {
      host = InetAddress.getLoopbackAddress();
    }
    return url("http", host.getHostAddress(), address.getPort());
  }

  private static String url(String scheme, String host, int port) {
    return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  private static String data(Settings settings) {
    if (settings.isRouterOnly()) {
      return "on other nodes (this node is a router)";
    }
    return settings.inMemory()
        ? "in memory (lost when the process exits)"
        : settings.dataDirectory().toAbsolutePath().normalize() + " (every write synced to disk)";
  }

  private static String regions(Settings settings, Launcher.Running node) {
    if (settings.regions().isEmpty()) {
      return "  region     " + settings.region() + zones(settings);
    }
    return "  regions    "
        + settings.regions().stream()
            .map(name -> name + " (port " + node.port(name) + ")")
            .collect(Collectors.joining(", "));
  }

  private static String zones(Settings settings) {
    MemberSettings member = settings.member();
    if (member != null) {
      return ", node "
          + member.number()
          + (member.joins().isEmpty() ? " of " + member.nodes().size() : "")
          + ", zone "
          + member.self().zone();
    }
    return settings.zones() == 1 ? ", 1 zone" : ", " + settings.zones() + " zones in this process";
  }

  private static String access(Launcher.Running node, Settings settings) {
    int keys = node.accessKeys();
    if (keys == 0 && node.needsSignature()) {
      return "closed, because no access key was restored; run 'evenkeel keys add' with this --data-dir";
    }
    return switch (keys) {
      case 0 ->
          "no access keys: accepts any credentials"
              + (settings.get(TestSettings.ALLOW_ANONYMOUS)
                  ? " (allow-anonymous)"
                  : ", loopback only");
      case 1 -> "signed requests only (1 access key)";
      default -> "signed requests only (" + keys + " access keys)";
    };
  }

  private static String tryIt(String endpoint, Settings settings, Launcher.Running node) {
    String command =
        "aws dynamodb list-tables --endpoint-url " + endpoint + " --region " + settings.region();
    return !node.needsSignature()
        ? "AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any " + command
        : command;
  }

  /// Formats the time since the JVM started. The process is older, because it may have run the
  /// build before.
  private static String startupTime() {
    double seconds = ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0;
    return String.format(Locale.ROOT, " after %.2f s", seconds);
  }
}
