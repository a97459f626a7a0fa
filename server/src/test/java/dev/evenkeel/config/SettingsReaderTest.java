package dev.evenkeel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.platform.encryption.KeySource;
import dev.evenkeel.platform.telemetry.LogLevel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsReaderTest {
  @TempDir private Path directory;

  @Test
  void defaultsSuitLocalDevelopment() throws CommandException {
    Settings settings = read(Map.of(), Map.of());
    Path data = Path.of("evenkeel-data");
    long rate = (4L << 20) * Runtime.getRuntime().availableProcessors();
    Map<SettingKey<?>, Object> defaults =
        Map.ofEntries(
            Map.entry(ServerSettings.BIND, "127.0.0.1"),
            Map.entry(ServerSettings.PORT, 8000),
            Map.entry(ServerSettings.DATA_DIR, data),
            Map.entry(ServerSettings.REGION, "local"),
            Map.entry(ServerSettings.STOP_WAIT, Duration.ZERO),
            Map.entry(NodeSettings.ZONES, 3),
            Map.entry(NodeSettings.ROLES, MemberSettings.Roles.ALL),
            Map.entry(NodeSettings.ZONE_ROUND_TRIP, Duration.ZERO),
            Map.entry(CapacitySettings.INDEX_WAIT, Duration.ofMillis(100)),
            Map.entry(CapacitySettings.PARTITIONS, 1),
            Map.entry(CapacitySettings.PARTITION_MAX, 10L << 30),
            Map.entry(CapacitySettings.TTL_DELAY, Duration.ZERO),
            Map.entry(CapacitySettings.CAPACITY, CapacityMode.AS_FOUNDED),
            Map.entry(CapacitySettings.TABLES_MAX, 2_500),
            Map.entry(RepairSettings.COPY_MAX, rate),
            Map.entry(RepairSettings.REBUILD_AFTER, Duration.ofMinutes(10)),
            Map.entry(RepairSettings.SCRUB_INTERVAL, Duration.ofDays(1)),
            Map.entry(RepairSettings.SCRUB_MAX, rate),
            Map.entry(
                BackupSettings.ARCHIVE,
                new ArchiveLocation.Directory(data.resolve("archive").toAbsolutePath())),
            Map.entry(BackupSettings.ARCHIVE_MAX, 0L),
            Map.entry(BackupSettings.ARCHIVE_BACKLOG_MAX, 10L << 30),
            Map.entry(BackupSettings.ARCHIVE_INTERVAL, Duration.ofSeconds(5)),
            Map.entry(BackupSettings.ARCHIVE_COMPARED, Duration.ofDays(1)),
            Map.entry(BackupSettings.BACKUP_MAX, rate),
            Map.entry(BackupSettings.PREVIOUS_ARCHIVE, ""),
            Map.entry(BackupSettings.RESTORE_SOURCES_KEYS, new KeySource.None()),
            Map.entry(EncryptionSettings.ENCRYPTION_KEYS, new KeySource.None()),
            Map.entry(IntegrationSettings.FUNCTION_TIMEOUT, Duration.ofMinutes(1)),
            Map.entry(IntegrationSettings.FUNCTION_CONCURRENCY, 64),
            Map.entry(MonitoringSettings.AVAILABILITY_TARGET, 99.99 / 100),
            Map.entry(MonitoringSettings.LATENCY_TARGET, Duration.ofMillis(500)),
            Map.entry(MonitoringSettings.AVAILABILITY_DAYS, Duration.ofDays(35)),
            Map.entry(MonitoringSettings.METRICS_TABLES_MAX, 100),
            Map.entry(MonitoringSettings.SLOW_REQUEST, Duration.ofMillis(100)),
            Map.entry(MonitoringSettings.LOG_LEVEL, LogLevel.INFO),
            Map.entry(TestSettings.ROOT_STATUS, 200),
            Map.entry(TestSettings.ISOLATED_DATABASES, 0));
    for (SettingKey<?> key : SettingTopic.allKeys()) {
      Object value = settings.find(key);
      if (defaults.containsKey(key)) {
        assertThat(value).as(key.name()).isEqualTo(defaults.get(key));
      } else if (value != null) {
        assertThat(value).as(key.name()).isIn(false, List.of(), Set.of(), Map.of());
      }
    }
    assertThat(settings.buckets())
        .isEqualTo(new BucketSettings(Map.of(), data.resolve("buckets").toAbsolutePath()));
    assertThat(settings.secrets()).isEqualTo(new SecuritySettings.Secrets(null, null, List.of()));
    assertThat(settings.member()).isNull();
    assertThat(settings.shown()).isEmpty();
  }

  @Test
  void flagWinsOverVariableAndVariableOverFile() throws Exception {
    Path file = file("port=1\nregion=one\nbind=::1\n");
    Map<String, String> variables = Map.of("EVENKEEL_PORT", "2", "EVENKEEL_REGION", "two");
    Map<String, String> flags = Map.of("port", "3", "config", file.toString());

    Settings settings = read(flags, variables);

    assertThat(settings.port()).isEqualTo(3);
    assertThat(settings.region()).isEqualTo("two");
    assertThat(settings.bind()).isEqualTo("::1");
  }

  @Test
  void emptyValueUnsetsOnlyOptionalSettings() throws Exception {
    Map<String, String> variables = Map.of("EVENKEEL_ARCHIVE_COMPARED", "1", "EVENKEEL_CERT", "c");
    assertThat(read(Map.of("archive-compared", "", "cert", ""), variables))
        .isEqualTo(read(Map.of(), Map.of()));
    assertRejected(Map.of("port", ""), Map.of(), "--port: '' is not a number");
  }

  @Test
  void fileIsNamedByVariable() throws Exception {
    Path file = file("data-dir = /srv/data \nin-memory=TRUE");
    Settings settings = read(Map.of(), Map.of("EVENKEEL_CONFIG", file.toString()));
    assertThat(settings.dataDirectory()).isEqualTo(Path.of("/srv/data"));
    assertThat(settings.inMemory()).isTrue();
    assertThat(settings.zones())
        .as("extra in-memory copies would all be lost together")
        .isEqualTo(1);
  }

  @Test
  void reportsSourceOfInvalidValue() throws Exception {
    Path file = file("in-memory=perhaps");
    assertRejected(Map.of("port", "65536"), Map.of(), "--port: '65536' is not a number from 0");
    assertRejected(Map.of(), Map.of("EVENKEEL_PORT", "tcp://10.0.0.1:80"), "EVENKEEL_PORT: 'tcp:");
    assertRejected(
        Map.of("config", file.toString()),
        Map.of(),
        "in-memory in " + file + ", line 1: 'perhaps' is not");
    assertRejected(
        Map.of("region", "Mars!"), Map.of(), "--region: 'Mars!' is not a valid region name");
    assertRejected(Map.of("bind", ""), Map.of(), "--bind is empty");
  }

  @Test
  void indexWaitAppliesOnlyToSingleProcessClusters() throws Exception {
    Map<String, String> shared = Map.of("node", "1", "nodes", "1=a@h:1,2=b@h:2");
    assertThat(read(Map.of(), Map.of()).get(CapacitySettings.INDEX_WAIT)).hasMillis(100);
    assertThat(read(Map.of("index-wait", "0"), Map.of()).get(CapacitySettings.INDEX_WAIT)).isZero();
    assertThat(read(Map.of(), Map.of("EVENKEEL_INDEX_WAIT", "7")).get(CapacitySettings.INDEX_WAIT))
        .hasMillis(7);
    assertThat(read(shared, Map.of()).get(CapacitySettings.INDEX_WAIT)).isZero();
    assertThat(
            read(Map.of("node", "1", "nodes", "1=a@h:1"), Map.of())
                .get(CapacitySettings.INDEX_WAIT))
        .hasMillis(100);
    assertRejected(
        shared,
        Map.of("EVENKEEL_INDEX_WAIT", "7"),
        "EVENKEEL_INDEX_WAIT applies only to a single-process");
    assertRejected(Map.of("index-wait", "1s"), Map.of(), "--index-wait: '1s' is not a number");
  }

  @Test
  void parsesSizesWithUnits() throws Exception {
    assertThat(read(Map.of(), Map.of()).get(CapacitySettings.PARTITION_MAX)).isEqualTo(10L << 30);
    for (String size : List.of("2GB", "2 gb", "2g", "2048MiB", "2147483648")) {
      assertThat(read(Map.of("partition-max", size), Map.of()).get(CapacitySettings.PARTITION_MAX))
          .as(size)
          .isEqualTo(2L << 30);
    }
    assertThat(read(Map.of("partition-max", "0"), Map.of()).get(CapacitySettings.PARTITION_MAX))
        .isZero();
    assertRejected(
        Map.of("partition-max", "1.5GB"), Map.of(), "--partition-max: '1.5GB' is not a size");
    assertRejected(
        Map.of("partition-max", "999999999999999999T"), Map.of(), "is not a supported size");
    assertRejected(
        Map.of("partition-max", "10"), Map.of(), "--partition-max: must be at least 1 MB");
  }

  @Test
  void enforcedCapacityDefaultsToFourPartitions() throws Exception {
    assertThat(read(Map.of("capacity", "enforce"), Map.of()).get(CapacitySettings.PARTITIONS))
        .isEqualTo(4);
    assertThat(read(Map.of("capacity", "count"), Map.of()).get(CapacitySettings.PARTITIONS))
        .isOne();
    assertThat(
            read(Map.of("capacity", "enforce", "partitions", "1"), Map.of())
                .get(CapacitySettings.PARTITIONS))
        .isOne();
  }

  @Test
  void archiveIsADirectoryOrABucket() throws Exception {
    Path data = Path.of("evenkeel-data", "archive").toAbsolutePath();
    assertThat(read(Map.of(), Map.of()).archive()).isEqualTo(new ArchiveLocation.Directory(data));
    assertThat(read(Map.of("in-memory", "true"), Map.of()).archive())
        .isEqualTo(new ArchiveLocation.Memory());
    assertThat(read(Map.of("node", "1", "nodes", "1=a@h:1,2=b@h:2"), Map.of()).archive())
        .isEqualTo(new ArchiveLocation.None());
    assertThat(read(Map.of("archive", "file:/srv/backups"), Map.of()).archive())
        .isEqualTo(new ArchiveLocation.Directory(Path.of("/srv/backups")));
    assertThat(read(Map.of("archive", "s3://my.bucket"), Map.of()).archive())
        .isEqualTo(new ArchiveLocation.Bucket("my.bucket", "", null));
    Path file = file("archive=s3://backups/a/b-2/\narchive-endpoint=http://10.0.0.1:9000\n");
    URI endpoint = URI.create("http://10.0.0.1:9000");
    assertThat(read(Map.of("config", file.toString()), Map.of()).archive())
        .isEqualTo(new ArchiveLocation.Bucket("backups", "a/b-2", endpoint));
  }

  @Test
  void rejectsInvalidArchiveLocations() {
    for (String location : List.of("/srv/backups", "http://h/b", "S3://bucket")) {
      assertRejected(
          Map.of("archive", location), Map.of(), "--archive: '" + location + "' is neither");
    }
    for (String location : List.of("s3:bucket", "s3://", "s3://A", "s3://b/", "s3://bucket/../a")) {
      assertRejected(
          Map.of("archive", location), Map.of(), "--archive: '" + location + "' is not a valid b");
    }
    assertRejected(
        Map.of("archive", "s3://bucket", "in-memory", "true"),
        Map.of(),
        "--archive cannot be used with");
    Map<String, String> named = Map.of("EVENKEEL_ARCHIVE_ENDPOINT", "http://h");
    assertRejected(
        Map.of(), named, "EVENKEEL_ARCHIVE_ENDPOINT applies only to an archive in a bucket");
    assertRejected(
        Map.of("archive", "file:/a"), named, "EVENKEEL_ARCHIVE_ENDPOINT applies only to");
  }

  @Test
  void archiveEndpointMustBeAPlainUrl() {
    for (String endpoint :
        List.of("h:9000", "ftp://h", "http://", "http://me:secret@h", "http://h?key=secret")) {
      Map<String, String> flags = Map.of("archive", "s3://bucket", "archive-endpoint", endpoint);
      assertRejected(flags, Map.of(), "--archive-endpoint is not a valid server URL");
      assertThatExceptionOfType(CommandException.class)
          .isThrownBy(() -> read(flags, Map.of()))
          .satisfies(error -> assertThat(error.getMessage()).doesNotContain("secret"));
    }
  }

  @Test
  void anArchiveHasLimits() throws CommandException {
    Map<String, String> flags =
        Map.of(
            "archive", "file:/srv/backups",
            "archive-max", "50GB",
            "archive-backlog-max", "2gb",
            "archive-full", "reject-writes",
            "archive-compared", "0",
            "backup-max", "3MB");
    Settings settings = read(flags, Map.of());
    assertThat(settings.get(BackupSettings.ARCHIVE_MAX)).isEqualTo(50L << 30);
    assertThat(settings.get(BackupSettings.ARCHIVE_BACKLOG_MAX)).isEqualTo(2L << 30);
    assertThat(settings.get(BackupSettings.ARCHIVE_FULL)).isTrue();
    assertThat(settings.get(BackupSettings.ARCHIVE_COMPARED)).isZero();
    assertThat(settings.get(BackupSettings.BACKUP_MAX)).isEqualTo(3 << 20);
    assertRejected(Map.of("archive-backlog-max", "10MB"), Map.of(), "must be at least 1 GB");
    assertRejected(Map.of("archive-full", "refuse-writes"), Map.of(), "leave-gap or reject-writes");

    assertRejected(
        Map.of("archive", "s3://bucket", "archive-max", "1GB"),
        Map.of(),
        "--archive-max applies only to an archive in a directory");
  }

  @Test
  void aKeyMayBeInTheFileOfItsCertificate() throws CommandException {
    assertThat(read(Map.of("cert", "server.pem"), Map.of()).tls())
        .isEqualTo(new ServerTls(Path.of("server.pem"), Path.of("server.pem")));
    assertThat(read(Map.of("cert", "a.crt"), Map.of("EVENKEEL_KEY", "a.key")).tls())
        .isEqualTo(new ServerTls(Path.of("a.crt"), Path.of("a.key")));
    assertRejected(Map.of("key", "a.key"), Map.of(), "--key requires a certificate; pass --cert");
  }

  @Test
  void parsesNodeList() throws Exception {
    String nodes = "1=a@127.0.0.1:9001, 2=b@[::1]:9002,3=c@db-3.example:9003";
    MemberSettings member = member(Map.of("node", "2"), Map.of("EVENKEEL_NODES", nodes));
    assertThat(member.self()).isEqualTo(new MemberSettings.Peer("b", "::1", 9002));
    assertThat(member.nodes()).hasSize(3);
    assertThat(member.peer(3)).hasToString("db-3.example:9003");
    assertThat(member.peer(2)).hasToString("[::1]:9002");
    assertThat(member.tls()).isNull();
  }

  @Test
  void parsesJoinSettings() throws Exception {
    Map<String, String> flags =
        Map.of(
            "node", "4", "zone", "a", "listen", "[::1]:9004", "join", "db-1:9001, 10.0.0.2:9002");
    MemberSettings member = member(flags, Map.of());
    assertThat(member.nodes())
        .containsExactly(Map.entry(4, new MemberSettings.Peer("a", "::1", 9004)));
    assertThat(member.joins())
        .containsExactly(
            InetSocketAddress.createUnresolved("db-1", 9001),
            InetSocketAddress.createUnresolved("10.0.0.2", 9002));
    assertThat(read(flags, Map.of()).get(CapacitySettings.PARTITIONS)).isEqualTo(4);
  }

  @Test
  void likeAwsRejectsClustersAndSettingsThatBreakItsPromise() {
    Map<String, String> on = Map.of("EVENKEEL_LIKE_AWS", "true");
    assertRejected(
        Map.of("node", "1", "nodes", "1=a@h:1"),
        on,
        "EVENKEEL_LIKE_AWS applies only to a single-process cluster");
    assertRejected(Map.of("capacity", "count"), on, "--capacity must be 'enforce' with --like-aws");
    assertRejected(Map.of("index-wait", "900"), on, "--index-wait cannot be used with --like-aws");
  }

  @Test
  void isolatedDatabasesNeedOneRegionInMemory() {
    assertRejected(
        Map.of("isolated-databases", "2"),
        Map.of(),
        "--isolated-databases requires --in-memory with its test controls");
    assertRejected(
        Map.of("isolated-databases", "2", "in-memory", "true", "regions", "one,two"),
        Map.of(),
        "--regions cannot be used with --isolated-databases");
  }

  @Test
  void rejectsInvalidJoinSettings() {
    Map<String, String> flags = Map.of("node", "4", "zone", "a", "listen", "h:4", "join", "h:1");
    for (String name : List.of("node", "zone", "listen")) {
      Map<String, String> less = new HashMap<>(flags);
      less.remove(name);
      assertRejected(less, Map.of(), "--" + name + " is missing");
    }
    Map<String, String> more = new HashMap<>(flags);
    more.put("nodes", "1=a@h:1");
    assertRejected(more, Map.of(), "--nodes bootstraps a cluster");
    assertRejected(
        flags, Map.of("EVENKEEL_IN_MEMORY", "true"), "EVENKEEL_IN_MEMORY applies only to");
    assertRejected(Map.of("zone", "a"), Map.of(), "--zone requires --join");
    Map<String, String> zero = new HashMap<>(flags);
    zero.put("node", "0");
    assertRejected(zero, Map.of(), "--node: must be at least 1");
    Map<String, String> nowhere = new HashMap<>(flags);
    nowhere.put("join", "h");
    assertRejected(nowhere, Map.of(), "'h' is not a valid address (host:port)");
  }

  @Test
  void parsesNodeTlsFiles() throws Exception {
    Map<String, String> flags =
        Map.of("node", "1", "nodes", "1=a@h:1", "node-cert", "c", "node-key", "k", "node-ca", "ca");
    MemberSettings member = member(flags, Map.of());
    assertThat(member.tls())
        .isEqualTo(new MemberSettings.Tls(Path.of("c"), Path.of("k"), Path.of("ca")));
  }

  @Test
  void rejectsInvalidNodeSettings() {
    String nodes = "1=a@h:1,2=b@h:2";
    assertRejected(Map.of("node", "1"), Map.of(), "--nodes is missing");
    assertRejected(Map.of("nodes", nodes), Map.of(), "--node is missing");
    assertRejected(Map.of("node", "3", "nodes", nodes), Map.of(), "node 3 is not one of --nodes");
    assertRejected(Map.of("node", "1", "nodes", "1=a@h"), Map.of(), "'1=a@h' is not a valid node");
    assertRejected(Map.of("node", "1", "nodes", "1=a@h:70000"), Map.of(), "is not a valid node");
    assertRejected(
        Map.of("node", "1", "nodes", "1=a@h:1,1=b@h:2"),
        Map.of(),
        "duplicate node number or address: 1=b@h:2");
    assertRejected(
        Map.of("node", "1", "nodes", "1=a@h:1,2=a@h:1"),
        Map.of(),
        "duplicate node number or address: 2=a@h:1");
    assertRejected(
        Map.of("node", "1", "nodes", nodes, "zones", "3"),
        Map.of(),
        "--zones applies only to a single-process");
    assertRejected(
        Map.of("node", "1", "nodes", nodes, "in-memory", "true"),
        Map.of(),
        "--in-memory applies only to");
    assertRejected(
        Map.of("node", "1", "nodes", nodes, "node-key", "k"), Map.of(), "must be used together");
    assertRejected(
        Map.of("node-key", "k"), Map.of(), "--node-key applies only to a multi-node cluster");
  }

  @Test
  void rejectsUnknownSettingInFile() throws Exception {
    Path file = file("prot=8000");
    assertRejected(
        Map.of("config", file.toString()), Map.of(), file + ", line 1: unknown setting 'prot'");
  }

  @Test
  void rejectsMissingExplicitConfigFile() {
    Path file = directory.resolve("none");
    assertRejected(Map.of("config", file.toString()), Map.of(), "cannot read configuration file");
  }

  private Path file(String text) throws IOException {
    return Files.writeString(directory.resolve("evenkeel.properties"), text);
  }

  private static Settings read(Map<String, String> flags, Map<String, String> variables)
      throws CommandException {
    return SettingsReader.read(flags, variables);
  }

  private static MemberSettings member(Map<String, String> flags, Map<String, String> variables)
      throws CommandException {
    return Objects.requireNonNull(read(flags, variables).member());
  }

  private static void assertRejected(
      Map<String, String> flags, Map<String, String> variables, String message) {
    assertThatExceptionOfType(CommandException.class)
        .isThrownBy(() -> read(flags, variables))
        .withMessageContaining(message)
        .satisfies(error -> assertThat(error.exitCode()).isEqualTo(ExitCodes.USAGE));
  }

  @Test
  void tildeIsExpandedInEveryPath() throws CommandException {
    Path home = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")));
    Settings settings =
        read(
            Map.of("data-dir", "~/data", "archive", "file:~/archive", "ready-file", "~/ready"),
            Map.of("EVENKEEL_CERT", "~/tls.pem", "EVENKEEL_KEY", "./~/key.pem"));

    assertThat(settings.dataDirectory()).isEqualTo(home.resolve("data"));
    assertThat(settings.archive())
        .isEqualTo(new ArchiveLocation.Directory(home.resolve("archive")));
    assertThat(settings.tls())
        .isEqualTo(new ServerTls(home.resolve("tls.pem"), Path.of("./~/key.pem")));
    assertThat(settings.get(ServerSettings.READY_FILE)).isEqualTo(home.resolve("ready"));
  }

  @Test
  void pathThatOnlyAShellCanExpandIsRejected() {
    for (String path : new String[] {"~ada/data", "$HOME/data", "${HOME}/data", "%APPDATA%/data"}) {
      assertThatThrownBy(() -> SettingsReader.read(Map.of("data-dir", path), Map.of()))
          .hasMessageStartingWith("--data-dir: cannot expand '" + path + "'");
    }
  }

  @Test
  void corsOriginsAreNormalized() throws CommandException {
    Map<String, String> variables =
        Map.of("EVENKEEL_CORS_ORIGIN", "HTTPS://App.test:443/, http://a.test:81");
    assertThat(read(Map.of(), variables).get(SecuritySettings.CORS_ORIGIN))
        .containsOnly("https://app.test", "http://a.test:81");
    assertThat(read(Map.of("cors-origin", "*"), variables).get(SecuritySettings.CORS_ORIGIN))
        .containsOnly("*");
    for (String origin : List.of("app.test", "null", "https://*.test", "https://app.test/page")) {
      assertRejected(Map.of("cors-origin", origin), Map.of(), "invalid origin '" + origin + "'");
    }
  }

  @Test
  void wildcardAddressIsBoundButNeverPublished() throws Exception {
    InetSocketAddress wildcard = new InetSocketAddress("0.0.0.0", 9000);
    Map<String, String> joins =
        Map.of("node", "4", "zone", "a", "listen", "0.0.0.0:9000", "join", "h:1");
    MemberSettings joining = member(joins, Map.of("EVENKEEL_ADVERTISE", "db-4:9004"));
    assertThat(joining.self()).isEqualTo(new MemberSettings.Peer("a", "db-4", 9004));
    assertThat(joining.bindAddress()).isEqualTo(wildcard);
    MemberSettings bootstrapping =
        member(Map.of("node", "1", "nodes", "1=a@db-1:9001", "listen", "0.0.0.0:9000"), Map.of());
    assertThat(bootstrapping.self()).isEqualTo(new MemberSettings.Peer("a", "db-1", 9001));
    assertThat(bootstrapping.bindAddress()).isEqualTo(wildcard);

    assertRejected(joins, Map.of(), "wildcard address 0.0.0.0:9000; pass --advertise");
    assertRejected(joins, Map.of("EVENKEEL_ADVERTISE", "[::]:1"), "wildcard address [::]:1");
    assertRejected(Map.of("node", "1", "nodes", "1=a@0.0.0.0:1"), Map.of(), "wildcard address");
  }
}
