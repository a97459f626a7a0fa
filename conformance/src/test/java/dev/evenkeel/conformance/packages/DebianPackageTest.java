package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the lifecycle of the Debian package: install, upgrade, remove and purge.
@Tag("packages")
class DebianPackageTest {
  private static final String SETTINGS = "/etc/evenkeel/evenkeel.properties";
  private static final String CREDENTIALS = "/etc/evenkeel/credentials";
  private static final String ENDPOINT = "http://127.0.0.1:8000";

  @TempDir private Path directory;
  private Machine machine;

  @BeforeEach
  void boot() throws Exception {
    Tool tool = Tool.in(directory);
    Dist.requireNamespaces(tool);
    Path changes = Files.createDirectory(directory.resolve("changes"));
    Files.copy(Dist.packageEndingWith("_amd64.deb"), changes.resolve("evenkeel.deb"));
    machine = Machine.boot(directory, tool);
  }

  @AfterEach
  void shutDown() {
    if (machine != null) {
      machine.close();
    }
  }

  @Test
  void dataSurvivesUpgradeRemovalAndPurge() throws Exception {
    install();
    List<String> key = values(machine.run("cat", CREDENTIALS).orFail().output());
    assertThat(machine.runInNetwork(Places.class, "put", ENDPOINT, "any", "any").exitCode())
        .isNotZero();
    places("put", key.getFirst(), key.getLast());
    String before = serverProcess();
    install();
    assertThat(serverProcess()).as("an upgrade restarts the service").isNotEqualTo(before);
    places("get", key.getFirst(), key.getLast());

    machine.run("sh", "-c", "echo '# mine' >>" + SETTINGS).orFail();
    machine.run("dpkg", "--remove", "evenkeel").orFail();
    assertThat(machine.run("systemctl", "is-active", "evenkeel").exitCode()).isNotZero();
    install();
    places("get", key.getFirst(), key.getLast());
    assertThat(machine.run("cat", SETTINGS).output()).endsWith("# mine\n");

    String purged = machine.run("dpkg", "--purge", "evenkeel").orFail().output();
    assertThat(purged).contains("kept the data in /var/lib/evenkeel");
    install();
    places("get", key.getFirst(), key.getLast());
  }

  @Test
  void serviceIsConfinedAndHasHighFileLimit() throws Exception {
    install();
    machine.run("systemd-analyze", "verify", "evenkeel.service").orFail();
    String limits = machine.run("cat", "/proc/" + serverProcess() + "/limits").orFail().output();
    assertThat(limits).containsPattern("Max open files +[2-9]\\d{4}");
    String modes =
        machine
            .run(
                "stat",
                "-c",
                "%U %a",
                "/var/lib/evenkeel",
                "/etc/default/evenkeel",
                CREDENTIALS,
                SETTINGS)
            .orFail()
            .output();
    assertThat(modes.lines()).containsExactly("evenkeel 700", "root 600", "root 600", "root 640");
  }

  @Test
  void packageHasNoticesAndMonitoring() throws Exception {
    String file = Dist.packageEndingWith("_amd64.deb").toString();
    Path root = directory.resolve("extracted");
    Tool.in(directory)
        .run(Dist.TIMEOUT, List.of("dpkg-deb", "--extract", file, root.toString()))
        .orFail();
    Dist.assertHasNoticesAndMonitoring(root.resolve("usr/lib/evenkeel"));
  }

  @Test
  void serviceAcceptsKeysAddedByRoot() throws Exception {
    install();
    List<String> key =
        values(machine.run("evenkeel", "keys", "add", "--config", SETTINGS).orFail().output());
    machine.run("systemctl", "restart", "evenkeel").orFail();
    awaitHealth();
    places("put", key.getFirst(), key.getLast());
    places("get", key.getFirst(), key.getLast());
  }

  @Test
  void upgradeAddsNoKeyAndHidesTheSecrets() throws Exception {
    install();
    // An earlier release has installed a database without keys.
    String earlier =
        "systemctl stop evenkeel && rm -r /var/lib/evenkeel/* %s && chmod 644 /etc/default/evenkeel";
    machine.run("sh", "-c", earlier.formatted(CREDENTIALS)).orFail();

    install();

    places("put", "any", "any");
    assertThat(machine.run("stat", "-c", "%a", "/etc/default/evenkeel").output())
        .isEqualTo("600\n");
  }

  private static List<String> values(String variables) {
    return variables.lines().map(line -> line.replaceFirst(".*?=", "")).toList();
  }

  private void install() throws IOException, InterruptedException {
    machine.run("dpkg", "--install", "/evenkeel.deb").orFail();
    awaitHealth();
  }

  private void awaitHealth() throws IOException, InterruptedException {
    machine.run("sh", "-c", "until evenkeel health; do sleep 0.2; done").orFail();
  }

  private void places(String what, String id, String secret)
      throws IOException, InterruptedException {
    machine.runInNetwork(Places.class, what, ENDPOINT, id, secret).orFail();
  }

  private String serverProcess() throws IOException, InterruptedException {
    return machine.run("systemctl", "show", "-P", "MainPID", "evenkeel").orFail().output().strip();
  }
}
