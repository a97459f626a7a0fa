package dev.evenkeel.cli;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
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

/// What a process is told that is one node of a region.
///
/// @param number of this node
/// @param nodes every node of the region by its number, this one among them; this one alone where
///   it joins a region
/// @param joins where some nodes of the region listen that it joins; empty for a region that all
///   are told of
/// @param tls for connections between nodes; null: plain
/// @param roles what this one does
/// @param listen the unresolved address that the node port binds to; null to bind to this node's
///   address in `nodes`
public record RegionMember(
    int number,
    SortedMap<Integer, Peer> nodes,
    List<InetSocketAddress> joins,
    @Nullable Tls tls,
    Roles roles,
    @Nullable InetSocketAddress listen) {
  /// Numbers are part of identities.
  private static final int NUMBER_MAX = 65_535;

  private static final int PORT_MAX = 65_535;

  /// From here on nodes get a number that only route and were given none.
  private static final int DRAWN_FROM = 32_768;

  private static final Pattern ZONE = Pattern.compile("[a-z0-9][a-z0-9-]{0,30}");
  private static final String FORM = "1=a@host:port,2=b@host:port,…";
  private static final Pattern PEER =
      Pattern.compile(
          "([1-9][0-9]{0,4})=([a-z0-9][a-z0-9-]{0,30})@(\\[[0-9a-fA-F:.]+]|[^:@\\s]+):([0-9]{1,5})");

  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^:@\\s]+):([0-9]{1,5})");

  /// Every spelling of `0.0.0.0` and `::`.
  private static final Pattern WILDCARD = Pattern.compile("[0.:]+");

  /// What a node does for the region.
  public enum Roles {
    /// Leads requests to others and keeps nothing: then nobody connects to it.
    ROUTER("router"),
    /// Has replicas, too.
    STORAGE("router,storage"),
    /// And keeps the map of all partitions, for those that do not.
    MEMDS("router,storage,memds"),
    /// Or divides the throughput of tables among the routers.
    ADMISSION("router,storage,admission"),
    /// Or both.
    ALL("router,storage,memds,admission");

    private final String text;

    Roles(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }

    /// @param text roles with commas between them, in any order
    /// @param place that it came from
    static Roles parse(String text, String place) throws Refusal {
      Set<String> wanted = new TreeSet<>(List.of(text.replace(" ", "").split(",", -1)));
      for (Roles each : values()) {
        if (wanted.equals(new TreeSet<>(List.of(each.text.split(",", -1))))) {
          return each;
        }
      }
      throw Refusal.misuse(
          place
              + ": '"
              + text
              + "' is neither router (keeps no data) nor router,storage, to which memds and"
              + " admission may be added");
    }
  }

  /// A node, as every node of its region is told.
  ///
  /// @param zone that it is in
  /// @param host where it listens for other nodes
  public record Peer(String zone, String host, int port) {
    /// Rejects a wildcard address, with which every node would connect to its own machine.
    void requireConnectable(String place, String fix) throws Refusal {
      if (WILDCARD.matcher(host).matches()) {
        throw Refusal.misuse(place + ": cannot publish the wildcard address " + this + "; " + fix);
      }
    }

    @Override
    public String toString() {
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
  }

  /// Files in PEM form.
  ///
  /// @param authority that issues the certificates of the region's nodes
  public record Tls(Path certificate, Path key, Path authority) {}

  /// One that does everything.
  public RegionMember(
      int number,
      SortedMap<Integer, Peer> nodes,
      List<InetSocketAddress> joins,
      @Nullable Tls tls) {
    this(number, nodes, joins, tls, Roles.ALL, null);
  }

  public RegionMember {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    joins = List.copyOf(joins);
  }

  public boolean onlyRoutes() {
    return roles == Roles.ROUTER;
  }

  /// Whether others ask this one where partitions are.
  public boolean keepsMap() {
    return roles == Roles.ALL || roles == Roles.MEMDS;
  }

  /// Whether this one is a server of global admission control.
  public boolean admits() {
    return roles == Roles.ALL || roles == Roles.ADMISSION;
  }

  /// Whether other processes have a part in the region.
  public boolean isShared() {
    return nodes.size() > 1 || !joins.isEmpty();
  }

  public Peer self() {
    return peer(number);
  }

  /// The resolved address that the node port binds to; null for a router, which has no node port.
  public @Nullable InetSocketAddress bindAddress() {
    if (onlyRoutes()) {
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

  /// One that only routes.
  ///
  /// @param number 0: one that is drawn
  /// @param zone the setting that names it
  static RegionMember router(
      int number, Setting zone, List<InetSocketAddress> joins, @Nullable Tls tls) throws Refusal {
    int own = number == 0 ? new SecureRandom().nextInt(DRAWN_FROM, NUMBER_MAX + 1) : number;
    Peer self = new Peer(zone.matching(ZONE, "a zone's name (small letters and digits)"), "", 0);
    return new RegionMember(own, new TreeMap<>(Map.of(own, self)), joins, tls, Roles.ROUTER, null);
  }

  /// @param text addresses that are separated by commas
  /// @param place that it came from
  /// @return not resolved
  static List<InetSocketAddress> addresses(String text, String place) throws Refusal {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (String each : text.split(",", -1)) {
      addresses.add(address(each, place));
    }
    return addresses;
  }

  /// Parses `host:port` without resolving the host.
  static InetSocketAddress address(String text, String place) throws Refusal {
    Matcher matcher = ADDRESS.matcher(text.strip());
    if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > PORT_MAX) {
      throw Refusal.misuse(place + ": '" + text.strip() + "' is not an address (host:port)");
    }
    String host = matcher.group(1).replace("[", "").replace("]", "");
    return InetSocketAddress.createUnresolved(host, Integer.parseInt(matcher.group(2)));
  }

  /// @param text nodes that are separated by commas
  /// @param place that it came from
  static SortedMap<Integer, Peer> parse(String text, String place) throws Refusal {
    SortedMap<Integer, Peer> nodes = new TreeMap<>();
    for (String each : text.split(",", -1)) {
      Matcher matcher = PEER.matcher(each.strip());
      if (!matcher.matches()
          || Integer.parseInt(matcher.group(1)) > NUMBER_MAX
          || Integer.parseInt(matcher.group(4)) > PORT_MAX) {
        throw Refusal.misuse(place + ": '" + each.strip() + "' is not a node (" + FORM + ")");
      }
      String host = matcher.group(3).replace("[", "").replace("]", "");
      Peer peer = new Peer(matcher.group(2), host, Integer.parseInt(matcher.group(4)));
      if (nodes.containsValue(peer)
          || nodes.put(Integer.parseInt(matcher.group(1)), peer) != null) {
        throw Refusal.misuse(place + " names a number or an address twice: " + each.strip());
      }
    }
    return nodes;
  }
}
