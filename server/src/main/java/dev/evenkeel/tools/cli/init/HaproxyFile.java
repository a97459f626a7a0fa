package dev.evenkeel.tools.cli.init;

import static java.util.stream.Collectors.joining;

import dev.evenkeel.config.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The text of `haproxy.cfg`.
///
/// A health check cannot tell a dead process from a slow one, and a stall of the quorum fails the
/// checks of all processes at once. A load balancer that then rejects or aborts requests causes an
/// outage that a directly connected client would not have. The checks therefore only rank the
/// processes: a request always goes to one of them, and is aborted only if its machine is gone.
final class HaproxyFile {
  private static final Pattern BACKEND = Pattern.compile("backend\\s+evenkeel(-\\w+)?\\s*(#.*)?");

  /// HAProxy ignores indentation, so only its keyword marks the beginning of a section.
  private static final Pattern SECTION =
      Pattern.compile(
          "\\s*(backend|cache|defaults|frontend|global|http-errors|listen|log-forward|mailers|peers"
              + "|program|resolvers|ring|userlist)(\\s|$)");

  private static final String TEMPLATE =
      """
      # load-balancer of an Evenkeel cluster. Requires HAProxy 2.4 or later.

      global
        # Paths are relative to this file, and the key of server.crt is server.key.
        default-path config
        ssl-load-extra-del-ext
        ssl-default-bind-options ssl-min-ver TLSv1.2
        # The install script enables these lines. They require starting HAProxy as root.
        #user haproxy
        #group haproxy

      defaults
        mode http
        timeout http-request 10s
        timeout http-keep-alive 2m
        timeout client 60s
        timeout server 60s
        # A TLS handshake takes seconds on a busy machine, so wait for it and reuse the connection.
        timeout connect 10s
        http-reuse always
        default-server pool-purge-delay 30s
        # A request that could not be sent goes to another server.
        retries 5
        option redispatch 1
        default-server ssl verify required ca-file tls/ca.crt init-addr libc,none
        # A slow process still completes its requests, so do not add shutdown-sessions. Its kernel
        # acknowledges packets. Keepalives and tcp-ut abort requests only on a machine that does not.
        option srvtcpka
        srvtcpka-idle 3s
        srvtcpka-intvl 1s

      # Do not rewrite the Host header, because request signatures cover it.
      frontend dynamodb
        bind {bind} ssl crt tls/server.crt alpn http/1.1
        # The servers accept the client's address, for aws:SourceIp, only with their proxy secret.
        http-request set-header Evenkeel-Client "{secret} %[src]"
        # All servers can fail their checks at once, and still complete requests a moment later.
        use_backend evenkeel if { nbsrv(evenkeel) gt 0 }
        use_backend evenkeel-serving if { nbsrv(evenkeel-serving) gt 0 }
        default_backend evenkeel-any

      # First choice: the servers that accept writes and respond promptly. Until its checks fail,
      # a stalled server gets few requests, because it has the most open ones.
      backend evenkeel
        balance leastconn
        option httpchk GET /health/ready
        timeout check 3s
        default-server check inter 2s fastinter 500ms fall 2 rise 1
        default-server observe layer4 error-limit 1 on-error mark-down
      {servers}
      # Second choice: the servers that are neither starting nor stopping, even if they are slow
      # or have no quorum. The interval also limits the TLS handshake of a check.
      backend evenkeel-serving
        balance leastconn
        option httpchk GET /health
        timeout check 10s
        default-server check inter 10s fastinter 1s downinter 2s fall 2 rise 1
        default-server observe layer4 error-limit 1 on-error mark-down
      {servers}
      # Last choice: any server that accepts a connection.
      backend evenkeel-any
        balance roundrobin
      {servers}\
      """;

  private HaproxyFile() {}

  /// @param servers the processes that receive the requests
  static String text(
      Machine balancer, List<Machine> servers, boolean usesIpv6, String proxySecret) {
    String bind =
        balancer.host().isLoopback()
            ? address(balancer)
            : usesIpv6 ? ":::" + balancer.port() + " v4v6" : ":" + balancer.port();
    return TEMPLATE
        .replace("{bind}", bind)
        .replace("{secret}", proxySecret)
        .replace(
            "{servers}", servers.stream().map(server -> line(server) + "\n").collect(joining()));
  }

  /// Adds servers at the end of each of Evenkeel's backends, and keeps the operator's changes.
  static String withServers(String text, List<Machine> added) throws CommandException {
    List<String> lines = new ArrayList<>(text.lines().toList());
    boolean hasBackend = false;
    for (int i = 0; i < lines.size(); i++) {
      if (BACKEND.matcher(lines.get(i)).matches()) {
        lines.addAll(endOfSection(lines, i), added.stream().map(HaproxyFile::line).toList());
        hasBackend = true;
      }
    }
    if (!hasBackend) {
      throw CommandException.failure(
          ClusterDirectory.HAPROXY
              + " has no 'backend evenkeel'; restore that name, or run 'evenkeel init load-balancer'");
    }
    return String.join("\n", lines) + "\n";
  }

  /// Returns the index after the last setting of the section that begins at `start`. Comments after
  /// that setting introduce the next section.
  private static int endOfSection(List<String> lines, int start) {
    int end = start + 1;
    for (int i = end; i < lines.size() && !SECTION.matcher(lines.get(i)).lookingAt(); i++) {
      if (!lines.get(i).isBlank() && !lines.get(i).strip().startsWith("#")) {
        end = i + 1;
      }
    }
    return end;
  }

  /// HAProxy ignores a certificate's IP addresses, so an address matches the common name. HAProxy
  /// 2.6 also ignores `tcp-ut` in `default-server`.
  private static String line(Machine server) {
    return String.format(
        Locale.ROOT,
        "  server %s %s tcp-ut 7s verifyhost %s",
        server.name(),
        address(server),
        server.host().name());
  }

  private static String address(Machine machine) {
    return (machine.host().isIpv6() ? "ipv6@" : "")
        + machine.host().target()
        + ":"
        + machine.port();
  }
}
