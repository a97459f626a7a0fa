package dev.evenkeel.config;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.data.model.Partitioning;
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
public final class SettingsReader {
  public static final String BIND = "bind";
  public static final String PORT = "port";
  public static final String DATA_DIR = "data-dir";
  public static final String IN_MEMORY = "in-memory";
  public static final String REGION = "region";
  public static final String ZONES = "zones";
  public static final String INDEX_WAIT = "index-wait";
  public static final String PARTITIONS = "partitions";
  public static final String PARTITION_MAX = "partition-max";
  public static final String COPY_MAX = "copy-max";
  public static final String CAPACITY = "capacity";
  public static final String ARCHIVE = "archive";
  public static final String ARCHIVE_ENDPOINT = "archive-endpoint";
  public static final String ARCHIVE_MAX = "archive-max";
  public static final String ARCHIVE_BACKLOG_MAX = "archive-backlog-max";
  public static final String ARCHIVE_FULL = "archive-full";
  public static final String ARCHIVE_COMPARED = "archive-compared";

  public static final String CERT = "cert";
  public static final String KEY = "key";
  public static final String CORS_ORIGIN = "cors-origin";

  public static final String NODE = "node";
  public static final String NODES = "nodes";
  public static final String JOIN = "join";
  public static final String ZONE = "zone";
  public static final String LISTEN = "listen";
  public static final String ADVERTISE = "advertise";
  public static final String ROLES = "roles";
  public static final String NODE_CERT = "node-cert";
  public static final String NODE_KEY = "node-key";
  public static final String NODE_CA = "node-ca";

  public static final String READY_FILE = "ready-file";
  public static final String EXIT_WITH_PARENT = "exit-with-parent";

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
  public static final String CONFIG = "config";
  private static final Path CONFIG_DEFAULT = Path.of("evenkeel.properties");

  /// The name that Windows Notepad gives the file, with an extension that Explorer hides.
  private static final Path CONFIG_RENAMED = Path.of("evenkeel.properties.txt");

  private static final int PORT_MAX = 65_535;
  private static final int NODE_MAX = 65_535;

  /// Well below the request timeout of clients.
  private static final int INDEX_WAIT_MILLIS_MAX = 5_000;

  /// Enough partitions for the initial throughput of an on-demand table.
  private static final String PARTITIONS_ON_DEMAND = "4";

  private static final long PARTITION_BYTES_MIN = 1 << 20;
  private static final long COPIED_MIN = 1 << 20;

  private static final Pattern CAPACITY_FORM = Pattern.compile("enforce|count");
  private static final Pattern ZONES_FORM = Pattern.compile("[13]");
  private static final Pattern REGION_FORM = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");

  private static final String SINGLE_PROCESS_ONLY =
      " applies only to a single-process cluster (without --node)";

  private static final List<String> TLS = List.of(NODE_CERT, NODE_KEY, NODE_CA);

  /// The settings that identify a node when it joins a cluster.
  private static final List<String> SELF = List.of(NODE, ZONE, LISTEN);

  private final Map<String, String> flags;
  private final Map<String, String> variables;

  /// The settings in the configuration file; null until it has been read.
  private @Nullable Map<String, SettingValue> file;

  /// @param flags the command-line flags, by name without leading dashes
  /// @param variables the environment variables
  public SettingsReader(Map<String, String> flags, Map<String, String> variables) {
    this.flags = flags;
    this.variables = variables;
  }

  /// @throws Refusal if a value is invalid; the message names its source
  public Settings read() throws CommandException {
    Map<String, SettingValue> file = file();
    @Nullable MemberSettings member = member(file);
    boolean inMemory = find(IN_MEMORY, "false", file).bool();
    Path dataDirectory = find(DATA_DIR, "evenkeel-data", file).path();
    ArchiveLocation archive = archive(file, member, inMemory ? null : dataDirectory);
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
  public SupervisorSettings supervision() throws CommandException {
    Map<String, SettingValue> file = file();
    SettingValue readyFile = find(READY_FILE, "", file);
    return new SupervisorSettings(
        readyFile.value().isEmpty() ? null : readyFile.path(),
        find(EXIT_WITH_PARENT, "false", file).bool());
  }

  /// Reads `--index-wait`. Waiting is possible only in a single-process cluster, where all commits
  /// are known locally.
  private Duration indexWait(Map<String, SettingValue> file, @Nullable MemberSettings member)
      throws CommandException {
    boolean isMultiNode = member != null && member.isMultiNode();
    String defaultValue = isMultiNode ? "0" : Long.toString(Settings.INDEX_WAIT.toMillis());
    SettingValue found = find(INDEX_WAIT, defaultValue, file);
    Duration wait = Duration.ofMillis(found.integer(INDEX_WAIT_MILLIS_MAX));
    if (isMultiNode && !wait.isZero()) {
      throw CommandException.usage(
          found.source()
              + " applies only to a single-process cluster; it must be 0 in a multi-node cluster");
    }
    return wait;
  }

  /// Reads `--partitions`. A single process gains nothing from several partitions, unless
  /// per-partition throughput limits are enforced.
  private int partitions(Map<String, SettingValue> file, @Nullable MemberSettings member)
      throws CommandException {
    boolean needsSeveral =
        (member != null && member.isMultiNode()) || capacity(file) == CapacityMode.ENFORCE;
    SettingValue found = find(PARTITIONS, needsSeveral ? PARTITIONS_ON_DEMAND : "1", file);
    int count = found.integer(Partitioning.COUNT_MAX);
    if (count == 0) {
      throw CommandException.usage(found.source() + ": must be at least 1");
    }
    return count;
  }

  private long partitionBytesMax(Map<String, SettingValue> file) throws CommandException {
    SettingValue found = find(PARTITION_MAX, Long.toString(Settings.PARTITION_BYTES_MAX), file);
    long bytes = found.bytes();
    if (bytes > 0 && bytes < PARTITION_BYTES_MIN) {
      throw CommandException.usage(found.source() + ": must be at least 1 MB, or 0 for no limit");
    }
    return bytes;
  }

  private long copiedPerSecond(Map<String, SettingValue> file) throws CommandException {
    SettingValue found = find(COPY_MAX, Long.toString(Settings.COPIED_PER_SECOND), file);
    long bytes = found.bytes();
    if (bytes < COPIED_MIN) {
      throw CommandException.usage(found.source() + ": must be at least 1 MB per second");
    }
    return bytes;
  }

  private CapacityMode capacity(Map<String, SettingValue> file) throws CommandException {
    SettingValue found = find(CAPACITY, "", file);
    return found.value().isEmpty()
        ? CapacityMode.AS_FOUNDED
        : CapacityMode.valueOf(
            found.matching(CAPACITY_FORM, "enforce or count").toUpperCase(Locale.ROOT));
  }

  /// Reads the archive location. A multi-node cluster has no default, because its nodes must share
  /// the archive.
  ///
  /// @param dataDirectory the data directory, or null for an in-memory cluster
  private ArchiveLocation archive(
      Map<String, SettingValue> file, @Nullable MemberSettings member, @Nullable Path dataDirectory)
      throws CommandException {
    SettingValue found = find(ARCHIVE, "", file);
    SettingValue endpoint = find(ARCHIVE_ENDPOINT, "", file);
    if (found.value().isEmpty()) {
      ArchiveSetting.requireNoEndpoint(endpoint);
      return member == null ? Settings.defaultArchive(dataDirectory) : new ArchiveLocation.None();
    }
    if (dataDirectory == null) {
      throw CommandException.usage(found.source() + " cannot be used with --in-memory");
    }
    return ArchiveSetting.read(found, endpoint);
  }

  private @Nullable ServerTls serverTls(Map<String, SettingValue> file) throws CommandException {
    SettingValue certificate = find(CERT, "", file);
    SettingValue key = find(KEY, "", file);
    if (!certificate.value().isEmpty()) {
      return new ServerTls(
          certificate.path(), key.value().isEmpty() ? certificate.path() : key.path());
    }
    if (!key.value().isEmpty()) {
      throw CommandException.usage(key.source() + " requires a certificate; pass --cert");
    }
    return null;
  }

  private @Nullable MemberSettings member(Map<String, SettingValue> file) throws CommandException {
    SettingValue node = find(NODE, "", file);
    SettingValue nodes = find(NODES, "", file);
    SettingValue join = find(JOIN, "", file);
    if (!join.value().isEmpty()) {
      return joining(join, file);
    }
    rejectIfSet(file, " requires --join", List.of(ZONE, ADVERTISE, ROLES));
    if (node.value().isEmpty() && nodes.value().isEmpty()) {
      rejectIfSet(file, " applies only to a multi-node cluster; pass --node and --nodes", TLS);
      rejectIfSet(
          file, " requires --nodes or --join; the client address is --bind", List.of(LISTEN));
      return null;
    }
    if (node.value().isEmpty() || nodes.value().isEmpty()) {
      throw CommandException.usage(
          "--node and --nodes must be used together: "
              + (node.value().isEmpty() ? "--node" : "--nodes")
              + " is missing");
    }
    rejectIfSet(file, SINGLE_PROCESS_ONLY, List.of(ZONES, IN_MEMORY));
    int number = node.integer(NODE_MAX);
    SortedMap<Integer, MemberSettings.Peer> all =
        MemberSettings.parse(nodes.value(), nodes.source());
    if (!all.containsKey(number)) {
      throw CommandException.usage(
          node.source() + ": node " + number + " is not one of --nodes " + all.keySet());
    }
    for (MemberSettings.Peer peer : all.values()) {
      peer.requireConnectable(
          nodes.source(),
          "list the address that other nodes connect to, and pass the wildcard to --listen");
    }
    SettingValue listen = find(LISTEN, "", file);
    return new MemberSettings(
        number,
        all,
        List.of(),
        tls(file),
        MemberSettings.Roles.ALL,
        listen.value().isEmpty() ? null : MemberSettings.address(listen.value(), listen.source()));
  }

  private MemberSettings joining(SettingValue join, Map<String, SettingValue> file)
      throws CommandException {
    rejectIfSet(file, " bootstraps a cluster and cannot be used with --join", List.of(NODES));
    rejectIfSet(file, SINGLE_PROCESS_ONLY, List.of(ZONES, IN_MEMORY));
    SettingValue wanted = find(ROLES, MemberSettings.Roles.ALL.toString(), file);
    MemberSettings.Roles roles = MemberSettings.Roles.parse(wanted.value(), wanted.source());
    if (roles == MemberSettings.Roles.ROUTER) {
      return router(join, file);
    }
    for (String name : SELF) {
      if (find(name, "", file).value().isEmpty()) {
        throw CommandException.usage(
            "--join requires --node (this node's number), --zone and --listen (host:port for other nodes): --"
                + name
                + " is missing");
      }
    }
    int number = find(NODE, "", file).integer(NODE_MAX);
    SettingValue listen = find(LISTEN, "", file);
    SettingValue advertise = find(ADVERTISE, "", file);
    boolean isAdvertised = !advertise.value().isEmpty();
    SettingValue published = isAdvertised ? advertise : listen;
    MemberSettings.address(published.value(), published.source());
    String self = number + "=" + find(ZONE, "", file).value() + "@" + published.value().strip();
    MemberSettings member =
        new MemberSettings(
            number,
            MemberSettings.parse(self, "--node, --zone and --listen"),
            MemberSettings.addresses(join.value(), join.source()),
            tls(file),
            roles,
            isAdvertised ? MemberSettings.address(listen.value(), listen.source()) : null);
    member
        .self()
        .requireConnectable(
            published.source(),
            "pass --advertise HOST:PORT with the address that other nodes connect to");
    return member;
  }

  private MemberSettings router(SettingValue join, Map<String, SettingValue> file)
      throws CommandException {
    rejectIfSet(
        file,
        " cannot be used with --roles router: other nodes do not connect to a router",
        List.of(LISTEN, ADVERTISE));
    SettingValue zone = find(ZONE, "", file);
    if (zone.value().isEmpty()) {
      throw CommandException.usage(
          "--roles router requires --zone, because a router prefers replicas in its own zone");
    }
    SettingValue node = find(NODE, "", file);
    MemberSettings.@Nullable Tls tls = tls(file);
    if (tls != null && node.value().isEmpty()) {
      throw CommandException.usage(
          "--node is missing: it must match the node number in the certificate");
    }
    return MemberSettings.router(
        node.value().isEmpty() ? 0 : node.integer(NODE_MAX),
        zone,
        MemberSettings.addresses(join.value(), join.source()),
        tls);
  }

  private void rejectIfSet(Map<String, SettingValue> file, String reason, List<String> names)
      throws CommandException {
    for (String name : names) {
      SettingValue found = find(name, "", file);
      if (!found.value().isEmpty() && !found.value().equalsIgnoreCase("false")) {
        throw CommandException.usage(found.source() + reason);
      }
    }
  }

  private MemberSettings.@Nullable Tls tls(Map<String, SettingValue> file) throws CommandException {
    List<SettingValue> files = new ArrayList<>();
    for (String name : TLS) {
      files.add(find(name, "", file));
    }
    if (files.stream().allMatch(found -> found.value().isEmpty())) {
      return null;
    }
    if (files.stream().anyMatch(found -> found.value().isEmpty())) {
      throw CommandException.usage("--node-cert, --node-key and --node-ca must be used together");
    }
    return new MemberSettings.Tls(files.get(0).path(), files.get(1).path(), files.get(2).path());
  }

  private SettingValue find(String name, String defaultValue, Map<String, SettingValue> file) {
    String flag = flags.get(name);
    if (flag != null) {
      return new SettingValue("--" + name, flag);
    }
    String variable = variables.get(variable(name));
    if (variable != null) {
      return new SettingValue(variable(name), variable);
    }
    return file.getOrDefault(name, new SettingValue("default of --" + name, defaultValue));
  }

  private Map<String, SettingValue> file() throws CommandException {
    @Nullable Map<String, SettingValue> known = file;
    if (known == null) {
      known = readFile();
      file = known;
    }
    return known;
  }

  private Map<String, SettingValue> readFile() throws CommandException {
    SettingValue named = find(CONFIG, "", Map.of());
    Path path = named.value().isEmpty() ? CONFIG_DEFAULT : named.path();
    if (named.value().isEmpty() && !Files.exists(path)) {
      if (Files.exists(CONFIG_RENAMED)) {
        throw CommandException.usage(
            CONFIG_RENAMED
                + " has an extra .txt extension, probably added by an editor; rename it to "
                + CONFIG_DEFAULT);
      }
      return Map.of();
    }
    return SettingsFile.read(path, NAMES);
  }

  private static String variable(String name) {
    return "EVENKEEL_" + name.replace('-', '_').toUpperCase(Locale.ROOT);
  }
}
