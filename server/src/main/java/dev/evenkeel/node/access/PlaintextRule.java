package dev.evenkeel.node.access;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.SecuritySettings.Port;
import dev.evenkeel.config.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Without TLS, the node port hands the access keys to anyone who connects, and the console sends a
/// secret key over the network. Such a port may therefore leave loopback only if a setting says so.
final class PlaintextRule {
  private PlaintextRule() {}

  /// @param bind the address of the client port
  /// @param isPublic whether anyone may use the server, which then has no secret to protect
  static void check(Settings settings, InetAddress bind, boolean isPublic) throws CommandException {
    Set<Port> ports = EnumSet.noneOf(Port.class);
    ports.addAll(settings.get(SecuritySettings.ALLOW_PLAINTEXT));
    List<String> exposed = new ArrayList<>();
    List<String> fixes = new ArrayList<>();
    if (settings.tls() == null
        && !bind.isLoopbackAddress()
        && !isPublic
        && ports.add(Port.CLIENTS)) {
      exposed.add("the client port on " + settings.bind());
      fixes.add("--cert");
    }
    @Nullable MemberSettings member = settings.member();
    @Nullable InetSocketAddress node =
        member == null || member.tls() != null ? null : member.bindAddress();
    if (node != null
        && !node.isUnresolved()
        && !node.getAddress().isLoopbackAddress()
        && ports.add(Port.NODES)) {
      exposed.add("the node port on " + node.getHostString());
      fixes.add("--node-cert");
    }
    if (!exposed.isEmpty()) {
      // The advice names the variable, because the previous release ignores it after a rollback,
      // but would reject an unknown flag or line.
      throw CommandException.usage(
          "without TLS, "
              + String.join(" and ", exposed)
              + " would expose access keys and data to the network; pass "
              + String.join(" and ", fixes)
              + ", or set "
              + SecuritySettings.ALLOW_PLAINTEXT.variable()
              + "="
              + ports.stream().map(Port::toString).collect(Collectors.joining(","))
              + " if the network is private");
    }
  }
}
