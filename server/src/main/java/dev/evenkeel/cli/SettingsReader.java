package dev.evenkeel.cli;

import dev.evenkeel.model.CapacityMode;
import dev.evenkeel.model.Partitioning;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Resolves each setting from, in order of precedence, a flag, an environment variable, the
/// configuration file and the default.
final class SettingsReader {
  static final String BIND = "bind";
  static final String PORT = "port";
  static final String DATA_DIR = "data-dir";
  static final String IN_MEMORY = "in-memory";
  static final String REGION = "region";
  static final String ZONES = "zones";
  static final String INDEX_WAIT = "index-wait";
  static final String PARTITIONS = "partitions";
  static final String PARTITION_MAX = "partition-max";
  static final String COPY_MAX = "copy-max";
  static final String CAPACITY = "capacity";
  static final String ARCHIVE = "archive";
  static final String ARCHIVE_ENDPOINT = "archive-endpoint";
  static final String ARCHIVE_MAX = "archive-max";
  static final String ARCHIVE_BACKLOG_MAX = "archive-backlog-max";
  static final String ARCHIVE_FULL = "archive-full";
  static final String ARCHIVE_COMPARED = "archive-compared";

  static final String CERT = "cert";
  static final String KEY = "key";
  static final String CORS_ORIGIN = "cors-origin";

  static final String NODE = "node";
  static final String NODES = "nodes";
  static final String JOIN = "join";
  static final String ZONE = "zone";
  static final String LISTEN = "listen";
  static final String ADVERTISE = "advertise";
  static final String ROLES = "roles";
  static final String NODE_CERT = "node-cert";
  static final String NODE_KEY = "node-key";
  static final String NODE_CA = "node-ca";

  static final String READY_FILE = "ready-file";
  static final String EXIT_WITH_PARENT = "exit-with-parent";

  private static final List<String> NAMES =
      List.of(
          BIND,
          PORT,
          DATA_DIR,
          IN_MEMORY,
          REGION,
          ZONES,
          INDEX_WAIT,
          PARTITIONS,
          PARTITION_MAX,
          COPY_MAX,
          CAPACITY,
          ARCHIVE,
          ARCHIVE_ENDPOINT,
          ARCHIVE_MAX,
          ARCHIVE_BACKLOG_MAX,
          ARCHIVE_FULL,
          ARCHIVE_COMPARED,
          CERT,
          KEY,
          CORS_ORIGIN,
          NODE,
          NODES,
          JOIN,
          ZONE,
          LISTEN,
          ADVERTISE,
          ROLES,
          NODE_CERT,
          NODE_KEY,
          NODE_CA,
          READY_FILE,
          EXIT_WITH_PARENT);
  static final String CONFIG = "config";
  private static final Path CONFIG_DEFAULT = Path.of("evenkeel.properties");

  /// The name that Windows Notepad gives the file, with an extension that Explorer hides.
  private static final Path CONFIG_RENAMED = Path.of("evenkeel.properties.txt");

  private static final int PORT_MAX = 65_535;
  private static final int NODE_MAX = 65_535;

  /// Well below the request timeout of clients.
  private static final int INDEX_WAIT_MILLIS_MAX = 5_000;

  /// Enough partitions for the initial throughput of an on-demand table.
  private static final String PARTITIONS_ON_DEMAND = "4";

  private static final long PARTITION_BYTES_LEAST = 1 << 20;
  private static final long COPIED_LEAST = 1 << 20;

  private static final Pattern CAPACITY_FORM = Pattern.compile("enforce|count");
  private static final Pattern ZONES_FORM = Pattern.compile("[13]");
  private static final Pattern REGION_FORM = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");

  private static final String OF_ONE_PROCESS = " applies only to a single-process cluster (without --node)";

  private static final List<String> TLS = List.of(NODE_CERT, NODE_KEY, NODE_CA);

  /// The settings that identify a node when it joins a cluster.
  private static final List<String> SELF = List.of(NODE, ZONE, LISTEN);

  private final Map<String, String> flags;
  private final Map<String, String> variables;

  /// The settings in the configuration file; null until it has been read.
  private @Nullable Map<String, Setting> file;

  /// @param flags the command-line flags, by name without leading dashes
  /// @param variables the environment variables
  SettingsReader(Map<String, String> flags, Map<String, String> variables) {
    this.flags = flags;
    this.variables = variables;
  }

  /// @throws Refusal if a value is invalid; the message names its source
  Settings read() throws Refusal {
    Map<String, Setting> file = file();
    @Nullable RegionMember member = member(file);
    boolean inMemory = find(IN_MEMORY, "false", file).truth();
    Path dataDirectory = find(DATA_DIR, "evenkeel-data", file).path();
    ArchivePlace archive = archive(file, member, inMemory ? null : dataDirectory);
    return new Settings(
        find(BIND, "127.0.0.1", file).nonEmpty(),
        find(PORT, "8000", file).integer(PORT_MAX),
        dataDirectory,
        inMemory,
        find(REGION, "local", file)
            .matching(REGION_FORM, "a valid region name (lowercase letters, digits and dashes)"),
        Integer.parseInt(find(ZONES, inMemory ? "1" : "3", file).matching(ZONES_FORM, "1 or 3")),
        indexWait(file, member),
        partitions(file, member),
        partitionBytesMax(file),
        copiedPerSecond(file),
        capacity(file),
        archive,
        ArchiveLimits.read(
            archive,
            find(ARCHIVE_MAX, "", file),
            find(ARCHIVE_BACKLOG_MAX, "", file),
            find(ARCHIVE_FULL, "", file),
            find(ARCHIVE_COMPARED, "", file)),
        serverTls(file),
        member,
        CorsSetting.read(find(CORS_ORIGIN, "", file)));
  }

  /// @throws Refusal if a value is invalid; the message names its source
  Supervision supervision() throws Refusal {
    Map<String, Setting> file = file();
    Setting readyFile = find(READY_FILE, "", file);
    return new Supervision(
        readyFile.value().isEmpty() ? null : readyFile.path(),
        find(EXIT_WITH_PARENT, "false", file).truth());
  }

  /// Reads `--index-wait`. Waiting is possible only in a single-process cluster, where all commits
  /// are known locally.
  private Duration indexWait(Map<String, Setting> file, @Nullable RegionMember member)
      throws Refusal {
    boolean isShared = member != null && member.isShared();
    String otherwise = isShared ? "0" : Long.toString(Settings.INDEX_WAIT.toMillis());
    Setting found = find(INDEX_WAIT, otherwise, file);
    Duration wait = Duration.ofMillis(found.integer(INDEX_WAIT_MILLIS_MAX));
    if (isShared && !wait.isZero()) {
      throw Refusal.misuse(
          found.place() + " applies only to a single-process cluster; it must be 0 in a multi-node cluster");
    }
    return wait;
  }

  /// Reads `--partitions`. A single process gains nothing from several partitions, unless
  /// per-partition throughput limits are enforced.
  private int partitions(Map<String, Setting> file, @Nullable RegionMember member) throws Refusal {
    boolean needsSeveral =
        (member != null && member.isShared()) || capacity(file) == CapacityMode.ENFORCE;
    Setting found = find(PARTITIONS, needsSeveral ? PARTITIONS_ON_DEMAND : "1", file);
    int count = found.integer(Partitioning.COUNT_MAX);
    if (count == 0) {
      throw Refusal.misuse(found.place() + ": must be at least 1");
    }
    return count;
  }

  private long partitionBytesMax(Map<String, Setting> file) throws Refusal {
    Setting found = find(PARTITION_MAX, Long.toString(Settings.PARTITION_BYTES_MAX), file);
    long bytes = found.bytes();
    if (bytes > 0 && bytes < PARTITION_BYTES_LEAST) {
      throw Refusal.misuse(found.place() + ": must be at least 1 MB, or 0 for no limit");
    }
    return bytes;
  }

  private long copiedPerSecond(Map<String, Setting> file) throws Refusal {
    Setting found = find(COPY_MAX, Long.toString(Settings.COPIED_PER_SECOND), file);
    long bytes = found.bytes();
    if (bytes < COPIED_LEAST) {
      throw Refusal.misuse(found.place() + ": must be at least 1 MB per second");
    }
    return bytes;
  }

  private CapacityMode capacity(Map<String, Setting> file) throws Refusal {
    Setting found = find(CAPACITY, "", file);
    return found.value().isEmpty()
        ? CapacityMode.AS_FOUNDED
        : CapacityMode.valueOf(
            found.matching(CAPACITY_FORM, "enforce or count").toUpperCase(Locale.ROOT));
  }

  /// Reads the archive location. A multi-node cluster has no default, because its nodes must share
  /// the archive.
  ///
  /// @param dataDirectory the data directory, or null for an in-memory cluster
  private ArchivePlace archive(
      Map<String, Setting> file, @Nullable RegionMember member, @Nullable Path dataDirectory)
      throws Refusal {
    Setting found = find(ARCHIVE, "", file);
    Setting endpoint = find(ARCHIVE_ENDPOINT, "", file);
    if (found.value().isEmpty()) {
      ArchiveSetting.refuseWithoutBucket(endpoint);
      return member == null ? Settings.archiveOf(dataDirectory) : new ArchivePlace.Nowhere();
    }
    if (dataDirectory == null) {
      throw Refusal.misuse(found.place() + " cannot be used with --in-memory");
    }
    return ArchiveSetting.read(found, endpoint);
  }

  private @Nullable ServerTls serverTls(Map<String, Setting> file) throws Refusal {
    Setting certificate = find(CERT, "", file);
    Setting key = find(KEY, "", file);
    if (!certificate.value().isEmpty()) {
      return new ServerTls(
          certificate.path(), key.value().isEmpty() ? certificate.path() : key.path());
    }
    if (!key.value().isEmpty()) {
      throw Refusal.misuse(key.place() + " requires a certificate; pass --cert");
    }
    return null;
  }

  private @Nullable RegionMember member(Map<String, Setting> file) throws Refusal {
    Setting node = find(NODE, "", file);
    Setting nodes = find(NODES, "", file);
    Setting join = find(JOIN, "", file);
    if (!join.value().isEmpty()) {
      return joining(join, file);
    }
    refuseAny(
        file,
        " requires --join",
        List.of(ZONE, ADVERTISE, ROLES));
    if (node.value().isEmpty() && nodes.value().isEmpty()) {
      refuseAny(file, " applies only to a multi-node cluster; pass --node and --nodes", TLS);
      refuseAny(file, " requires --nodes or --join; the client address is --bind", List.of(LISTEN));
      return null;
    }
    if (node.value().isEmpty() || nodes.value().isEmpty()) {
      throw Refusal.misuse(
          "--node and --nodes must be used together: "
              + (node.value().isEmpty() ? "--node" : "--nodes")
              + " is missing");
    }
    refuseAny(file, OF_ONE_PROCESS, List.of(ZONES, IN_MEMORY));
    int number = node.integer(NODE_MAX);
    SortedMap<Integer, RegionMember.Peer> all = RegionMember.parse(nodes.value(), nodes.place());
    if (!all.containsKey(number)) {
      throw Refusal.misuse(
          node.place() + ": node " + number + " is not one of --nodes " + all.keySet());
    }
    for (RegionMember.Peer peer : all.values()) {
      peer.requireConnectable(
          nodes.place(),
          "list the address that other nodes connect to, and pass the wildcard to --listen");
    }
    Setting listen = find(LISTEN, "", file);
    return new RegionMember(
        number,
        all,
        List.of(),
        tls(file),
        RegionMember.Roles.ALL,
        listen.value().isEmpty() ? null : RegionMember.address(listen.value(), listen.place()));
  }

  private RegionMember joining(Setting join, Map<String, Setting> file) throws Refusal {
    refuseAny(
        file, " bootstraps a cluster and cannot be used with --join", List.of(NODES));
    refuseAny(file, OF_ONE_PROCESS, List.of(ZONES, IN_MEMORY));
    Setting wanted = find(ROLES, RegionMember.Roles.ALL.toString(), file);
    RegionMember.Roles roles = RegionMember.Roles.parse(wanted.value(), wanted.place());
    if (roles == RegionMember.Roles.ROUTER) {
      return router(join, file);
    }
    for (String name : SELF) {
      if (find(name, "", file).value().isEmpty()) {
        throw Refusal.misuse(
            "--join requires --node (this node's number), --zone and --listen (host:port for other nodes): --"
                + name
                + " is missing");
      }
    }
    int number = find(NODE, "", file).integer(NODE_MAX);
    Setting listen = find(LISTEN, "", file);
    Setting advertise = find(ADVERTISE, "", file);
    boolean isAdvertised = !advertise.value().isEmpty();
    Setting published = isAdvertised ? advertise : listen;
    RegionMember.address(published.value(), published.place());
    String self = number + "=" + find(ZONE, "", file).value() + "@" + published.value().strip();
    RegionMember member =
        new RegionMember(
            number,
            RegionMember.parse(self, "--node, --zone and --listen"),
            RegionMember.addresses(join.value(), join.place()),
            tls(file),
            roles,
            isAdvertised ? RegionMember.address(listen.value(), listen.place()) : null);
    member
        .self()
        .requireConnectable(
            published.place(),
            "pass --advertise HOST:PORT with the address that other nodes connect to");
    return member;
  }

  private RegionMember router(Setting join, Map<String, Setting> file) throws Refusal {
    refuseAny(
        file,
        " cannot be used with --roles router: other nodes do not connect to a router",
        List.of(LISTEN, ADVERTISE));
    Setting zone = find(ZONE, "", file);
    if (zone.value().isEmpty()) {
      throw Refusal.misuse("--roles router requires --zone, because a router prefers replicas in its own zone");
    }
    Setting node = find(NODE, "", file);
    RegionMember.@Nullable Tls tls = tls(file);
    if (tls != null && node.value().isEmpty()) {
      throw Refusal.misuse("--node is missing: it must match the node number in the certificate");
    }
    return RegionMember.router(
        node.value().isEmpty() ? 0 : node.integer(NODE_MAX),
        zone,
        RegionMember.addresses(join.value(), join.place()),
        tls);
  }

  private void refuseAny(Map<String, Setting> file, String why, List<String> names) throws Refusal {
    for (String name : names) {
      Setting found = find(name, "", file);
      if (!found.value().isEmpty() && !found.value().equalsIgnoreCase("false")) {
        throw Refusal.misuse(found.place() + why);
      }
    }
  }

  private RegionMember.@Nullable Tls tls(Map<String, Setting> file) throws Refusal {
    List<Setting> files = new ArrayList<>();
    for (String name : TLS) {
      files.add(find(name, "", file));
    }
    if (files.stream().allMatch(found -> found.value().isEmpty())) {
      return null;
    }
    if (files.stream().anyMatch(found -> found.value().isEmpty())) {
      throw Refusal.misuse("--node-cert, --node-key and --node-ca must be used together");
    }
    return new RegionMember.Tls(files.get(0).path(), files.get(1).path(), files.get(2).path());
  }

  private Setting find(String name, String otherwise, Map<String, Setting> file) {
    String flag = flags.get(name);
    if (flag != null) {
      return new Setting("--" + name, flag);
    }
    String variable = variables.get(variable(name));
    if (variable != null) {
      return new Setting(variable(name), variable);
    }
    return file.getOrDefault(name, new Setting("default of --" + name, otherwise));
  }

  private Map<String, Setting> file() throws Refusal {
    @Nullable Map<String, Setting> known = file;
    if (known == null) {
      known = readFile();
      file = known;
    }
    return known;
  }

  private Map<String, Setting> readFile() throws Refusal {
    Setting named = find(CONFIG, "", Map.of());
    Path path = named.value().isEmpty() ? CONFIG_DEFAULT : named.path();
    if (named.value().isEmpty() && !Files.exists(path)) {
      if (Files.exists(CONFIG_RENAMED)) {
        throw Refusal.misuse(
            CONFIG_RENAMED + " has an extra .txt extension, probably added by an editor; rename it to " + CONFIG_DEFAULT);
      }
      return Map.of();
    }
    return SettingsFile.read(path, NAMES);
  }

  private static String variable(String name) {
    return "EVENKEEL_" + name.replace('-', '_').toUpperCase(Locale.ROOT);
  }
}
