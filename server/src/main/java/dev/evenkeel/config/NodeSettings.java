package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.list;
import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.toggle;
import static dev.evenkeel.config.SettingKey.value;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The settings that make a process a node of a multi-node cluster, and describe its zones.
public final class NodeSettings {
  static final String SINGLE_PROCESS_ONLY =
      " applies only to a single-process cluster (without --node)";

  /// A leader must renew its lease with another zone well before the lease ends, or it stops
  /// serving. The round trip is therefore limited to a tenth of the lease.
  private static final Duration ROUND_TRIP_MAX = Duration.ofMillis(200);

  static final SettingTopic TOPIC = new SettingTopic("Cluster");

  public static final SettingKey<Integer> NODE =
      TOPIC.everyday(
          optional("node", "N", value -> value.integer(MemberSettings.NUMBER_MAX)),
          "Run as node N of a multi-node cluster. Each node needs its own data directory.");

  public static final SettingKey<SortedMap<Integer, MemberSettings.Peer>> NODES =
      TOPIC.everyday(
          optional("nodes", "LIST", MemberSettings::peers),
          "Bootstrap a cluster of these nodes: a comma-separated list of number=zone@host:port, with the addresses for traffic between nodes.");

  public static final SettingKey<List<InetSocketAddress>> JOIN =
      TOPIC.everyday(
          optional("join", "LIST", MemberSettings::addresses),
          "Join an existing cluster instead of using --nodes: a comma-separated list of host:port of some of its nodes.");

  public static final SettingKey<String> ZONE =
      TOPIC.everyday(
          optional("zone", "NAME", NodeSettings::zone), "With --join: this node's zone.");

  public static final SettingKey<InetSocketAddress> LISTEN =
      TOPIC.everyday(
          optional("listen", "ADDRESS", MemberSettings::address),
          "Listen for other nodes on this host:port. Required with --join (default: this node's entry in --nodes).");

  public static final SettingKey<InetSocketAddress> ADVERTISE =
      TOPIC.add(
          optional("advertise", "ADDRESS", MemberSettings::address),
          "With --join: the host:port that other nodes connect to (default: --listen).");

  public static final SettingKey<Boolean> BOOTSTRAP =
      TOPIC.add(
          toggle("bootstrap"),
          "With --join: bootstrap a cluster if every listed node is running and empty. Pass it to only one node, and list all nodes.");

  public static final SettingKey<MemberSettings.Roles> ROLES =
      TOPIC.add(
          value("roles", "LIST", MemberSettings.Roles.ALL.toString(), MemberSettings.Roles::parse),
          "With --join: this node's roles. Use 'router' for a node that only routes requests and stores no data (default: {default}).");

  public static final SettingKey<Integer> ZONES =
      TOPIC.add(
          value("zones", "N", "3", value -> Integer.valueOf(value.matching("[13]", "1 or 3"))),
          "Number of zones, 1 or 3. A write is acknowledged once a quorum of zones (2 of 3) has synced it (default: {default}, or 1 with --in-memory or --regions).");

  public static final SettingKey<Duration> ZONE_ROUND_TRIP =
      TOPIC.add(
          value("zone-round-trip", "TIME", "0ms", NodeSettings::roundTrip).compared(),
          "Longest normal round trip between two zones, up to 200ms (default: {default}).");

  public static final SettingKey<List<String>> LEADER_ZONES =
      TOPIC.add(
          list("leader-zones", "ZONE", NodeSettings::zones).storedByCluster(),
          "Zones whose nodes should lead, the most preferred first.");

  private NodeSettings() {}

  /// Returns null for a single-process cluster.
  static @Nullable MemberSettings resolve(SettingsReader reader) throws CommandException {
    if (reader.get(ServerSettings.IN_MEMORY) || !reader.get(TestSettings.REGIONS).isEmpty()) {
      reader.setDefault(ZONES, 1);
    }
    if (reader.isSet(JOIN)) {
      reader.reject(" bootstraps a cluster and cannot be used with --join", NODES);
      rejectSingleProcessSettings(reader);
      return reader.get(ROLES) == MemberSettings.Roles.ROUTER ? router(reader) : joining(reader);
    }
    reader.reject(" requires --join", ZONE, ADVERTISE, ROLES, BOOTSTRAP);
    if (reader.isSet(NODE) || reader.isSet(NODES)) {
      return listed(reader);
    }
    reader.reject(
        " applies only to a multi-node cluster; pass --node and --nodes",
        SecuritySettings.NODE_CERT,
        SecuritySettings.NODE_KEY,
        SecuritySettings.NODE_CA);
    reader.reject(" requires --nodes or --join; the client address is --bind", LISTEN);
    return null;
  }

  private static void rejectSingleProcessSettings(SettingsReader reader) throws CommandException {
    reader.reject(
        SINGLE_PROCESS_ONLY, ZONES, ServerSettings.IN_MEMORY, ServerSettings.KEEP_VERSION);
  }

  private static MemberSettings listed(SettingsReader reader) throws CommandException {
    reader.require("--node and --nodes must be used together", NODE, NODES);
    rejectSingleProcessSettings(reader);
    int number = reader.get(NODE);
    SortedMap<Integer, MemberSettings.Peer> all = reader.get(NODES);
    if (!all.containsKey(number)) {
      throw reader.error(NODE, ": node " + number + " is not one of --nodes " + all.keySet());
    }
    for (MemberSettings.Peer peer : all.values()) {
      peer.requireConnectable(
          reader.source(NODES),
          "list the address that other nodes connect to, and pass the wildcard to --listen");
    }
    requireAmong(
        reader.get(LEADER_ZONES), all.values().stream().map(MemberSettings.Peer::zone).toList());
    return new MemberSettings(
        number,
        all,
        List.of(),
        SecuritySettings.nodeTls(reader),
        MemberSettings.Roles.ALL,
        reader.find(LISTEN),
        false);
  }

  private static MemberSettings joining(SettingsReader reader) throws CommandException {
    reader.require(
        "--join requires --node (this node's number), --zone and --listen (host:port for other nodes)",
        NODE,
        ZONE,
        LISTEN);
    int number = reader.get(NODE);
    SettingKey<InetSocketAddress> published = reader.isSet(ADVERTISE) ? ADVERTISE : LISTEN;
    InetSocketAddress address = reader.get(published);
    var self =
        new MemberSettings.Peer(reader.get(ZONE), address.getHostString(), address.getPort());
    if (number == 0) {
      throw reader.error(NODE, ": must be at least 1");
    }
    self.requireConnectable(
        reader.source(published),
        "pass --advertise HOST:PORT with the address that other nodes connect to");
    return new MemberSettings(
        number,
        new TreeMap<>(Map.of(number, self)),
        reader.get(JOIN),
        SecuritySettings.nodeTls(reader),
        reader.get(ROLES),
        reader.isSet(ADVERTISE) ? reader.get(LISTEN) : null,
        reader.get(BOOTSTRAP));
  }

  private static MemberSettings router(SettingsReader reader) throws CommandException {
    String rule = " cannot be used with --roles router: ";
    reader.reject(rule + "other nodes do not connect to a router", LISTEN, ADVERTISE);
    reader.reject(rule + "a router stores no data", BOOTSTRAP);
    if (!reader.isSet(ZONE)) {
      throw CommandException.usage(
          "--roles router requires --zone, because a router prefers replicas in its own zone");
    }
    int number = reader.isSet(NODE) ? reader.get(NODE) : 0;
    return MemberSettings.router(
        number, reader.get(ZONE), reader.get(JOIN), SecuritySettings.nodeTls(reader));
  }

  /// Rejects a leader zone that has no node.
  public static void requireAmong(List<String> leaderZones, Collection<String> zones)
      throws CommandException {
    for (String zone : leaderZones) {
      if (!zones.contains(zone)) {
        String known = String.join(", ", new TreeSet<>(zones));
        throw CommandException.usage(
            "--leader-zones names '" + zone + "', but the zones are " + known);
      }
    }
  }

  private static String zone(SettingValue value) throws CommandException {
    return value.matching(MemberSettings.ZONE, "a valid zone name (lowercase letters and digits)");
  }

  private static List<String> zones(SettingValue list) throws CommandException {
    list.matching(
        "(" + MemberSettings.ZONE + "( *, *" + MemberSettings.ZONE + ")*)?",
        "a list of zones in lower case, such as a,b");
    return list.each(SettingValue::value).stream().distinct().toList();
  }

  private static Duration roundTrip(SettingValue value) throws CommandException {
    Duration time = value.latency();
    if (time.compareTo(ROUND_TRIP_MAX) > 0) {
      throw value.error(" must be at most 200ms; use global tables for more distant sites");
    }
    return time;
  }
}
