package dev.evenkeel.config;

import dev.evenkeel.platform.environment.Network;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The settings of a process that is one node of a multi-node cluster.
///
/// @param number this node's number
/// @param nodes all nodes by number, including this one; only this node if it joins a cluster
/// @param joins the addresses of some nodes of the cluster to join; empty if all nodes are listed
/// @param tls the TLS files for connections between nodes, or null for plaintext
/// @param roles this node's roles
/// @param listen the unresolved address that the node port binds to; null to bind to this node's
///   address in `nodes`
/// @param bootstraps whether this node bootstraps a cluster if all nodes in `joins` are empty
public record MemberSettings(
    int number,
    SortedMap<Integer, Peer> nodes,
    List<InetSocketAddress> joins,
    @Nullable Tls tls,
    Roles roles,
    @Nullable InetSocketAddress listen,
    boolean bootstraps) {
  /// Node numbers are limited because they are embedded in IDs.
  static final int NUMBER_MAX = 65_535;

  static final int PORT_MAX = 65_535;

  static final String ZONE = "[a-z0-9][a-z0-9-]{0,30}";

  private static final String FORM = "1=a@host:port,2=b@host:port,…";
  private static final Pattern PEER =
      Pattern.compile(
          "([1-9][0-9]{0,4})=(" + ZONE + ")@(\\[[0-9a-fA-F:.]+]|[^:@\\s]+):([0-9]{1,5})");

  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^:@\\s]+):([0-9]{1,5})");

  /// Every spelling of `0.0.0.0` and `::`.
  private static final Pattern WILDCARD = Pattern.compile("[0.:]+");

  /// The valid combinations of node roles.
  public enum Roles {
    /// Routes requests and stores no data. Other nodes never connect to it.
    ROUTER("router"),
    /// Routes requests and hosts replicas.
    STORAGE("router,storage"),
    /// Routes requests, hosts replicas and serves the partition map (MemDS) to other nodes.
    MEMDS("router,storage,memds"),
    /// Routes requests, hosts replicas and distributes table throughput among the routers.
    ADMISSION("router,storage,admission"),
    /// Has all roles.
    ALL("router,storage,memds,admission");

    private final String text;

    Roles(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }

    /// Parses comma-separated roles in any order.
    static Roles parse(SettingValue list) throws CommandException {
      String text = list.value();
      Set<String> wanted = new TreeSet<>(List.of(text.replace(" ", "").split(",", -1)));
      for (Roles each : values()) {
        if (wanted.equals(new TreeSet<>(List.of(each.text.split(",", -1))))) {
          return each;
        }
      }
      throw list.invalid(
          "a valid set of roles; use router (stores no data) or router,storage, optionally with memds and admission");
    }
  }

  /// A node's zone and address, as known to all nodes of the cluster.
  ///
  /// @param zone the node's availability zone
  /// @param host the host at which other nodes reach it
  public record Peer(String zone, String host, int port) {
    /// Rejects a wildcard address, with which every node would connect to its own machine.
    void requireConnectable(String source, String fix) throws CommandException {
      if (WILDCARD.matcher(host).matches()) {
        throw CommandException.usage(
            source + ": cannot publish the wildcard address " + this + "; " + fix);
      }
    }

    @Override
    public String toString() {
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
  }

  /// The PEM files for TLS between nodes.
  ///
  /// @param authority the CA that issues the nodes' certificates
  public record Tls(Path certificate, Path key, Path authority) {}

  public MemberSettings {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    joins = List.copyOf(joins);
  }

  public boolean isRouterOnly() {
    return roles == Roles.ROUTER;
  }

  /// Whether this node serves the partition map (MemDS).
  public boolean hasMemdsRole() {
    return roles == Roles.ALL || roles == Roles.MEMDS;
  }

  /// Whether this node is a global admission control server.
  public boolean hasAdmissionRole() {
    return roles == Roles.ALL || roles == Roles.ADMISSION;
  }

  /// Whether the cluster includes other processes.
  public boolean isMultiNode() {
    return nodes.size() > 1 || !joins.isEmpty();
  }

  public Peer self() {
    return peer(number);
  }

  /// The resolved address that the node port binds to; null for a router, which has no node port.
  public @Nullable InetSocketAddress bindAddress() {
    if (isRouterOnly()) {
      return null;
    }
    return listen == null
        ? new InetSocketAddress(self().host(), self().port())
        : new InetSocketAddress(listen.getHostString(), listen.getPort());
  }

  public Peer peer(int node) {
    @Nullable Peer peer = nodes.get(node);
    if (peer == null) {
      throw new IllegalArgumentException("no node " + node + " among " + nodes.keySet());
    }
    return peer;
  }

  /// Creates the settings of a router-only node.
  ///
  /// @param number the node number, or 0 to pick one at random
  static MemberSettings router(
      int number, String zone, List<InetSocketAddress> joins, @Nullable Tls tls) {
    int own =
        number == 0 ? new SecureRandom().nextInt(Network.FIRST_ROUTER, NUMBER_MAX + 1) : number;
    return new MemberSettings(
        own,
        new TreeMap<>(Map.of(own, new Peer(zone, "", 0))),
        joins,
        tls,
        Roles.ROUTER,
        null,
        false);
  }

  /// Parses comma-separated addresses without resolving the hosts.
  static List<InetSocketAddress> addresses(SettingValue list) throws CommandException {
    return list.all(MemberSettings::address);
  }

  /// Parses `host:port` without resolving the host.
  static InetSocketAddress address(SettingValue address) throws CommandException {
    String text = address.value().strip();
    Matcher matcher = ADDRESS.matcher(text);
    if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > PORT_MAX) {
      throw address.part(text).invalid("a valid address (host:port)");
    }
    String host = matcher.group(1).replace("[", "").replace("]", "");
    return InetSocketAddress.createUnresolved(host, Integer.parseInt(matcher.group(2)));
  }

  /// Parses comma-separated nodes.
  static SortedMap<Integer, Peer> peers(SettingValue list) throws CommandException {

    SortedMap<Integer, Peer> nodes = new TreeMap<>();
    for (String each : list.value().split(",", -1)) {
      Matcher matcher = PEER.matcher(each.strip());
      if (!matcher.matches()
          || Integer.parseInt(matcher.group(1)) > NUMBER_MAX
          || Integer.parseInt(matcher.group(4)) > PORT_MAX) {
        throw list.part(each.strip()).invalid("a valid node (" + FORM + ")");
      }
      String host = matcher.group(3).replace("[", "").replace("]", "");
      Peer peer = new Peer(matcher.group(2), host, Integer.parseInt(matcher.group(4)));
      if (nodes.containsValue(peer)
          || nodes.put(Integer.parseInt(matcher.group(1)), peer) != null) {
        throw list.error(" contains a duplicate node number or address: " + each.strip());
      }
    }
    return nodes;
  }
}
