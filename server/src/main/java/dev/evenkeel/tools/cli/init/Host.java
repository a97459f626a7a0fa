package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.CommandException;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A host name or IP address that is valid in a certificate and a URL.
///
/// @param name in lowercase and without brackets
/// @param address the address that `name` spells, or null for a host name
record Host(String name, @Nullable InetAddress address) {
  private static final String LOCALHOST = "localhost";
  private static final String LOOPBACK = "127.0.0.1";
  private static final String LABEL_END = "([a-z0-9-]{0,61}[a-z0-9])?";

  /// `java.net.URI` requires the last of several labels to start with a letter.
  private static final Pattern NAME =
      Pattern.compile(
          String.format(
              Locale.ROOT,
              "(?=.{1,253}$)(([a-z0-9]%1$s\\.)+[a-z]%1$s|(?=.*[a-z])[a-z0-9]%1$s)",
              LABEL_END));

  /// Excludes the forms that programs interpret differently, such as `10.1` and `010.0.0.1`.
  private static final Pattern ADDRESS =
      Pattern.compile("((0|[1-9][0-9]*)\\.){3}(0|[1-9][0-9]*)|[0-9a-f]*:[0-9a-f:]+");

  static Host parse(String text) throws CommandException {
    String name = text.toLowerCase(Locale.ROOT);
    if (NAME.matcher(name).matches()) {
      return new Host(name, null);
    }
    @Nullable InetAddress address = literal(name);
    if (address == null) {
      throw CommandException.usage(
          "'"
              + text
              + "' is not a valid IP address or host name (letters, digits, hyphens and dots)");
    }
    if (address.isAnyLocalAddress() || address.isMulticastAddress()) {
      throw CommandException.usage(
          "'"
              + text
              + "' does not identify one machine; use the address that other machines connect to");
    }
    return new Host(name, address);
  }

  private static @Nullable InetAddress literal(String text) {
    try {
      return ADDRESS.matcher(text).matches() ? InetAddress.ofLiteral(text) : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  boolean isLoopback() {
    return address == null ? name.equals(LOCALHOST) : address.isLoopbackAddress();
  }

  boolean isIpv6() {
    return name.contains(":");
  }

  boolean isSame(Host other) {
    return (address != null && other.address != null)
        ? address.equals(other.address)
        : target().equals(other.target());
  }

  /// Returns the host to connect to. Programs disagree on whether `localhost` is IPv4 or IPv6.
  String target() {
    return name.equals(LOCALHOST) ? LOOPBACK : name;
  }

  /// Whether a server must listen on all addresses. On its own machine, a host name often resolves
  /// to a loopback address.
  boolean needsWildcard() {
    return address == null && !isLoopback();
  }

  /// Returns the names for this host's certificate.
  List<String> certifiedNames() {
    return isLoopback() ? Stream.of(name, target(), LOCALHOST).distinct().toList() : List.of(name);
  }

  String withPort(int port) {
    return this + ":" + port;
  }

  /// Returns the host as it appears in a URL.
  @Override
  public String toString() {
    return isIpv6() ? "[" + name + "]" : name;
  }
}
