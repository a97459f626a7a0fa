package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.platform.memory.Heap;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `evenkeel start --check`, and the refusals that it shares with a start. No address here is
/// bound or contacted.
class StartCheckTest {
  private static final String KEY = "initial-key-id=first initial-key-secret-file=SECRET ";
  private static final String MEMBER = "node=1 nodes=1=a@192.0.2.1:9000,2=b@192.0.2.2:9000 ";

  @TempDir private Path root;
  private final Shell shell = new Shell();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        KEY + "bind=192.0.2.1 | pass --cert, or set EVENKEEL_ALLOW_PLAINTEXT=clients if",
        KEY + "bind=192.0.2.1 allow-plaintext=nodes | EVENKEEL_ALLOW_PLAINTEXT=clients,nodes if",
        MEMBER + "| pass --node-cert, or set EVENKEEL_ALLOW_PLAINTEXT=nodes if",
        MEMBER + "allow-plaintext=clients | the node port on 192.0.2.1 would expose",
        MEMBER + "bind=192.0.2.1 | pass --cert and --node-cert",
        "bind=192.0.2.1 | add a key first",
        "cert=SECRET | cannot use certificate",
        "node=1 nodes=1=a@127.0.0.1:1 node-cert=SECRET node-key=SECRET node-ca=SECRET | and CA",
        "encryption-keys=SECRET | expected an ID",
        "audit-log=SECRET.d/log | cannot write the audit log",
        "monitoring-key-id=a monitoring-key-secret-file=SECRET | invalid monitoring access key"
      })
  void reportsWhatAStartRejects(String settings, String message) throws Exception {
    assertThat(new NodeLauncher().check(settings(settings)))
        .singleElement()
        .asString()
        .contains(message);
    assertThat(root.resolve("data")).doesNotExist();
    assertThatThrownBy(() -> new NodeLauncher().start(settings(settings), _ -> {}))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bind=127.0.0.1",
        "bind=192.0.2.1 allow-anonymous=true",
        KEY + "bind=192.0.2.1 allow-plaintext=clients",
        MEMBER + "bind=192.0.2.1 allow-plaintext=nodes,clients",
        MEMBER + "listen=127.0.0.1:9000"
      })
  void plaintextNeedsLoopbackASettingOrAServerWithoutSecrets(String settings) throws Exception {
    assertThat(new NodeLauncher().check(settings(settings))).isEmpty();
  }

  @Test
  void aServerWithKeysIsNotExemptAsAnonymous() throws Exception {
    new NodeLauncher().accessKeys(settings("zones=1")).add();
    assertThat(new NodeLauncher().check(settings("bind=192.0.2.1 allow-anonymous=true")))
        .singleElement()
        .asString()
        .contains("without TLS");
  }

  @Test
  void aRollingUpgradeNeedsThePreviousClusterVersion() throws Exception {
    Settings node =
        settings("node=1 nodes=1=a@127.0.0.1:7001,2=b@127.0.0.1:7002,3=c@127.0.0.1:7003");
    Path data = Files.createDirectories(node.dataDirectory());
    Files.writeString(data.resolve("cluster"), "member 0123456789abcdef\n");
    Files.writeString(data.resolve("evenkeel.format"), "evenkeel data directory, format 5\n");
    assertThat(new NodeLauncher().check(node)).singleElement().asString().contains("finalize");

    Files.writeString(data.resolve("evenkeel.format"), "evenkeel data directory, format 6\n");
    assertThat(new NodeLauncher().check(node)).isEmpty();
  }

  @Test
  void runsBesideANodeAndChangesNothing() throws Exception {
    Path data = root.resolve("data");
    String directory = "--data-dir=" + data;
    String archive = "archive=file:" + root.resolve("archive");
    shell.variables.put("EVENKEEL_ARCHIVE", "file:" + root.resolve("archive"));
    try (KeyedNode node = new KeyedNode(data, "zones=1", archive)) {
      node.root().createTable("orders", "").ok();
      String port = "--port=" + node.root().endpoint().getPort();

      assertThat(shell.run("start", "--check", "--zones=1", directory, port))
          .as(shell.err())
          .isZero();
      assertThat(
              shell.run(
                  "start",
                  "--check",
                  "--zones=1",
                  directory,
                  "--bind=192.0.2.1",
                  "--audit-log=" + root))
          .isOne();
      assertThat(shell.err()).contains("without TLS", "cannot write the audit log");
      assertThat(shell.run("start", "--check", directory, "--rebuild-after=30s"))
          .isEqualTo(ExitCodes.USAGE);
      assertThat(node.root().read("orders")).isEqualTo("OK");
    }

    Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
    Map<Path, String> before = files();
    Heap tiny = Heap.of(Heap.REPLICA_BYTES, () -> 0);
    assertThat(
            StartCheck.obstacles(
                SettingsFixture.of(data, "zones=1", archive),
                InetAddress.getLoopbackAddress(),
                tiny))
        .singleElement()
        .asString()
        .matches(".* has [2-9] replicas.* start with --memory .*");
    assertThat(shell.run("start", "--check", directory, "--archive=file:" + root.resolve("typo")))
        .isOne();
    assertThat(shell.err()).contains("typo");
    assertThat(files()).isEqualTo(before);

    Files.writeString(data.resolve("evenkeel.format"), "evenkeel data directory, format 999");
    assertThat(shell.run("start", "--check", "--zones=1", directory)).isOne();
    assertThat(shell.err()).contains("start a newer release");
  }

  private Settings settings(String text) throws IOException {
    Path secret = Files.writeString(root.resolve("secret"), "a-secret-of-some-length");
    return SettingsFixture.of(
        root.resolve("data"), text.replace("SECRET", secret.toString()).split(" +", -1));
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.toList()) {
        files.put(file, Files.readAttributes(file, "unix:mode,size,lastModifiedTime").toString());
      }
    }
    return files;
  }
}
