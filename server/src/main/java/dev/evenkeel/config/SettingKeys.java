package dev.evenkeel.config;

import dev.evenkeel.config.SettingKey.Kind;
import dev.evenkeel.config.SettingKey.Parser;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.encryption.KeySource;
import dev.evenkeel.platform.telemetry.LogLevel;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/// Defines every server setting. `HelpGroup` gives each its place in the help text.
///
/// To add a setting, define its key here, read it in [SettingsReader], and add a row to
/// `docs/reference/configuration.md`.
public final class SettingKeys {
  private static final int TABLES_SETTING_MAX = 1_000_000;

  private static final List<SettingKey<?>> DEFINED = new ArrayList<>();

  /// Well below the request timeout of clients.
  private static final int INDEX_WAIT_MILLIS_MAX = 5_000;

  public static final SettingKey<Integer> PORT =
      define(
          Kind.VALUE,
          "port",
          "N",
          "8000",
          value -> value.integer(MemberSettings.PORT_MAX),
          "Port for client requests; 0 picks a free port (default: {default}).");

  public static final SettingKey<String> BIND =
      define(
          Kind.VALUE,
          "bind",
          "ADDRESS",
          "127.0.0.1",
          SettingValue::nonEmpty,
          "Address to listen on (default: {default}). A non-loopback address requires an access key and TLS.");

  public static final SettingKey<Path> DATA_DIR =
      define(
          Kind.VALUE,
          "data-dir",
          "PATH",
          "evenkeel-data",
          SettingValue::path,
          "Data directory; created if it does not exist (default: ./{default}).");

  public static final SettingKey<Boolean> IN_MEMORY =
      toggle("in-memory", "Keep all data in memory. It is lost when the process exits.");

  public static final SettingKey<Boolean> KEEP_VERSION =
      toggle(
          "keep-version",
          "Do not finalize an upgrade at startup, so that the previous release can still open the data.");

  public static final SettingKey<String> REGION =
      define(
          Kind.VALUE,
          "region",
          "NAME",
          "local",
          ClusterValues::region,
          "Region name used in ARNs and signatures (default: {default}).");

  public static final SettingKey<List<String>> REGIONS =
      define(
          Kind.LIST,
          "regions",
          "NAME,...",
          "",
          ClusterValues::regions,
          "Run these regions in one process, paired for global tables. They get consecutive ports.");

  public static final SettingKey<Integer> ZONES =
      define(
          Kind.VALUE,
          "zones",
          "N",
          "3",
          value -> Integer.valueOf(value.matching("[13]", "1 or 3")),
          "Number of zones, 1 or 3. A write is acknowledged once a quorum of zones (2 of 3) has synced it (default: {default}, or 1 with --in-memory or --regions).");

  public static final SettingKey<Duration> INDEX_WAIT =
      define(
          Kind.VALUE,
          "index-wait",
          "MS",
          "100",
          value -> Duration.ofMillis(value.integer(INDEX_WAIT_MILLIS_MAX)),
          "Maximum time that a read of a global secondary index waits for earlier writes; 0 disables waiting (default: {default}, or 0 in a multi-node cluster).");

  public static final SettingKey<Integer> PARTITIONS =
      define(
          Kind.VALUE,
          "partitions",
          "N",
          "1",
          ClusterValues::partitions,
          "Initial number of partitions of a table or global secondary index (default: {default}, or 4 in a multi-node cluster or"
              + " with --capacity enforce).");

  public static final SettingKey<Integer> TABLES_MAX =
      define(
          Kind.VALUE,
          "tables-max",
          "N",
          Integer.toString(Limits.TABLES_MAX),
          value -> value.integer(TABLES_SETTING_MAX),
          "Maximum number of tables (default: {default}).");

  /// The system property that the launcher sets to [#MEMORY] in megabytes, or to `auto` if the JVM
  /// has sized the heap.
  public static final String MEMORY_PROPERTY = "evenkeel.memory";

  /// The launcher, `packaging/run`, applies it before the JVM starts.
  public static final SettingKey<Long> MEMORY =
      define(
          Kind.VALUE,
          "memory",
          "SIZE",
          "",
          value -> value.bytesAtLeast(400L << 20, "400 MB"),
          "Memory for the whole process (default: up to about 1.4GB, or the container's limit if that is lower).");

  public static final SettingKey<Long> PARTITION_MAX =
      define(
          Kind.VALUE,
          "partition-max",
          "SIZE",
          "10GB",
          value -> value.bytes() == 0 ? 0 : value.bytesAtLeast(1 << 20, "1 MB, or 0 for no limit"),
          "Split partitions that grow beyond this size; 0 for no limit (default: {default}).");

  public static final SettingKey<CapacityMode> CAPACITY =
      optional(
          "capacity",
          "MODE",
          value ->
              CapacityMode.valueOf(
                  value.matching("enforce|count", "enforce or count").toUpperCase(Locale.ROOT)),
          "enforce: throttle requests that exceed a table's throughput. count: only measure"
              + " consumed capacity (default: enforce in new multi-node clusters, otherwise count).");

  public static final SettingKey<Duration> ZONE_ROUND_TRIP =
      define(
          Kind.VALUE,
          "zone-round-trip",
          "TIME",
          "0ms",
          SiteSettings::parseRoundTrip,
          "Longest normal round trip between two zones, up to 200ms (default: {default}).");

  public static final SettingKey<List<String>> LEADER_ZONES =
      define(
          Kind.LIST,
          "leader-zones",
          "ZONE",
          "",
          SiteSettings::parseZones,
          "Zones whose nodes should lead, the most preferred first.");

  /// The default leaves about 90% of the machine for requests.
  public static final SettingKey<Long> COPY_MAX =
      define(
          Kind.VALUE,
          "copy-max",
          "SIZE",
          4 * Runtime.getRuntime().availableProcessors() + "MB",
          value -> value.bytesAtLeast(1 << 20, "1 MB per second"),
          "Maximum bytes per second that a node fetches to rebuild replicas (default: 4MB per CPU under load, otherwise unlimited).");

  public static final SettingKey<Duration> REBUILD_AFTER =
      define(
          Kind.VALUE,
          "rebuild-after",
          "DURATION",
          "10m",
          ClusterValues::rebuildAfter,
          "Time that a failed node has to return before its replicas are rebuilt on other nodes, from 1m to 7d; 0 rebuilds at once (default: {default}).");

  public static final SettingKey<Duration> SHARD_LIFETIME =
      define(
          Kind.VALUE,
          "shard-lifetime",
          "DURATION",
          "4h",
          value -> value.durationUpTo(1),
          "Time after its first use at which a stream's shard is closed and gets a child; 0 for never (default: {default}, or 0 in a single process without access keys).");

  public static final SettingKey<Duration> TTL_DELAY =
      define(
          Kind.VALUE,
          "ttl-delay",
          "DURATION",
          "0",
          value -> value.durationUpTo(35),
          "Time for which an expired item stays before Time to Live deletes it (default: {default}).");

  public static final SettingKey<Duration> SCRUB_INTERVAL =
      define(
          Kind.VALUE,
          "scrub-interval",
          "DURATION",
          "24h",
          SettingValue::duration,
          "Time in which scrub verifies all data once, such as 12h or 7d; 0 disables scheduled cycles (default: {default}).");

  public static final SettingKey<Long> SCRUB_MAX =
      define(
          Kind.VALUE,
          "scrub-max",
          "SIZE",
          4 * Runtime.getRuntime().availableProcessors() + "MB",
          value -> value.bytesAtLeast(1 << 20, "1 MB per second"),
          "Maximum bytes per second that this process reads for scrub (default: 4MB per CPU under load, otherwise unlimited).");

  public static final SettingKey<ArchiveLocation> ARCHIVE =
      optional(
          "archive",
          "LOCATION",
          ArchiveSetting::location,
          "Archive for backups: file:/path or s3://bucket/prefix. All nodes must share it (default: in the data directory, or none in a multi-node cluster).");

  public static final SettingKey<URI> ARCHIVE_ENDPOINT =
      optional(
          "archive-endpoint",
          "URL",
          ArchiveSetting::endpoint,
          "Endpoint of an S3-compatible archive server, as http://host:port (default: AWS S3).");

  public static final SettingKey<String> PREVIOUS_ARCHIVE =
      optional(
          "previous-archive",
          "URL",
          SettingValue::value,
          "Confirm a change of --archive, by naming the location of the last start or 'none'.");

  public static final SettingKey<KeySource> ENCRYPTION_KEYS =
      optional(
          "encryption-keys",
          "FILE",
          ProtectionSettings::keyFile,
          "Encrypt the archive and the stored secrets with the keys in this file.");

  public static final SettingKey<KeySource> ENCRYPTION_KEYS_COMMAND =
      optional(
          "encryption-keys-command",
          "COMMAND",
          value -> new KeySource.Command(value.value()),
          "Shell command that prints the key file, instead of --encryption-keys.");

  public static final SettingKey<Boolean> ENCRYPTED_VOLUMES =
      toggle(
          "encrypted-volumes",
          "Declare that the data directory is on an encrypted volume. Evenkeel cannot verify this.");

  public static final SettingKey<Map<String, RestoreSource>> RESTORE_SOURCES =
      define(
          Kind.LIST,
          "restore-sources",
          "NAME=LOCATION,...",
          "",
          ProtectionSettings::sources,
          "Other archives that 'evenkeel restore from' may read: file:/path, or s3://bucket/prefix with an optional ?region=NAME&profile=NAME&endpoint=URL.");

  public static final SettingKey<URI> RESTORE_SOURCES_ENDPOINT =
      optional(
          "restore-sources-endpoint",
          "URL",
          ArchiveSetting::endpoint,
          "Endpoint of the S3-compatible server that has those archives (default: AWS S3).");

  public static final SettingKey<KeySource> RESTORE_SOURCES_KEYS =
      optional(
          "restore-sources-keys",
          "FILE",
          ProtectionSettings::keyFile,
          "Key file for reading those archives (default: this cluster's keys).");

  public static final SettingKey<Map<String, ArchiveLocation>> BUCKETS =
      define(
          Kind.LIST,
          "buckets",
          "NAME[=file:PATH],...",
          "",
          BucketSettings::parse,
          "Buckets that exports and imports may use (default: any name, as a directory under buckets/ in the data directory; none in a multi-node cluster).");

  public static final SettingKey<URI> BUCKETS_ENDPOINT =
      optional(
          "buckets-endpoint",
          "URL",
          ArchiveSetting::endpoint,
          "Endpoint of the S3-compatible server that has those buckets (default: AWS S3).");

  public static final SettingKey<Map<String, URI>> FUNCTIONS = add(FunctionSettings.URLS);
  public static final SettingKey<Duration> FUNCTION_TIMEOUT = add(FunctionSettings.TIMEOUT);
  public static final SettingKey<Integer> FUNCTION_CONCURRENCY = add(FunctionSettings.CONCURRENCY);

  public static final SettingKey<Set<String>> KINESIS_STREAMS =
      define(
          Kind.LIST,
          "kinesis-streams",
          "NAME,...",
          "",
          ServiceSettings::names,
          "Kinesis data streams that tables may send their changes to.");

  public static final SettingKey<URI> KINESIS_ENDPOINT =
      optional(
          "kinesis-endpoint",
          "URL",
          ServiceSettings::endpoint,
          "Endpoint of the Kinesis-compatible service that has those streams.");

  public static final SettingKey<String> KINESIS_PROFILE =
      optional(
          "kinesis-profile",
          "NAME",
          SettingValue::value,
          "AWS profile for that endpoint (default: the process's AWS credentials).");

  public static final SettingKey<Set<String>> SQS_QUEUES =
      define(
          Kind.LIST,
          "sqs-queues",
          "NAME,...",
          "",
          ServiceSettings::names,
          "SQS queues that triggers may report discarded batches to.");

  public static final SettingKey<URI> SQS_ENDPOINT =
      optional(
          "sqs-endpoint",
          "URL",
          ServiceSettings::endpoint,
          "Endpoint of the SQS-compatible service that has those queues.");

  public static final SettingKey<String> SQS_PROFILE =
      optional(
          "sqs-profile",
          "NAME",
          SettingValue::value,
          "AWS profile for that endpoint (default: the process's AWS credentials).");

  public static final SettingKey<Long> ARCHIVE_MAX =
      optional(
          "archive-max",
          "SIZE",
          SettingValue::bytes,
          "Maximum size of a file: archive (default: a fifth of the disk if it is in the data directory, otherwise unlimited).");

  public static final SettingKey<Long> ARCHIVE_BACKLOG_MAX =
      define(
          Kind.OPTIONAL,
          "archive-backlog-max",
          "SIZE",
          "10GB",
          value -> value.bytesAtLeast(1 << 30, "1 GB"),
          "Maximum amount of unarchived log that a node retains (default: {default}).");

  public static final SettingKey<Long> BACKUP_MAX =
      define(
          Kind.VALUE,
          "backup-max",
          "SIZE",
          4 * Runtime.getRuntime().availableProcessors() + "MB",
          value -> value.bytesAtLeast(1 << 20, "1 MB per second"),
          "Maximum bytes per second that this process reads for backups and archive snapshots while it serves clients (default: 4MB per CPU under load, otherwise unlimited).");

  /// True if writes are rejected while the backlog is full.
  public static final SettingKey<Boolean> ARCHIVE_FULL =
      define(
          Kind.OPTIONAL,
          "archive-full",
          "POLICY",
          "leave-gap",
          value ->
              value
                  .matching("leave-gap|reject-writes|refuse-writes", "leave-gap or reject-writes")
                  .endsWith("-writes"),
          "What to do when --archive-backlog-max is exceeded. leave-gap: skip part of the log, so some points in time cannot be restored. reject-writes: reject writes until the archive catches up (default: {default}).");

  public static final SettingKey<Duration> ARCHIVE_INTERVAL =
      define(
          Kind.OPTIONAL,
          "archive-interval",
          "SECONDS",
          "5",
          value ->
              Duration.ofSeconds(
                  Integer.parseInt(
                      value.matching("[1-9][0-9]?|[12][0-9][0-9]|300", "a number from 1 to 300"))),
          "Seconds between a node's uploads of new log records (default: {default}).");

  public static final SettingKey<Duration> ARCHIVE_COMPARED =
      define(
          Kind.OPTIONAL,
          "archive-compared",
          "DAYS",
          "1",
          value -> Duration.ofDays(value.integer(365)),
          "Minimum days between scrub cycles that compare the archive with the stored data; 0 disables the comparison (default: {default}).");

  public static final SettingKey<Double> AVAILABILITY_TARGET =
      define(
          Kind.VALUE,
          "availability-target",
          "PERCENT",
          "99.99",
          MonitoringSettings::target,
          "Percentage of requests that should succeed; sets the error budget (default: {default}).");

  public static final SettingKey<Duration> LATENCY_TARGET =
      define(
          Kind.VALUE,
          "latency-target",
          "TIME",
          "500ms",
          MonitoringSettings::latency,
          "Latency that 99 of 100 requests should meet, such as 20ms or 1s (default: {default}).");

  public static final SettingKey<Duration> AVAILABILITY_DAYS =
      define(
          Kind.VALUE,
          "availability-days",
          "N",
          "35",
          value -> Duration.ofDays(value.integer(400)),
          "Days of availability history to keep; 0 stores none (default: {default}).");

  public static final SettingKey<Integer> METRICS_TABLES_MAX =
      define(
          Kind.VALUE,
          "metrics-tables-max",
          "N",
          "100",
          value -> value.integer(10_000),
          "Maximum number of tables with their own label in metrics (default: {default}).");

  public static final SettingKey<URI> OTLP_ENDPOINT =
      optional(
          "otlp-endpoint",
          "URL",
          MonitoringSettings::url,
          "Also export metrics to this OpenTelemetry collector, by OTLP over HTTP.");

  public static final SettingKey<Double> OTLP_TRACES =
      optional(
          "otlp-traces",
          "PERCENT",
          MonitoringSettings::traced,
          "Also export traces: those that clients sample, and this share of requests without a decision.");

  public static final SettingKey<Duration> SLOW_REQUEST =
      define(
          Kind.VALUE,
          "slow-request",
          "TIME",
          "100ms",
          MonitoringSettings::threshold,
          "Keep and log the requests that take this long (default: {default}).");

  public static final SettingKey<Boolean> NO_CANARY =
      toggle("no-canary", "Do not run a canary in each zone of a multi-node cluster.");

  public static final SettingKey<URI> CLIENT_URL =
      optional(
          "client-url",
          "URL",
          MonitoringSettings::clientUrl,
          "URL at which canaries reach this process (default: derived from --bind and --port).");

  public static final SettingKey<List<URI>> LOAD_BALANCER =
      define(
          Kind.LIST,
          "load-balancer",
          "URL",
          "",
          MonitoringSettings.list(MonitoringSettings::endpoint),
          "Load balancers (comma-separated) that the cluster's canaries also probe.");

  public static final SettingKey<URI> ALARM_WEBHOOK =
      optional(
          "alarm-webhook", "URL", MonitoringSettings::url, "Post each alarm to this URL as JSON.");

  public static final SettingKey<List<URI>> ALERTMANAGER =
      define(
          Kind.LIST,
          "alertmanager",
          "URL",
          "",
          MonitoringSettings.list(MonitoringSettings::url),
          "Send alarms to these Prometheus Alertmanager instances (comma-separated).");

  public static final SettingKey<Boolean> NO_MITIGATION =
      toggle(
          "no-mitigation",
          "Do not move leadership away from a node that clients' failures point to.");

  public static final SettingKey<LogLevel> LOG_LEVEL =
      define(
          Kind.VALUE,
          "log-level",
          "LEVEL",
          "info",
          MonitoringSettings::level,
          "Lowest severity to log: error, warn, info or debug (default: {default}).");

  public static final SettingKey<Boolean> ALLOW_ANONYMOUS =
      toggle(
          "allow-anonymous",
          "Accept any credentials while there are no access keys, even on a non-loopback address or after the last key is gone. Use it only for local tests.");

  public static final SettingKey<Boolean> PRIVATE_MONITORING =
      toggle(
          "private-monitoring",
          "Require an access key for /status and /metrics, and omit the details of health checks.");

  public static final SettingKey<Path> AUDIT_LOG =
      optional(
          "audit-log",
          "FILE",
          SettingValue::path,
          "Write the audit log to this file, to 'stderr', or turn it 'off' (default: audit.log in the data directory).");

  public static final SettingKey<String> INITIAL_KEY_ID =
      optional(
          "initial-key-id",
          "ID",
          SettingValue::nonEmpty,
          "Add an access key with this ID if the cluster has never had one.");

  public static final SettingKey<String> INITIAL_KEY_SECRET =
      optional(
          "initial-key-secret", "SECRET", SettingValue::nonEmpty, "Secret for --initial-key-id.");

  public static final SettingKey<Path> INITIAL_KEY_SECRET_FILE =
      optional(
          "initial-key-secret-file",
          "FILE",
          SettingValue::path,
          "File that contains the secret for --initial-key-id, instead of EVENKEEL_INITIAL_KEY_SECRET.");

  public static final SettingKey<String> MONITORING_KEY_ID =
      optional(
          "monitoring-key-id",
          "ID",
          SettingValue::nonEmpty,
          "Add an access key with this ID and the monitoring policy, unless it has been removed.");

  public static final SettingKey<Path> MONITORING_KEY_SECRET_FILE =
      optional(
          "monitoring-key-secret-file",
          "FILE",
          SettingValue::path,
          "File that contains the secret for --monitoring-key-id.");

  public static final SettingKey<Set<TransportSettings.Port>> ALLOW_PLAINTEXT =
      add(TransportSettings.ALLOW_PLAINTEXT);
  public static final SettingKey<Path> PROXY_SECRET_FILE = add(TransportSettings.PROXY_SECRET_FILE);

  public static final SettingKey<Path> CERT =
      optional("cert", "FILE", SettingValue::path, "TLS certificate (PEM) for client connections.");

  public static final SettingKey<Path> KEY =
      optional(
          "key",
          "FILE",
          SettingValue::path,
          "Unencrypted private key (PEM) for --cert (default: the certificate file).");

  public static final SettingKey<Set<String>> CORS_ORIGIN =
      define(
          Kind.LIST,
          "cors-origin",
          "ORIGIN",
          "",
          CorsSetting::read,
          "Allow web pages from these origins (comma-separated, or * for all) to use a server"
              + " without access keys (default: loopback origins only).");

  public static final SettingKey<Integer> NODE =
      optional(
          "node",
          "N",
          value -> value.integer(MemberSettings.NUMBER_MAX),
          "Run as node N of a multi-node cluster. Each node needs its own data directory.");

  public static final SettingKey<SortedMap<Integer, MemberSettings.Peer>> NODES =
      optional(
          "nodes",
          "LIST",
          MemberSettings::peers,
          "Bootstrap a cluster of these nodes: a comma-separated list of number=zone@host:port, with the addresses for traffic between nodes.");

  public static final SettingKey<List<InetSocketAddress>> JOIN =
      optional(
          "join",
          "LIST",
          MemberSettings::addresses,
          "Join an existing cluster instead of using --nodes: a comma-separated list of host:port of some of its nodes.");

  public static final SettingKey<Boolean> BOOTSTRAP =
      toggle(
          "bootstrap",
          "With --join: bootstrap a cluster if every listed node is running and empty. Pass it to only one node, and list all nodes.");

  public static final SettingKey<String> ZONE =
      optional(
          "zone",
          "NAME",
          value ->
              value.matching(
                  MemberSettings.ZONE, "a valid zone name (lowercase letters and digits)"),
          "With --join: this node's zone.");

  public static final SettingKey<InetSocketAddress> LISTEN =
      optional(
          "listen",
          "ADDRESS",
          MemberSettings::address,
          "Listen for other nodes on this host:port. Required with --join (default: this node's entry in --nodes).");

  public static final SettingKey<InetSocketAddress> ADVERTISE =
      optional(
          "advertise",
          "ADDRESS",
          MemberSettings::address,
          "With --join: the host:port that other nodes connect to (default: --listen).");

  public static final SettingKey<MemberSettings.Roles> ROLES =
      define(
          Kind.VALUE,
          "roles",
          "LIST",
          MemberSettings.Roles.ALL.toString(),
          MemberSettings.Roles::parse,
          "With --join: this node's roles. Use 'router' for a node that only routes requests and stores no data (default: {default}).");

  public static final SettingKey<Path> NODE_CERT =
      optional(
          "node-cert",
          "FILE",
          SettingValue::path,
          "TLS certificate (PEM) for connections between nodes, issued for the name node-N.");

  public static final SettingKey<Path> NODE_KEY =
      optional(
          "node-key", "FILE", SettingValue::path, "Unencrypted private key (PEM) for --node-cert.");

  public static final SettingKey<Path> NODE_CA =
      optional(
          "node-ca",
          "FILE",
          SettingValue::path,
          "Certificate (PEM) of the CA that issued all node certificates.");

  public static final SettingKey<List<Path>> INIT = add(TestSettings.INIT);
  public static final SettingKey<Map<String, String>> INIT_VALUES = add(TestSettings.INIT_VALUES);

  public static final SettingKey<Boolean> TEST_CONTROLS =
      toggle(
          "test-controls",
          "Allow 'evenkeel fault', and 'evenkeel reset', which deletes all data (default: on with --in-memory).");

  public static final SettingKey<Boolean> LIKE_AWS =
      toggle(
          "like-aws",
          "Imitate AWS's timing and limits, for tests: slow table changes, quotas, enforced capacity, lagging indexes, late TTL and short-lived shards.");

  public static final SettingKey<Integer> ISOLATED_DATABASES = add(TestSettings.ISOLATED_DATABASES);

  public static final SettingKey<Boolean> SHORT_RETENTION =
      toggle(
          "short-retention",
          "Delete stream records, recovery history and final backups after minutes, to test Evenkeel itself. Requires a --region that begins with '"
              + TestSettings.DISPOSABLE
              + "'.");

  public static final SettingKey<Integer> ROOT_STATUS =
      define(
          Kind.VALUE,
          "root-status",
          "N",
          "200",
          value -> Integer.valueOf(value.matching("[24]00", "200 or 400")),
          "HTTP status of GET /. Health checks for DynamoDB Local expect 400 (default: {default}).");

  public static final SettingKey<Path> READY_FILE =
      optional(
          "ready-file",
          "FILE",
          SettingValue::path,
          "Write the endpoint to this file when the server is ready. The file is removed on shutdown.");

  public static final SettingKey<Boolean> EXIT_WITH_PARENT =
      toggle("exit-with-parent", "Stop when the parent process exits or is killed.");

  public static final SettingKey<Duration> STOP_WAIT =
      define(
          Kind.VALUE,
          "stop-wait",
          "DURATION",
          "0",
          SettingValue::duration,
          "After SIGTERM, keep serving for up to this time while stopping this node would make data unavailable (default: {default}).");

  /// The path of the configuration file. It is not in [#all], because the file cannot set it.
  public static final SettingKey<Path> CONFIG =
      new SettingKey<>(
          Kind.OPTIONAL,
          "config",
          "FILE",
          "evenkeel.properties",
          SettingValue::path,
          "Configuration file (default: ./{default} if it exists).");

  private SettingKeys() {}

  public static List<SettingKey<?>> all() {
    return List.copyOf(DEFINED);
  }

  private static <T> SettingKey<T> define(
      Kind kind, String name, String label, String defaultValue, Parser<T> parser, String help) {
    return add(new SettingKey<>(kind, name, label, defaultValue, parser, help));
  }

  private static <T> SettingKey<T> add(SettingKey<T> key) {
    DEFINED.add(key);
    return key;
  }

  private static <T> SettingKey<T> optional(
      String name, String label, Parser<T> parser, String help) {
    return define(Kind.OPTIONAL, name, label, "", parser, help);
  }

  private static SettingKey<Boolean> toggle(String name, String help) {
    return define(Kind.SWITCH, name, "", "false", SettingValue::bool, help);
  }
}
