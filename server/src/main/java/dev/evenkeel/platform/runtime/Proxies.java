package dev.evenkeel.platform.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects proxies by `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, which Java ignores. Loopback
/// addresses are always reached directly. Thread-safe.
public final class Proxies extends ProxySelector {
  private static final int DEFAULT_PORT = 80;

  /// By the scheme of the destination.
  private final Map<String, URI> proxies = new HashMap<>();

  private final List<String> directDomains;

  /// @throws IOException if a variable is not the URL of an HTTP proxy
  public Proxies(Map<String, String> variables) throws IOException {
    for (String scheme : List.of("http", "https")) {
      String given = variable(variables, scheme + "_proxy");
      if (!given.isEmpty()) {
        proxies.put(scheme, url(scheme + "_proxy", given));
      }
    }
    directDomains =
        Stream.of(variable(variables, "no_proxy").toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
            .map(host -> host.replaceAll("^\\*?\\.|:\\d+$", ""))
            .filter(host -> !host.isEmpty())
            .toList();
  }

  /// Java withholds a proxy's password from HTTPS tunnels, and reads this property only once. Call
  /// this before the first HTTP client is created.
  public static void allowPasswords() {
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  private static String variable(Map<String, String> variables, String name) {
    return variables.getOrDefault(name, variables.getOrDefault(name.toUpperCase(Locale.ROOT), ""));
  }

  private static URI url(String variable, String given) throws IOException {
    try {
      URI url = new URI(given.contains("://") ? given : "http://" + given);
      if (url.getHost() != null && "http".equals(url.getScheme())) {
        return url;
      }
    } catch (URISyntaxException _) {
      // The exception's message would show the password.
    }
    throw new IOException(
        variable.toUpperCase(Locale.ROOT)
            + " must be a URL such as http://proxy.example.com:3128, with any password percent-encoded");
  }

  private @Nullable URI proxy(URI destination) {
    String host = String.valueOf(destination.getHost()).toLowerCase(Locale.ROOT);
    boolean isDirect =
        host.matches(S3Bucket.LOOPBACK_HOSTS)
            || directDomains.stream()
                .anyMatch(each -> each.equals("*") || ("." + host).endsWith("." + each));
    return isDirect ? null : proxies.get(destination.getScheme());
  }

  /// Returns the user and the password for a destination's proxy, or an empty list.
  public List<String> login(URI destination) {
    @Nullable URI proxy = proxy(destination);
    if (proxy == null || proxy.getUserInfo() == null) {
      return List.of();
    }
    String[] parts = proxy.getUserInfo().split(":", 2);
    return List.of(parts[0], parts.length == 2 ? parts[1] : "");
  }

  @Override
  public List<Proxy> select(URI destination) {
    @Nullable URI proxy = proxy(destination);
    return List.of(
        proxy == null
            ? Proxy.NO_PROXY
            : new Proxy(
                Proxy.Type.HTTP,
                InetSocketAddress.createUnresolved(
                    proxy.getHost(), proxy.getPort() < 0 ? DEFAULT_PORT : proxy.getPort())));
  }

  @Override
  public void connectFailed(URI destination, SocketAddress proxy, IOException failure) {
    // There is no other proxy to select.
  }
}
