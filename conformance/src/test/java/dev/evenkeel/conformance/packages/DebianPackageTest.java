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
    places("put", "any", "any");
    String before = serverProcess();
    install();
    assertThat(serverProcess()).as("an upgrade restarts the service").isNotEqualTo(before);
    places("get", "any", "any");

    machine.run("sh", "-c", "echo '# mine' >>" + SETTINGS).orFail();
    machine.run("dpkg", "--remove", "evenkeel").orFail();
    assertThat(machine.run("systemctl", "is-active", "evenkeel").exitCode()).isNotZero();
    install();
    places("get", "any", "any");
    assertThat(machine.run("cat", SETTINGS).output()).endsWith("# mine\n");

    String purged = machine.run("dpkg", "--purge", "evenkeel").orFail().output();
    assertThat(purged).contains("kept the data in /var/lib/evenkeel");
    install();
    places("get", "any", "any");
  }

  @Test
  void serviceIsConfinedAndHasHighFileLimit() throws Exception {
    install();
    machine.run("systemd-analyze", "verify", "evenkeel.service").orFail();
    String limits = machine.run("cat", "/proc/" + serverProcess() + "/limits").orFail().output();
    assertThat(limits).containsPattern("Max open files +[2-9]\\d{4}");
    String owner = machine.run("stat", "-c", "%U %a", "/var/lib/evenkeel").orFail().output();
    assertThat(owner).isEqualTo("evenkeel 750\n");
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
    String key =
        machine.run("evenkeel", "keys", "add", "--config", SETTINGS).orFail().output().strip();
    String id = key.lines().toList().getFirst().replaceFirst(".*?=", "");
    String secret = key.lines().toList().getLast().replaceFirst(".*?=", "");
    machine.run("systemctl", "restart", "evenkeel").orFail();
    awaitHealth();
    places("put", id, secret);
    places("get", id, secret);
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
    machine.runInNetwork(Places.class, what, "http://127.0.0.1:8000", id, secret).orFail();
  }

  private String serverProcess() throws IOException, InterruptedException {
    return machine.run("systemctl", "show", "-P", "MainPID", "evenkeel").orFail().output().strip();
  }
}
