package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKeys.ADVERTISE;
import static dev.evenkeel.config.SettingKeys.ALARM_WEBHOOK;
import static dev.evenkeel.config.SettingKeys.ALERTMANAGER;
import static dev.evenkeel.config.SettingKeys.ALLOW_ANONYMOUS;
import static dev.evenkeel.config.SettingKeys.ALLOW_PLAINTEXT;
import static dev.evenkeel.config.SettingKeys.ARCHIVE;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_BACKLOG_MAX;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_COMPARED;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_FULL;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_INTERVAL;
import static dev.evenkeel.config.SettingKeys.ARCHIVE_MAX;
import static dev.evenkeel.config.SettingKeys.AUDIT_LOG;
import static dev.evenkeel.config.SettingKeys.AVAILABILITY_DAYS;
import static dev.evenkeel.config.SettingKeys.AVAILABILITY_TARGET;
import static dev.evenkeel.config.SettingKeys.BACKUP_MAX;
import static dev.evenkeel.config.SettingKeys.BIND;
import static dev.evenkeel.config.SettingKeys.BOOTSTRAP;
import static dev.evenkeel.config.SettingKeys.BUCKETS;
import static dev.evenkeel.config.SettingKeys.BUCKETS_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.CAPACITY;
import static dev.evenkeel.config.SettingKeys.CERT;
import static dev.evenkeel.config.SettingKeys.CLIENT_URL;
import static dev.evenkeel.config.SettingKeys.CONFIG;
import static dev.evenkeel.config.SettingKeys.COPY_MAX;
import static dev.evenkeel.config.SettingKeys.CORS_ORIGIN;
import static dev.evenkeel.config.SettingKeys.DATA_DIR;
import static dev.evenkeel.config.SettingKeys.ENCRYPTED_VOLUMES;
import static dev.evenkeel.config.SettingKeys.ENCRYPTION_KEYS;
import static dev.evenkeel.config.SettingKeys.ENCRYPTION_KEYS_COMMAND;
import static dev.evenkeel.config.SettingKeys.EXIT_WITH_PARENT;
import static dev.evenkeel.config.SettingKeys.FUNCTIONS;
import static dev.evenkeel.config.SettingKeys.FUNCTION_CONCURRENCY;
import static dev.evenkeel.config.SettingKeys.FUNCTION_TIMEOUT;
import static dev.evenkeel.config.SettingKeys.INDEX_WAIT;
import static dev.evenkeel.config.SettingKeys.INIT;
import static dev.evenkeel.config.SettingKeys.INITIAL_KEY_ID;
import static dev.evenkeel.config.SettingKeys.INITIAL_KEY_SECRET;
import static dev.evenkeel.config.SettingKeys.INITIAL_KEY_SECRET_FILE;
import static dev.evenkeel.config.SettingKeys.IN_MEMORY;
import static dev.evenkeel.config.SettingKeys.JOIN;
import static dev.evenkeel.config.SettingKeys.KEEP_VERSION;
import static dev.evenkeel.config.SettingKeys.KEY;
import static dev.evenkeel.config.SettingKeys.KINESIS_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.KINESIS_PROFILE;
import static dev.evenkeel.config.SettingKeys.KINESIS_STREAMS;
import static dev.evenkeel.config.SettingKeys.LATENCY_TARGET;
import static dev.evenkeel.config.SettingKeys.LEADER_ZONES;
import static dev.evenkeel.config.SettingKeys.LIKE_AWS;
import static dev.evenkeel.config.SettingKeys.LISTEN;
import static dev.evenkeel.config.SettingKeys.LOAD_BALANCER;
import static dev.evenkeel.config.SettingKeys.LOG_LEVEL;
import static dev.evenkeel.config.SettingKeys.MEMORY;
import static dev.evenkeel.config.SettingKeys.METRICS_TABLES_MAX;
import static dev.evenkeel.config.SettingKeys.MONITORING_KEY_ID;
import static dev.evenkeel.config.SettingKeys.MONITORING_KEY_SECRET_FILE;
import static dev.evenkeel.config.SettingKeys.NODE;
import static dev.evenkeel.config.SettingKeys.NODES;
import static dev.evenkeel.config.SettingKeys.NODE_CA;
import static dev.evenkeel.config.SettingKeys.NODE_CERT;
import static dev.evenkeel.config.SettingKeys.NODE_KEY;
import static dev.evenkeel.config.SettingKeys.NO_CANARY;
import static dev.evenkeel.config.SettingKeys.NO_MITIGATION;
import static dev.evenkeel.config.SettingKeys.OTLP_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.OTLP_TRACES;
import static dev.evenkeel.config.SettingKeys.PARTITIONS;
import static dev.evenkeel.config.SettingKeys.PARTITION_MAX;
import static dev.evenkeel.config.SettingKeys.PORT;
import static dev.evenkeel.config.SettingKeys.PRIVATE_MONITORING;
import static dev.evenkeel.config.SettingKeys.PROXY_SECRET_FILE;
import static dev.evenkeel.config.SettingKeys.READY_FILE;
import static dev.evenkeel.config.SettingKeys.REBUILD_AFTER;
import static dev.evenkeel.config.SettingKeys.REGION;
import static dev.evenkeel.config.SettingKeys.REGIONS;
import static dev.evenkeel.config.SettingKeys.RESTORE_SOURCES;
import static dev.evenkeel.config.SettingKeys.RESTORE_SOURCES_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.RESTORE_SOURCES_KEYS;
import static dev.evenkeel.config.SettingKeys.ROLES;
import static dev.evenkeel.config.SettingKeys.ROOT_STATUS;
import static dev.evenkeel.config.SettingKeys.SCRUB_INTERVAL;
import static dev.evenkeel.config.SettingKeys.SCRUB_MAX;
import static dev.evenkeel.config.SettingKeys.SHARD_LIFETIME;
import static dev.evenkeel.config.SettingKeys.SHORT_RETENTION;
import static dev.evenkeel.config.SettingKeys.SLOW_REQUEST;
import static dev.evenkeel.config.SettingKeys.SQS_ENDPOINT;
import static dev.evenkeel.config.SettingKeys.SQS_PROFILE;
import static dev.evenkeel.config.SettingKeys.SQS_QUEUES;
import static dev.evenkeel.config.SettingKeys.STOP_WAIT;
import static dev.evenkeel.config.SettingKeys.TABLES_MAX;
import static dev.evenkeel.config.SettingKeys.TEST_CONTROLS;
import static dev.evenkeel.config.SettingKeys.TTL_DELAY;
import static dev.evenkeel.config.SettingKeys.ZONE;
import static dev.evenkeel.config.SettingKeys.ZONES;
import static dev.evenkeel.config.SettingKeys.ZONE_ROUND_TRIP;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.platform.encryption.KeySource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Resolves each setting from, in order of precedence, a flag, an environment variable, the
/// configuration file and the default, and enforces the rules that involve several settings.
public final class SettingsReader {
  /// The name that Windows Notepad gives the file, with an extension that Explorer hides.
  private static final Path CONFIG_RENAMED = Path.of(CONFIG.defaultValue() + ".txt");

  /// Enough partitions for the initial throughput of an on-demand table.
  private static final int PARTITIONS_ON_DEMAND = 4;

  private static final String SINGLE_PROCESS_ONLY =
      " applies only to a single-process cluster (without --node)";

  private static final List<SettingKey<?>> TLS = List.of(NODE_CERT, NODE_KEY, NODE_CA);

  private final Map<String, String> flags;
  private final Map<String, String> variables;
  private final Map<String, SettingValue> file;

  private SettingsReader(
      Map<String, String> flags, Map<String, String> variables, Map<String, SettingValue> file) {
    this.flags = flags;
    this.variables = variables;
    this.file = file;
  }

  /// Returns a reader of all sources, after loading the configuration file.
  ///
  /// @param flags the command-line flags, by name without leading dashes
  /// @param variables the environment variables
  public static SettingsReader open(Map<String, String> flags, Map<String, String> variables)
      throws CommandException {
    return new SettingsReader(
        flags, variables, new SettingsReader(flags, variables, Map.of()).readFile());
  }

  /// Returns a reader that ignores the environment and the configuration file.
  public static SettingsReader ofFlags(Map<String, String> flags) {
    return new SettingsReader(flags, Map.of(), Map.of());
  }

  /// @throws CommandException if a value is invalid; the message names its source
  public Settings read() throws CommandException {
    @Nullable MemberSettings member = member();
    boolean isMultiNode = member != null && member.isMultiNode();
    boolean inMemory = get(IN_MEMORY);
    if (isSet(MEMORY)) {
      long _ = get(MEMORY);
      // The launcher reads the file with a simpler parser. A limit that it missed has no effect.
      if ("auto".equals(System.getProperty(SettingKeys.MEMORY_PROPERTY))) {
        throw CommandException.usage(
            "the launcher cannot read the setting memory; write it on one line, as in memory=2GB");
      }
    }
    SiteSettings sites = new SiteSettings(get(ZONE_ROUND_TRIP), get(LEADER_ZONES));
    if (member != null && member.joins().isEmpty()) {
      sites.requireAmong(member.nodes().values().stream().map(MemberSettings.Peer::zone).toList());
    }
    List<String> regions = regions(member);
    Path dataDirectory = get(DATA_DIR);
    ArchiveLocation archive = archive(member, inMemory ? null : dataDirectory);
    BucketSettings buckets = buckets(member, archive, dataDirectory);
    CapacityMode capacity = capacity(member);
    // A single process gains nothing from several partitions, unless their limits are enforced.
    boolean needsPartitions = isMultiNode || capacity == CapacityMode.ENFORCE;
    return new Settings(
        get(BIND),
        get(PORT),
        dataDirectory,
        inMemory,
        regions.isEmpty() ? get(REGION) : regions.getFirst(),
        inMemory || !regions.isEmpty() ? getOr(ZONES, 1) : get(ZONES),
        isMultiNode ? multiNodeIndexWait() : get(INDEX_WAIT),
        needsPartitions ? getOr(PARTITIONS, PARTITIONS_ON_DEMAND) : get(PARTITIONS),
        get(PARTITION_MAX),
        get(COPY_MAX),
        get(REBUILD_AFTER),
        isSet(SHARD_LIFETIME)
            ? get(SHARD_LIFETIME)
            : get(LIKE_AWS) ? TestSettings.LIKE_AWS_SHARD_LIFETIME : null,
        get(LIKE_AWS) ? getOr(TTL_DELAY, TestSettings.LIKE_AWS_TTL_DELAY) : get(TTL_DELAY),
        capacity,
        archive,
        archiveLimits(archive),
        buckets,
        new FunctionSettings(
            get(FUNCTIONS),
            get(FUNCTION_TIMEOUT),
            get(FUNCTION_CONCURRENCY),
            service(KINESIS_STREAMS, KINESIS_ENDPOINT, KINESIS_PROFILE),
            service(SQS_QUEUES, SQS_ENDPOINT, SQS_PROFILE)),
        serverTls(),
        member,
        sites,
        get(CORS_ORIGIN),
        get(KEEP_VERSION),
        get(TABLES_MAX),
        get(SCRUB_INTERVAL),
        get(SCRUB_MAX),
        monitoring(sites),
        access(member),
        protection(archive, dataDirectory, buckets),
        testing(member, regions.isEmpty() ? List.of(get(REGION)) : regions),
        regions,
        shown());
  }

  private CapacityMode capacity(@Nullable MemberSettings member) throws CommandException {
    if (member != null || !get(LIKE_AWS)) {
      return getOr(CAPACITY, CapacityMode.AS_FOUNDED);
    }
    if (getOr(CAPACITY, CapacityMode.ENFORCE) != CapacityMode.ENFORCE) {
      throw error(CAPACITY, " must be 'enforce' with --like-aws");
    }
    return CapacityMode.ENFORCE;
  }

  private Map<String, SettingValue> shown() throws CommandException {
    Map<String, SettingValue> shown = new TreeMap<>();
    for (SettingKey<?> key : SettingKeys.all()) {
      // All values have been parsed by now, so the advice to use the variable is right.
      if (flags.get(key.name()) instanceof String flag) {
        key.requireNoSecretIn(flag);
      }
      if (isSet(key)) {
        shown.put(
            key.name(), new SettingValue(value(key).source(), key.withoutSecrets(value(key))));
      }
    }
    return shown;
  }

  private List<String> regions(@Nullable MemberSettings member) throws CommandException {
    List<String> regions = get(REGIONS);
    if (member != null) {
      rejectIfSet(List.of(REGIONS), SINGLE_PROCESS_ONLY);
    }
    if (!regions.isEmpty()) {
      rejectIfSet(List.of(REGION, AUDIT_LOG), " cannot be used with --regions");
      if (get(PORT) + regions.size() - 1 > MemberSettings.PORT_MAX) {
        throw error(PORT, ": --regions needs " + regions.size() + " consecutive ports");
      }
    }
    return regions;
  }

  private AccessSettings access(@Nullable MemberSettings member) throws CommandException {
    if (member != null) {
      rejectIfSet(List.of(ALLOW_ANONYMOUS), SINGLE_PROCESS_ONLY);
    }
    @Nullable Path auditLog = isSet(AUDIT_LOG) ? get(AUDIT_LOG) : null;
    if (isSet(INITIAL_KEY_ID)) {
      rejectIfSet(List.of(ALLOW_ANONYMOUS), " cannot be used with --initial-key-id");
    } else {
      rejectIfSet(
          List.of(INITIAL_KEY_SECRET, INITIAL_KEY_SECRET_FILE), " requires --initial-key-id");
    }
    return new AccessSettings(
        get(ALLOW_ANONYMOUS),
        isSet(INITIAL_KEY_ID)
            ? new AccessSettings.InitialKey(get(INITIAL_KEY_ID), initialSecret())
            : null,
        monitoringKey(),
        get(PRIVATE_MONITORING),
        auditLog,
        new TransportSettings(get(ALLOW_PLAINTEXT), proxySecrets()));
  }

  private AccessSettings.@Nullable InitialKey monitoringKey() throws CommandException {
    List<SettingKey<?>> keys = List.of(MONITORING_KEY_ID, MONITORING_KEY_SECRET_FILE);
    if (keys.stream().noneMatch(this::isSet)) {
      return null;
    }
    require(keys, "--monitoring-key-id and --monitoring-key-secret-file must be used together");
    return new AccessSettings.InitialKey(
        get(MONITORING_KEY_ID), secretIn(MONITORING_KEY_SECRET_FILE));
  }

  /// The file has a second line while the secret is being replaced.
  private List<String> proxySecrets() throws CommandException {
    if (!isSet(PROXY_SECRET_FILE)) {
      return List.of();
    }
    List<String> secrets = List.of(secretIn(PROXY_SECRET_FILE).split("\\s+", -1));
    if (!secrets.stream().allMatch(secret -> secret.matches("[!-~]{16,128}"))) {
      throw error(PROXY_SECRET_FILE, ": each line must have 16 to 128 visible ASCII characters");
    }
    return secrets;
  }

  private ProtectionSettings protection(
      ArchiveLocation archive, Path dataDirectory, BucketSettings buckets) throws CommandException {
    if (get(IN_MEMORY) || !get(REGIONS).isEmpty()) {
      rejectIfSet(
          List.of(ENCRYPTION_KEYS, ENCRYPTION_KEYS_COMMAND),
          " cannot be used with --in-memory or --regions");
    }
    if (isSet(ENCRYPTION_KEYS)) {
      rejectIfSet(List.of(ENCRYPTION_KEYS_COMMAND), " cannot be used with --encryption-keys");
    }
    BucketSettings stored =
        new BucketSettings(
            Map.of(
                "the archive",
                archive,
                "the data directory",
                new ArchiveLocation.Directory(dataDirectory)),
            null);
    KeySource none = new KeySource.None();
    for (SettingKey<KeySource> key : List.of(ENCRYPTION_KEYS, RESTORE_SOURCES_KEYS)) {
      if (getOr(key, none) instanceof KeySource.File(var path)) {
        requireOutside(stored, new ArchiveLocation.Directory(path), key);
        requireOutside(buckets, new ArchiveLocation.Directory(path), key);
      }
    }
    Map<String, RestoreSource> sources = new TreeMap<>();
    for (Map.Entry<String, RestoreSource> entry : get(RESTORE_SOURCES).entrySet()) {
      RestoreSource source = entry.getValue();
      requireOutside(buckets, source.location(), RESTORE_SOURCES);
      sources.put(
          entry.getKey(),
          isSet(RESTORE_SOURCES_ENDPOINT) ? source.orAt(get(RESTORE_SOURCES_ENDPOINT)) : source);
    }
    return new ProtectionSettings(
        getOr(ENCRYPTION_KEYS, getOr(ENCRYPTION_KEYS_COMMAND, none)),
        get(ENCRYPTED_VOLUMES),
        sources,
        getOr(RESTORE_SOURCES_KEYS, none));
  }

  private void requireOutside(BucketSettings places, ArchiveLocation secret, SettingKey<?> key)
      throws CommandException {
    @Nullable String place = places.exposing(secret);
    if (place != null) {
      throw error(key, " must not be inside " + place);
    }
  }

  private TestSettings testing(@Nullable MemberSettings member, List<String> regions)
      throws CommandException {
    if (member != null) {
      rejectIfSet(List.of(INIT, TEST_CONTROLS, LIKE_AWS), SINGLE_PROCESS_ONLY);
    }
    if (get(LIKE_AWS)) {
      rejectIfSet(List.of(INDEX_WAIT), " cannot be used with --like-aws");
    }
    for (String region : regions) {
      if (get(SHORT_RETENTION) && !region.startsWith(TestSettings.DISPOSABLE)) {
        throw error(
            SHORT_RETENTION,
            " deletes data early and cannot be used in region '"
                + region
                + "'; start a new cluster with a --region that begins with '"
                + TestSettings.DISPOSABLE
                + "'");
      }
    }
    return new TestSettings(
        isSet(INIT) ? get(INIT) : List.of(),
        get(SettingKeys.INIT_VALUES),
        getOr(TEST_CONTROLS, get(IN_MEMORY)),
        get(ROOT_STATUS),
        get(SHORT_RETENTION),
        get(LIKE_AWS),
        isolatedDatabases());
  }

  private int isolatedDatabases() throws CommandException {
    int databases = get(SettingKeys.ISOLATED_DATABASES);
    if (databases > 0) {
      if (!get(IN_MEMORY) || !getOr(TEST_CONTROLS, true)) {
        throw error(SettingKeys.ISOLATED_DATABASES, " requires --in-memory with its test controls");
      }
      rejectIfSet(
          List.of(SettingKeys.REGIONS, SettingKeys.ARCHIVE),
          " cannot be used with --isolated-databases");
    }
    return databases;
  }

  private String initialSecret() throws CommandException {
    if (isSet(INITIAL_KEY_SECRET) == isSet(INITIAL_KEY_SECRET_FILE)) {
      throw error(
          INITIAL_KEY_ID,
          " requires either EVENKEEL_INITIAL_KEY_SECRET or --initial-key-secret-file");
    }
    if (isSet(INITIAL_KEY_SECRET)) {
      return get(INITIAL_KEY_SECRET);
    }
    return secretIn(INITIAL_KEY_SECRET_FILE);
  }

  private String secretIn(SettingKey<Path> key) throws CommandException {
    Path path = get(key);
    try {
      return Files.readString(path).strip();
    } catch (IOException _) {
      throw error(key, ": " + path + " is not a readable UTF-8 text file");
    }
  }

  private MonitoringSettings monitoring(SiteSettings sites) throws CommandException {
    if (isSet(OTLP_TRACES) && !isSet(OTLP_ENDPOINT)) {
      throw error(OTLP_TRACES, " requires --otlp-endpoint");
    }
    return new MonitoringSettings(
        get(AVAILABILITY_TARGET),
        getOr(LATENCY_TARGET, sites.latencyTarget(get(LATENCY_TARGET))),
        get(AVAILABILITY_DAYS),
        get(METRICS_TABLES_MAX),
        !get(NO_CANARY),
        isSet(CLIENT_URL) ? get(CLIENT_URL) : null,
        get(LOAD_BALANCER),
        !get(NO_MITIGATION),
        isSet(ALARM_WEBHOOK) ? get(ALARM_WEBHOOK) : null,
        get(ALERTMANAGER),
        isSet(OTLP_ENDPOINT) ? get(OTLP_ENDPOINT) : null,
        isSet(OTLP_TRACES) ? get(OTLP_TRACES) : null,
        getOr(SLOW_REQUEST, sites.plusTravel(get(SLOW_REQUEST))),
        get(LOG_LEVEL));
  }

  /// @throws CommandException if a value is invalid; the message names its source
  public SupervisorSettings supervision() throws CommandException {
    if (!isSet(NODE) && !get(STOP_WAIT).isZero()) {
      throw error(STOP_WAIT, " applies only to a node of a multi-node cluster; pass --node");
    }
    return new SupervisorSettings(
        isSet(READY_FILE) ? get(READY_FILE) : null, get(EXIT_WITH_PARENT), get(STOP_WAIT));
  }

  /// Waiting is possible only in a single-process cluster, where all commits are known locally.
  private Duration multiNodeIndexWait() throws CommandException {
    if (!getOr(INDEX_WAIT, Duration.ZERO).isZero()) {
      throw error(
          INDEX_WAIT,
          " applies only to a single-process cluster; it must be 0 in a multi-node cluster");
    }
    return Duration.ZERO;
  }

  /// Reads the archive location. A multi-node cluster has no default, because its nodes must share
  /// the archive.
  ///
  /// @param dataDirectory the data directory, or null for an in-memory cluster
  private ArchiveLocation archive(@Nullable MemberSettings member, @Nullable Path dataDirectory)
      throws CommandException {
    if (dataDirectory == null && isSet(ARCHIVE)) {
      throw error(ARCHIVE, " cannot be used with --in-memory");
    }
    ArchiveLocation archive =
        getOr(
            ARCHIVE,
            member == null ? Settings.defaultArchive(dataDirectory) : new ArchiveLocation.None());
    if (!isSet(ARCHIVE_ENDPOINT)) {
      return archive;
    }
    if (archive instanceof ArchiveLocation.Bucket bucket) {
      return new ArchiveLocation.Bucket(bucket.name(), bucket.prefix(), get(ARCHIVE_ENDPOINT));
    }
    throw error(
        ARCHIVE_ENDPOINT, " applies only to an archive in a bucket; pass --archive s3://bucket");
  }

  private BucketSettings buckets(
      @Nullable MemberSettings member, ArchiveLocation archive, Path dataDirectory)
      throws CommandException {
    if (!isSet(BUCKETS)) {
      rejectIfSet(List.of(BUCKETS_ENDPOINT), " needs --buckets");
      Path directory = dataDirectory.toAbsolutePath().resolve(BucketSettings.DIRECTORY);
      boolean hasArchive =
          new BucketSettings(Map.of("", new ArchiveLocation.Directory(directory)), null)
                  .exposing(archive)
              != null;
      return new BucketSettings(Map.of(), member != null || hasArchive ? null : directory);
    }
    BucketSettings buckets =
        BucketSettings.of(get(BUCKETS), isSet(BUCKETS_ENDPOINT) ? get(BUCKETS_ENDPOINT) : null);
    for (ArchiveLocation secret : List.of(archive, new ArchiveLocation.Directory(dataDirectory))) {
      @Nullable String name = buckets.exposing(secret);
      if (name != null) {
        throw error(
            BUCKETS, ": " + name + " must be separate from the archive and the data directory");
      }
    }
    return buckets;
  }

  private ArchiveLimits archiveLimits(ArchiveLocation archive) throws CommandException {
    if (isSet(ARCHIVE_MAX) && !(archive instanceof ArchiveLocation.Directory)) {
      throw error(ARCHIVE_MAX, " applies only to an archive in a directory");
    }
    return new ArchiveLimits(
        getOr(ARCHIVE_MAX, 0L),
        get(ARCHIVE_BACKLOG_MAX),
        get(ARCHIVE_FULL),
        get(ARCHIVE_INTERVAL),
        get(ARCHIVE_COMPARED),
        get(BACKUP_MAX),
        getOr(SettingKeys.PREVIOUS_ARCHIVE, ""));
  }

  private ServiceSettings service(
      SettingKey<Set<String>> names, SettingKey<URI> endpoint, SettingKey<String> profile)
      throws CommandException {
    if (!get(names).isEmpty() && !isSet(endpoint)) {
      throw error(names, " requires an endpoint; pass --" + endpoint.name());
    }
    return new ServiceSettings(
        get(names), isSet(endpoint) ? get(endpoint) : null, isSet(profile) ? get(profile) : null);
  }

  private @Nullable ServerTls serverTls() throws CommandException {
    if (isSet(CERT)) {
      return new ServerTls(get(CERT), getOr(KEY, get(CERT)));
    }
    if (isSet(KEY)) {
      throw error(KEY, " requires a certificate; pass --cert");
    }
    return null;
  }

  private @Nullable MemberSettings member() throws CommandException {
    if (isSet(JOIN)) {
      return joining();
    }
    rejectIfSet(List.of(ZONE, ADVERTISE, ROLES, BOOTSTRAP), " requires --join");
    if (!isSet(NODE) && !isSet(NODES)) {
      rejectIfSet(TLS, " applies only to a multi-node cluster; pass --node and --nodes");
      rejectIfSet(List.of(LISTEN), " requires --nodes or --join; the client address is --bind");
      return null;
    }
    require(List.of(NODE, NODES), "--node and --nodes must be used together");
    rejectIfSet(List.of(ZONES, IN_MEMORY, KEEP_VERSION), SINGLE_PROCESS_ONLY);
    int number = get(NODE);
    SortedMap<Integer, MemberSettings.Peer> all = get(NODES);
    if (!all.containsKey(number)) {
      throw error(NODE, ": node " + number + " is not one of --nodes " + all.keySet());
    }
    for (MemberSettings.Peer peer : all.values()) {
      peer.requireConnectable(
          value(NODES).source(),
          "list the address that other nodes connect to, and pass the wildcard to --listen");
    }
    return new MemberSettings(
        number,
        all,
        List.of(),
        nodeTls(),
        MemberSettings.Roles.ALL,
        isSet(LISTEN) ? get(LISTEN) : null,
        false);
  }

  private MemberSettings joining() throws CommandException {
    rejectIfSet(List.of(NODES), " bootstraps a cluster and cannot be used with --join");
    rejectIfSet(List.of(ZONES, IN_MEMORY, KEEP_VERSION), SINGLE_PROCESS_ONLY);
    MemberSettings.Roles roles = get(ROLES);
    if (roles == MemberSettings.Roles.ROUTER) {
      return router();
    }
    require(
        List.of(NODE, ZONE, LISTEN),
        "--join requires --node (this node's number), --zone and --listen (host:port for other nodes)");
    int number = get(NODE);
    InetSocketAddress listen = get(LISTEN);
    InetSocketAddress published = getOr(ADVERTISE, listen);
    MemberSettings.Peer self =
        new MemberSettings.Peer(get(ZONE), published.getHostString(), published.getPort());
    if (number == 0) {
      throw error(NODE, ": must be at least 1");
    }
    self.requireConnectable(
        value(isSet(ADVERTISE) ? ADVERTISE : LISTEN).source(),
        "pass --advertise HOST:PORT with the address that other nodes connect to");
    return new MemberSettings(
        number,
        new TreeMap<>(Map.of(number, self)),
        get(JOIN),
        nodeTls(),
        roles,
        isSet(ADVERTISE) ? listen : null,
        get(BOOTSTRAP));
  }

  private MemberSettings router() throws CommandException {
    rejectIfSet(
        List.of(LISTEN, ADVERTISE),
        " cannot be used with --roles router: other nodes do not connect to a router");
    rejectIfSet(List.of(BOOTSTRAP), " cannot be used with --roles router: a router stores no data");
    if (!isSet(ZONE)) {
      throw CommandException.usage(
          "--roles router requires --zone, because a router prefers replicas in its own zone");
    }
    return MemberSettings.router(getOr(NODE, 0), get(ZONE), get(JOIN), nodeTls());
  }

  private MemberSettings.@Nullable Tls nodeTls() throws CommandException {
    if (TLS.stream().noneMatch(this::isSet)) {
      return null;
    }
    require(TLS, "--node-cert, --node-key and --node-ca must be used together");
    return new MemberSettings.Tls(get(NODE_CERT), get(NODE_KEY), get(NODE_CA));
  }

  private Map<String, SettingValue> readFile() throws CommandException {
    Path path = get(CONFIG);
    if (!isSet(CONFIG) && !Files.exists(path)) {
      if (Files.exists(CONFIG_RENAMED)) {
        throw CommandException.usage(
            CONFIG_RENAMED
                + " has an extra .txt extension, probably added by an editor; rename it to "
                + path);
      }
      return Map.of();
    }
    return valuesIn(path);
  }

  /// Returns the settings in a configuration file by name, without validating their values.
  public static Map<String, SettingValue> valuesIn(Path path) throws CommandException {
    return SettingsFile.read(path, SettingKeys.all().stream().map(SettingKey::name).toList());
  }

  private void require(List<SettingKey<?>> keys, String rule) throws CommandException {
    for (SettingKey<?> key : keys) {
      if (!isSet(key)) {
        throw CommandException.usage(rule + ": " + key.flag() + " is missing");
      }
    }
  }

  /// Rejects any of the settings that has a value other than `false` or the empty string.
  private void rejectIfSet(List<SettingKey<?>> keys, String reason) throws CommandException {
    for (SettingKey<?> key : keys) {
      String text = value(key).value();
      if (isSet(key) && !text.isEmpty() && !text.equalsIgnoreCase("false")) {
        throw error(key, reason);
      }
    }
  }

  private CommandException error(SettingKey<?> key, String reason) {
    return CommandException.usage(value(key).source() + reason);
  }

  private <T> T get(SettingKey<T> key) throws CommandException {
    return key.parser().parse(value(key));
  }

  /// Reads a setting that has no default, or whose default depends on other settings.
  private <T> T getOr(SettingKey<T> key, T fallback) throws CommandException {
    return isSet(key) ? get(key) : fallback;
  }

  private boolean isSet(SettingKey<?> key) {
    return configured(key) != null;
  }

  private SettingValue value(SettingKey<?> key) {
    @Nullable SettingValue found = configured(key);
    return found != null ? found : new SettingValue("default of " + key.flag(), key.defaultValue());
  }

  private @Nullable SettingValue configured(SettingKey<?> key) {
    @Nullable String flag = flags.get(key.name());
    @Nullable String variable = variables.get(key.variable());
    @Nullable SettingValue found =
        flag != null
            ? new SettingValue(key.flag(), flag)
            : variable != null ? new SettingValue(key.variable(), variable) : file.get(key.name());
    return found != null && found.value().isEmpty() && key.kind() == SettingKey.Kind.OPTIONAL
        ? null
        : found;
  }
}
