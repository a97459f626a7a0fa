package dev.evenkeel.tools.cli.init;

import static dev.evenkeel.config.ExitCodes.FAILURE;
import static dev.evenkeel.config.ExitCodes.USAGE;
import static dev.evenkeel.tools.cli.init.ClusterDirectory.HAPROXY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.SecuritySettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsReader;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.KeySource;
import dev.evenkeel.platform.pem.CertificateAuthority;
import dev.evenkeel.platform.pem.OwnCertificate;
import dev.evenkeel.platform.pem.PemCertificates;
import dev.evenkeel.platform.pem.PemText;
import dev.evenkeel.platform.runtime.ExternalCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the files that `evenkeel init` writes. No host that is named here is contacted.
class InitCommandTest {
  private static final String FULL =
      "10.0.0.1 db2.example.com fd00::3 --router 10.0.0.11,10.0.0.12 --load-balancer db.example.com"
          + " --region eu-1 --archive s3://backups/orders";

  @TempDir private Path directory;
  private Path root;

  @BeforeEach
  void nameRoot() {
    root = directory.resolve("the operator's cluster");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          h1 h2,H3 h4 | node-1=a@h1:8000:9000 node-2=b@h2:8000:9000 node-3=c@h3:8000:9000 node-4=a@h4:8000:9000
          localhost 127.0.0.1 --router localhost --load-balancer localhost | node-1=a@localhost:8000:9000 node-2=b@127.0.0.1:8001:9001 router-1=a@localhost:8002 load-balancer=localhost:8443
          x@fd00::1 y@[fd00:0::1] z@[fd00::2]:1:2 | node-1=x@[fd00::1]:8000:9000 node-2=y@[fd00:0::1]:8001:9001 node-3=z@[fd00::2]:1:2
          x@h1:9000 y@h2 --router r1,r2,r3 --load-balancer https://db/ | node-1=x@h1:9000:9001 node-2=y@h2:8000:9000 router-1=x@r1:8000 router-2=y@r2:8000 router-3=x@r3:8000 load-balancer=db:443
          """)
  void assignsNumbersZonesAndPorts(String arguments, String machines) throws Exception {
    init(arguments).orFail();
    String inventory = Files.readString(root.resolve("ca/inventory"));
    assertThat(inventory.lines().dropWhile(line -> !line.startsWith("node-")))
        .containsExactly(machines.split(" ", -1));
    assertThat(inventory).contains("\nttl-delay=15m\n");
    assertThat(Inventory.parse(inventory).text()).isEqualTo(inventory);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --days 1 | name the nodes
          a@h1 h2 | 'h2' needs a zone
          A@h1 | 'A' is not a valid zone name
          1=a@h1:9000 | '1=a' is not a valid zone name
          db_1 | 'db_1' is not a valid IP address or host name
          10.0.0.256 | not a valid IP address
          10.1 | not a valid IP address
          010.0.0.1 | not a valid IP address
          h1;reboot | not a valid IP address
          0.0.0.0 | does not identify one machine
          :: | does not identify one machine
          h1:http | invalid node 'h1:http'; expected [ZONE@]HOST[:PORT[:NODE_PORT]]
          h1:0 | invalid port in h1:0
          h1:1:65536 | invalid port in h1:65536
          h1 h1:9000 | h1:9000 is used twice
          h1:7:7 | h1:7 is used twice
          h1 localhost | cannot combine h1 with localhost
          h1 --router h2:1:2 | invalid router
          h1 --load-balancer a@db | invalid load balancer
          h1 --load-balancer http://db | invalid load balancer
          h1 --region EU | --region: 'EU' is not a valid region name
          h1 --archive /srv/archive | is neither a directory
          h1 --archive-endpoint http://s3 | applies only to an archive in a bucket
          h1 --archive s3://bucket --no-archive | --no-archive cannot be used with --archive
          h1 --archive file:/ | must be outside the archive
          h1 --encryption-keys /a --keep-encryption-keys b | cannot be used with --encryption-keys
          h1 --days 0 | --days: '0' is not a number from 1 to 3650
          h1 --ca-cert ca.crt | pass both --ca-cert and --ca-key
          h1 --ca-key ca.key | pass both --ca-cert and --ca-key
          --days 5 renew | put all arguments after 'evenkeel init renew'
          """)
  void invalidArgumentsWriteNothing(String arguments, String message) {
    init(arguments).assertFailed(USAGE, message);
    assertThat(root).doesNotExist();
  }

  @Test
  void aClusterNeedsAnArchiveOrItsRefusal() {
    InitRun.evenkeel(Map.of(), "init", "localhost", "--dir", root.toString())
        .assertFailed(
            USAGE,
            "pass --archive s3://bucket/prefix or file:/path, or accept that with --no-archive");
    assertThat(root).doesNotExist();
  }

  @Test
  void everyProcessGetsTheKeyFileAndPrivateMonitoring() throws Exception {
    assertThat(init(FULL).orFail()).contains("Save a copy of", "ca/archive.keys");
    init("add a@h4 --router a@h5").orFail();
    for (String name : List.of("node-1", "router-2", "node-4", "router-3")) {
      Settings settings = settings(root.resolve(name));
      EncryptionKey active =
          requireNonNull(settings.get(EncryptionSettings.ENCRYPTION_KEYS).load().active());
      assertThat(read("ca/archive.keys")).contains(active.id());
      assertThat(settings.get(SecuritySettings.PRIVATE_MONITORING)).isTrue();
      assertThat(read(HAPROXY)).contains(settings.secrets().ofProxies().getFirst());
    }
    AccessKey reader =
        new NodeLauncher().accessKeys(settings(root.resolve("node-3"))).list().getLast();
    assertThat(reader.grant()).isEqualTo(AccessKey.Grant.MONITORING);
    assertThat(read("monitoring/prometheus.yml")).contains("username: " + reader.id());
    assertThat(read("monitoring/evenkeel/secret")).isEqualTo(reader.secret());
    assertThat(read("monitoring/evenkeel/targets.yml"))
        .contains("\"[fd00::3]:8000\"", "\"h4:8000\"", "\"h5:8000\"")
        .hasLineCount(8);
  }

  @Test
  void aKeyFileCanBeKeptOrLeftToTheOperator() throws Exception {
    InitRun.init(directory.resolve("lost"), "old").orFail();
    Path saved = directory.resolve("lost/ca/archive.keys");
    init("h1 --keep-encryption-keys " + saved + ".typo").assertFailed(FAILURE, "does not exist");
    init("h1 --keep-encryption-keys " + saved).orFail();
    assertThat(root.resolve("node-1/archive.keys")).hasSameTextualContentAs(saved);

    Path own = directory.resolve("own");
    InitRun.init(own, "h1 --encryption-keys /etc/keys").orFail();
    assertThat(settings(own.resolve("node-1")).get(EncryptionSettings.ENCRYPTION_KEYS))
        .isEqualTo(new KeySource.File(Path.of("/etc/keys")));
    assertThat(own.resolve("ca/archive.keys")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"h1 --load-balancer db, load-balancer", "h1, add --load-balancer db"})
  void aDirectoryOfAnEarlierReleaseGainsOnlyTheProxySecret(String created, String command)
      throws Exception {
    init(created).orFail();
    for (String name : files().keySet()) {
      if (name.matches("monitoring/.*|.*\\.(secret|keys)")) {
        Files.delete(root.resolve(name));
      } else {
        Files.writeString(
            root.resolve(name),
            read(name).replaceAll("(?m)^(private-monitoring|encryption-keys|proxy-).*\n", ""));
      }
    }

    assertThat(init(command).orFail()).contains("add this line", "proxy-secret-file=");
    init("add b@h2").orFail();

    for (String name : List.of("node-1", "node-2")) {
      Settings settings = settings(root.resolve(name));
      assertThat(read(HAPROXY)).contains(settings.secrets().ofProxies().getFirst());
      assertThat(settings.get(SecuritySettings.PRIVATE_MONITORING)).isFalse();
      assertThat(settings.get(EncryptionSettings.ENCRYPTION_KEYS)).isEqualTo(new KeySource.None());
    }
  }

  @Test
  void directoriesWorkAfterTheyAreMoved() throws Exception {
    init(FULL).orFail();
    Path moved = Files.move(root.resolve("node-2"), directory.resolve("moved $1"));
    Settings node = settings(moved);
    MemberSettings member = requireNonNull(node.member());
    assertThat(node.dataDirectory()).isEqualTo(moved.resolve("data"));
    assertThat(requireNonNull(node.tls()).key()).exists().startsWith(moved);
    assertThat(requireNonNull(member.tls()).authority()).exists().startsWith(moved);
    assertThat(member.number()).isEqualTo(2);
    assertThat(member.nodes())
        .hasToString("{1=10.0.0.1:9000, 2=db2.example.com:9000, 3=[fd00::3]:9000}");
    assertThat(node.region()).isEqualTo("eu-1");
    assertThat(node.archive()).isEqualTo(new ArchiveLocation.Bucket("backups", "orders", null));
    assertThat(node.get(MonitoringSettings.LOAD_BALANCER))
        .containsExactly(URI.create("https://db.example.com"));
  }

  @Test
  void onlyHostNamesListenOnAllAddresses() throws Exception {
    init(FULL).orFail();
    assertThat(read("node-1/evenkeel.properties"))
        .contains("bind=10.0.0.1\n", "listen=10.0.0.1:9000\n");
    assertThat(read("node-2/evenkeel.properties"))
        .contains("bind=0.0.0.0\n", "listen=0.0.0.0:9000\n");
    assertThat(read("node-3/evenkeel.properties"))
        .contains("bind=fd00::3\n", "listen=[fd00::3]:9000\n");
  }

  @Test
  void archivePathKeepsSpecialCharacters() throws Exception {
    InitRun.evenkeel(
            Map.of(), "init", "h1", "--dir", root.toString(), "--archive", "file:/srv/a # b\\c")
        .orFail();
    assertThat(settings(root.resolve("node-1")).archive())
        .isEqualTo(new ArchiveLocation.Directory(Path.of("/srv/a # b\\c")));
  }

  @Test
  void routersShareACertificateAndReceiveTheTraffic() throws Exception {
    init(FULL).orFail();
    assertThat(settings(root.resolve("router-2")).isRouterOnly()).isTrue();
    assertThat(read("router-1/tls/node.crt")).isEqualTo(read("router-2/tls/node.crt"));
    assertThat(read("load-balancer/haproxy.cfg"))
        .contains("server router-2 10.0.0.12:8000")
        .doesNotContain("server node");
  }

  @Test
  void nodesAndClientShareAKeyThatIsNotPrinted() throws Exception {
    String output = init(FULL).orFail();
    String client =
        ExternalCommand.run(
                root,
                ". client/env.sh; test -f \"$AWS_CA_BUNDLE\"; echo $AWS_ACCESS_KEY_ID $AWS_SECRET_ACCESS_KEY $AWS_REGION $EVENKEEL_ENDPOINT")
            .orFail();
    for (String node : List.of("node-1", "node-2", "node-3")) {
      AccessKey key = new NodeLauncher().accessKeys(settings(root.resolve(node))).list().getFirst();
      assertThat(client)
          .isEqualTo(key.id() + " " + key.secret() + " eu-1 https://db.example.com\n");
      assertThat(output).doesNotContain(key.secret(), "PRIVATE", "warning");
    }
  }

  @Test
  void secretsArePrivateAndTheAuthoritysKeyIsNotCopied() throws Exception {
    init(FULL).orFail();
    Map<String, String> files = files();
    assertThat(files.values()).containsOnlyOnce(read("ca/ca.key"));
    assertThat(
            files.keySet().stream()
                .filter(name -> name.matches(".*\\.(keys?|sh|json|cfg)|.*secret")))
        .hasSize(34)
        .allSatisfy(name ->
            assertThat(
                    PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(root.resolve(name))))
                .isEqualTo("rw-------"));
  }

  @Test
  void warnsAboutTooFewZonesAndSharedMachines() {
    assertThat(init("root@h1 root@h1").orFail())
        .contains("but has only root", "only one evenkeel service");
  }

  @Test
  void neverOverwrites() throws Exception {
    init("h1").orFail();
    Files.writeString(Files.createDirectory(root.resolve("node-3")).resolve("notes"), "mine");
    Map<String, String> before = files();
    init("h1").assertFailed(FAILURE, "already contains a cluster");
    init("add b@h2 c@h3").assertFailed(FAILURE, "node-3 already exists");
    InitRun.init(root.resolve("node-3"), "h1").assertFailed(FAILURE, "is not an empty directory");
    InitRun.init(root.resolve("node-3/notes"), "h1")
        .assertFailed(FAILURE, "is not an empty directory");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void laterNodeJoinsWithTheSharedSettings() throws Exception {
    init("h1 h2 h3 --region eu-1 --load-balancer db").orFail();
    init("add h4").assertFailed(USAGE, "'h4' needs a zone");
    init("add --load-balancer db2").assertFailed(USAGE, "already has a load balancer");
    init("add a@h4").orFail();
    assertThat(init("add b@h5").orFail())
        .contains("node-5/install' h5", "load-balancer/install' db");
    Settings node = settings(root.resolve("node-5"));
    assertThat(node.region()).isEqualTo("eu-1");
    assertThat(requireNonNull(node.member()).joins()).hasSize(4);
    assertThat(requireNonNull(node.member()).self())
        .isEqualTo(new MemberSettings.Peer("b", "h5", 9000));
    assertThat(read("load-balancer/haproxy.cfg"))
        .endsWith("  server node-5 h5:8000 tcp-ut 7s verifyhost h5\n");
    verifyAll();
  }

  @Test
  void reportsThatAnEndpointWithoutALoadBalancerIsOneProcess() {
    assertThat(init("h1 h2 h3").orFail())
        .contains("https://h1:8000 is only node-1", "init add --load-balancer");
    assertThat(InitRun.init(directory.resolve("routers"), "h1 --router r1,r2").orFail())
        .contains("https://r1:8000 is only router-1");
    assertThat(InitRun.init(directory.resolve("balanced"), FULL).orFail())
        .doesNotContain("is only");
  }

  @Test
  void addedServersJoinEveryBackendAndEditsRemain() throws Exception {
    InitRun.init(directory.resolve("all"), "a@h1 b@h2 c@h3 --load-balancer db").orFail();
    init("a@h1 --load-balancer db").orFail();
    String own = "\n# Mine\n  listen stats\n  bind :9\nbackend shop\n  server shop shop:80\n";
    Files.writeString(root.resolve(HAPROXY), own, StandardOpenOption.APPEND);

    init("add b@h2 c@h3").orFail();

    assertThat(read(HAPROXY))
        .isEqualTo(
            read("../all/" + HAPROXY)
                    .replace(
                        read("../all/ca/proxy.secret").strip(), read("ca/proxy.secret").strip())
                + own);
  }

  @Test
  void additionFailsIfTheLoadBalancerHasNoKnownBackend() throws Exception {
    init("h1 --load-balancer db").orFail();
    Files.writeString(root.resolve(HAPROXY), "backend renamed\n");
    Map<String, String> before = files();
    init("add b@h2").assertFailed(FAILURE, "has no 'backend evenkeel'");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void loadBalancerConfigurationIsWrittenAgainWithoutTheCasKey() throws Exception {
    init("h1 h2 h3").orFail();
    init("load-balancer").assertFailed(FAILURE, "has no load balancer");
    init("add --load-balancer db").orFail();
    String generated = read(HAPROXY);
    Files.delete(root.resolve("ca/ca.key"));
    Files.writeString(root.resolve(HAPROXY), "edited\n");

    assertThat(init("load-balancer").orFail()).contains("haproxy.cfg.old", "install' db");
    init("load-balancer").orFail();

    assertThat(read(HAPROXY)).isEqualTo(generated);
    assertThat(read(HAPROXY + ".old")).isEqualTo("edited\n");

    Files.move(root.resolve("node-2"), directory.resolve("removed"));
    assertThat(init("load-balancer").orFail()).contains("node-2 counts as removed");
    assertThat(read(HAPROXY)).contains("node-1", "node-3").doesNotContain("node-2");
  }

  @Test
  void aKeptCaIssuesAllCertificatesAndItsKeyIsNotCopied() throws Exception {
    Path lost = directory.resolve("lost");
    InitRun.init(lost, "old").orFail();
    Path key = lost.resolve("ca/ca.key");

    assertThat(init(FULL + keeping(lost.resolve("ca/ca.crt"), key)).orFail())
        .contains("need no new CA file");
    init("add a@h4 --ca-key " + key).orFail();
    init("renew --ca-key " + key).orFail();

    assertThat(root.resolve("client/ca.crt"))
        .hasSameTextualContentAs(lost.resolve("client/ca.crt"));
    assertThat(files().values()).doesNotContain(Files.readString(key));
    verifyAll();
  }

  @Test
  void aCaThatCannotWorkWritesNothing() throws Exception {
    Path lost = directory.resolve("lost");
    InitRun.init(lost, "old").orFail();
    Path certificate = lost.resolve("ca/ca.crt");
    Path key = lost.resolve("ca/ca.key");
    Path routerKey = lost.resolve("ca/router.key");

    assertRejected(certificate, lost.resolve("none"), "file not found");
    assertRejected(certificate, routerKey, "the key does not match");
    assertRejected(key, certificate, "cannot use the CA in");
    assertRejected(lost.resolve("ca"), key, "cannot use the CA in");
    assertRejected(lost.resolve("ca/router.crt"), routerKey, "is not a CA that Evenkeel created");
    assertRejected(authority(-20, -10), "it expired at");
    assertRejected(authority(10, 1000), "check this machine's clock");
    assertRejected(authority(0, 100), "pass --days 99, or omit --ca-cert");
    Path brief = authority(0, 100);
    init("h1 --days 99" + keeping(brief, brief)).orFail();
  }

  private void assertRejected(Path both, String message) {
    assertRejected(both, both, message);
  }

  private void assertRejected(Path certificate, Path key, String message) {
    init("h1" + keeping(certificate, key)).assertFailed(FAILURE, message);
    assertThat(root).doesNotExist();
  }

  private static String keeping(Path certificate, Path key) {
    return " --ca-cert " + certificate + " --ca-key " + key;
  }

  /// Writes a CA and its key to one file. The days count from now.
  private Path authority(int firstDay, int lastDay) throws Exception {
    Instant now = Instant.now();
    CertificateAuthority authority =
        CertificateAuthority.create(
            now.plus(Duration.ofDays(firstDay)), now.plus(Duration.ofDays(lastDay)));
    return Files.writeString(
        directory.resolve("ca.pem"),
        PemText.of(authority.certificate()) + PemText.of(authority.key()));
  }

  @Test
  void renewalChangesOnlyCertificates() throws Exception {
    init(FULL + " --days 1").orFail();
    Map<String, String> before = files();
    init("renew --days 30").orFail();
    Map<String, String> after = files();
    assertThat(after).containsOnlyKeys(before.keySet());
    for (String name : after.keySet()) {
      boolean isRenewed = name.endsWith(".crt") && !name.endsWith("ca.crt");
      assertThat(!requireNonNull(after.get(name)).equals(before.get(name)))
          .as(name)
          .isEqualTo(isRenewed);
      if (isRenewed) {
        OwnCertificate own =
            OwnCertificate.read(root.resolve(name), root.resolve(name.replace(".crt", ".key")));
        assertThat(own.certificate().getNotAfter().toInstant())
            .isAfter(Instant.now().plus(Duration.ofDays(29)));
      }
    }
    verifyAll();
  }

  @Test
  void renewalSkipsMissingDirectoriesAndForeignCertificates() throws Exception {
    init("h1 h2 --load-balancer db").orFail();
    Path other = directory.resolve("other");
    InitRun.init(other, "db").orFail();
    String foreign = Files.readString(other.resolve("node-1/tls/server.crt"));
    Files.writeString(root.resolve("load-balancer/tls/server.crt"), foreign);
    Files.move(root.resolve("node-2"), directory.resolve("moved"));
    assertThat(init("renew").orFail())
        .contains("Renewed some of", "node-2 counts as removed", "server.crt, because another CA");
    assertThat(read("load-balancer/tls/server.crt")).isEqualTo(foreign);
  }

  @Test
  void renewalAndAdditionFailIfAnotherCaHasTakenOver() throws Exception {
    init("h1 --router h2").orFail();
    Path other = directory.resolve("other");
    InitRun.init(other, "h1 --router h2").orFail();
    for (String name : files().keySet()) {
      if (name.contains("/tls/")) {
        Files.writeString(root.resolve(name), Files.readString(other.resolve(name)));
      }
    }
    Map<String, String> before = files();

    init("renew").assertFailed(FAILURE, "nothing was renewed");
    init("add a@h3").assertFailed(FAILURE, "would reject the new certificates");
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void replacingTheCaChangesEveryKeyWithoutNeedingTheOldOne() throws Exception {
    init("h1 --router h2 --load-balancer db").orFail();
    Map<String, String> before = files();
    Files.delete(root.resolve("ca/ca.key"));

    init("replace-ca issue").assertFailed(FAILURE, "replace-ca trust");
    init("replace-ca trust").orFail();
    init("replace-ca trust").orFail();
    init("replace-ca finish").assertFailed(FAILURE, "replace-ca issue");
    verifyAll();
    init("replace-ca issue").orFail();
    init("add b@h3 --router a@h4").orFail();
    assertThat(PemCertificates.read(root.resolve("node-2/tls/ca.crt"))).hasSize(2);
    init("replace-ca finish").orFail();
    init("renew").orFail();

    verifyAll();
    for (String name : files().keySet()) {
      if (name.endsWith("ca.crt")) {
        assertThat(read(name)).isEqualTo(read("ca/ca.crt")).isNotEqualTo(before.get(name));
      } else if (name.endsWith(".crt")) {
        String key = name.replace(".crt", ".key");
        assertThat(read(key)).isNotEqualTo(before.get(key));
        OwnCertificate.read(root.resolve(name), root.resolve(key));
      }
    }
  }

  @Test
  void addedProcessesGetTheCustomSettingsThatAllNodesShare() throws Exception {
    init("h1 h2").orFail();
    for (int node = 1; node <= 2; node++) {
      Files.writeString(
          root.resolve("node-" + node + "/evenkeel.properties"),
          "TABLES_MAX = 7\nregion=west\ndata-dir=/mnt/db\naudit-log=${config-dir}/my audit\nmemory=%dGB\nbind=10.0.0.1\n"
              .formatted(node),
          StandardOpenOption.APPEND);
    }

    assertThat(init("add c@h3 --router a@h4").orFail())
        .contains(
            "node: audit-log, data-dir, region, tables-max.", "node yourself: bind, memory\n");

    for (String name : List.of("node-3", "router-1")) {
      Settings added = settings(root.resolve(name));
      assertThat(added.region()).isEqualTo("west");
      assertThat(added.get(CapacitySettings.TABLES_MAX)).isEqualTo(7);
      assertThat(added.get(SecuritySettings.AUDIT_LOG)).isEqualTo(root.resolve(name + "/my audit"));
    }
    assertThat(read("node-3/evenkeel.properties"))
        .containsOnlyOnce("data-dir=")
        .contains("\ndata-dir=/mnt/db\n");
    assertThat(read("router-1/evenkeel.properties")).doesNotContain("data-dir");
  }

  @Test
  void authoritysKeyMayBeKeptElsewhere() throws Exception {
    init("renew").assertFailed(FAILURE, "inventory not found; pass --dir");
    init("h1").orFail();
    Path key = Files.move(root.resolve("ca/ca.key"), directory.resolve("offline.key"));
    Path wrong = Files.copy(root.resolve("ca/router.key"), directory.resolve("wrong.key"));
    init("renew").assertFailed(FAILURE, "ca.key not found; pass --ca-key");
    init("renew --ca-key " + wrong).assertFailed(FAILURE, "the key does not match");
    init("add --load-balancer db --ca-key " + key).orFail();
    verifyAll();
  }

  private InitRun init(String arguments) {
    return InitRun.init(root, arguments);
  }

  private void verifyAll() throws Exception {
    ExternalCommand.assumeInstalled("openssl");
    ExternalCommand.run(root, "openssl verify -x509_strict -CAfile client/ca.crt */tls/*.crt")
        .orFail();
  }

  private static Settings settings(Path machine) throws Exception {
    return SettingsReader.read(
        Map.of("config", machine.resolve("evenkeel.properties").toString()), Map.of());
  }

  private String read(String name) throws IOException {
    return Files.readString(root.resolve(name));
  }

  private Map<String, String> files() throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(root.relativize(file).toString(), Files.readString(file));
      }
    }
    return files;
  }
}
