package dev.evenkeel.config;

import dev.evenkeel.config.SettingKey.Kind;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// What a server may assume about the network in front of its ports.
///
/// @param plaintext the ports that may listen beyond loopback without TLS
/// @param proxySecrets the secrets with which a proxy vouches for a client's address
public record TransportSettings(Set<Port> plaintext, List<String> proxySecrets) {
  public static final TransportSettings DEFAULT = new TransportSettings(Set.of(), List.of());

  static final SettingKey<Set<Port>> ALLOW_PLAINTEXT =
      new SettingKey<>(
          Kind.LIST,
          "allow-plaintext",
          "clients,nodes",
          "",
          TransportSettings::ports,
          "Let these ports listen on a non-loopback address without TLS. Use it only on a private network.");

  static final SettingKey<Path> PROXY_SECRET_FILE =
      new SettingKey<>(
          Kind.OPTIONAL,
          "proxy-secret-file",
          "FILE",
          "",
          SettingValue::path,
          "File with the secret by which a load balancer vouches for the addresses of its clients.");

  /// A listening port, named after those who connect to it.
  public enum Port {
    CLIENTS,
    NODES;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static Set<Port> ports(SettingValue list) throws CommandException {
    Set<Port> ports = EnumSet.noneOf(Port.class);
    for (String entry : list.value().split(",", -1)) {
      if (!entry.isBlank()) {
        String name =
            new SettingValue(list.source(), entry.strip())
                .matching("clients|nodes", "clients or nodes");
        ports.add(Port.valueOf(name.toUpperCase(Locale.ROOT)));
      }
    }
    return ports;
  }

  /// Omits the secrets.
  @Override
  public String toString() {
    return "TransportSettings[plaintext=" + plaintext + "]";
  }
}
