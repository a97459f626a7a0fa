package dev.evenkeel.frontend.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.evenkeel.frontend.api.Origin;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the address of a client behind a load balancer, which sets [#HEADER] to a secret, a space
/// and that address.
///
/// Any client can send a header, and a balancer's own addresses are not known in advance, hence the
/// secret. The PROXY protocol would need a connection to the server for each connection of a
/// client, and nodes of the previous release would reject it.
public final class TrustedProxies {
  public static final String HEADER = "Evenkeel-Client";
  public static final TrustedProxies NONE = new TrustedProxies(List.of());

  private final List<byte[]> secrets;

  public TrustedProxies(List<String> secrets) {
    this.secrets = secrets.stream().map(secret -> secret.getBytes(ISO_8859_1)).toList();
  }

  /// @param peer the origin of the connection
  /// @param values the request's values of [#HEADER], at least one
  Origin resolve(Origin peer, List<String> values) {
    String value = values.getFirst();
    int space = value.indexOf(' ');
    @Nullable InetAddress client =
        values.size() == 1 && space > 0 && isSecret(value.substring(0, space))
            ? NetUtil.createInetAddressFromIpAddressString(value.substring(space + 1))
            : null;
    return client == null
        ? peer.unverified()
        : new Origin(peer.principal(), text(client), peer.isSecure());
  }

  /// Returns an address without its scope, as policies and the audit log have it.
  static String text(InetAddress address) {
    return address.getHostAddress().split("%", -1)[0];
  }

  private boolean isSecret(String text) {
    byte[] given = text.getBytes(ISO_8859_1);
    for (byte[] secret : secrets) {
      if (MessageDigest.isEqual(given, secret)) {
        return true;
      }
    }
    return false;
  }
}
