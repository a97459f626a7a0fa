package dev.evenkeel.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the example scripts for SSH with stand-ins for the programs that they call.
class SshExamplesTest {
  @TempDir private Path directory;

  @BeforeEach
  void createStandIns() throws IOException {
    standIn(
        "ssh",
        "while [ $1 != -- ]; do shift; done; echo \"on $2\" >>calls; shift 2; exec sh -c \"$*\"");
    standIn("sudo", "exec \"$@\"");
    standIn("dpkg", "echo \"dpkg $1 $2 $(cat $3)\" >>calls");
    standIn("df", "printf 'Avail\\n   4096\\n'");
    standIn(
        "iptables",
        "case $1 in -C) [ -e rule ]; exit;; -I) touch rule;; -D) rm rule;; esac; echo iptables $* >>calls");
    for (String program : List.of("systemctl", "systemd-run", "fallocate")) {
      standIn(program, "echo " + program + " $* >>calls");
    }
    // The fault script must not delete anything on this machine.
    standIn("rm", "case $* in */var/*) echo rm $* >>calls;; *) exec /bin/rm \"$@\";; esac");
  }

  private void standIn(String name, String script) throws IOException {
    Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private int run(String script, Map<String, String> variables) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(Path.of("../deploy", script + ".sh").toAbsolutePath().toString())
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("PATH", directory + ":" + System.getenv("PATH"));
    builder.environment().putAll(variables);
    return builder.start().waitFor();
  }

  private String calls() throws IOException {
    return String.join("; ", Files.readAllLines(directory.resolve("calls")));
  }

  @Test
  void theRestartCommandInstallsTheRequestedPackage() throws Exception {
    Files.writeString(directory.resolve("evenkeel_2_amd64.deb"), "package 2");

    assertThat(
            run(
                "rollout/systemd-ssh",
                Map.of("EVENKEEL_ROLLOUT_HOST", "db-1", "EVENKEEL_ROLLOUT_VERSION", "3")))
        .isOne();
    assertThat(
            run(
                "rollout/systemd-ssh",
                Map.of("EVENKEEL_ROLLOUT_HOST", "db-1", "EVENKEEL_ROLLOUT_VERSION", "2")))
        .isZero();

    assertThat(calls()).isEqualTo("on db-1; dpkg --force-confold --install package 2");
  }

  @Test
  void theCheckCommandRunsTheUnpackedReleaseAndReturnsItsStatus() throws Exception {
    Files.writeString(
        directory.resolve("evenkeel_2_amd64.deb"), "#!/bin/sh\necho $* >>calls; exit 3");
    standIn("dpkg", "[ $1 = --extract ] && install -D $2 $3/usr/lib/evenkeel/evenkeel");
    standIn("systemctl", "echo Environment=");
    standIn("systemd-run", "while [ ! -f \"$1\" ]; do shift; done; exec \"$@\"");
    Map<String, String> variables =
        Map.of(
            "EVENKEEL_ROLLOUT_HOST",
            "db-1",
            "EVENKEEL_ROLLOUT_VERSION",
            "2",
            "TMPDIR",
            directory.toString());

    assertThat(run("rollout/systemd-ssh-check", variables)).isEqualTo(3);

    assertThat(calls())
        .isEqualTo("on db-1; start --check --config /etc/evenkeel/evenkeel.properties");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          power-off    | a   | on a; systemd-run * echo b >/proc/sysrq-trigger
          lose-zone    | a b | on a; * stop evenkeel; on b; * stop evenkeel; on a; * start evenkeel; on b; * start evenkeel
          freeze       | a   | on a; * --signal=STOP evenkeel; on a; * --signal=CONT evenkeel
          cut-link     | a b | on b; iptables -I INPUT -s a -j DROP; on b; iptables -D INPUT -s a -j DROP
          fill-disk    | a   | on a; fallocate --length 4096 *ballast; on a; rm -f *ballast
          lose-archive | ''  | on c; iptables -I OUTPUT -d s3 -j DROP; on c; iptables -D OUTPUT -d s3 -j DROP
          """)
  void theFaultCommandStartsAndUndoesEachFault(String fault, String hosts, String expected)
      throws Exception {
    for (String action : List.of("start", "undo")) {
      Map<String, String> variables =
          Map.of(
              "EVENKEEL_FAULT",
              fault,
              "EVENKEEL_FAULT_ACTION",
              action,
              "EVENKEEL_FAULT_HOSTS",
              hosts,
              "EVENKEEL_FAULT_ALL_HOSTS",
              "c",
              "ARCHIVE_HOST",
              "s3");
      assertThat(run("gameday/systemd-ssh", variables)).isZero();
    }
    assertThat(calls()).matches(expected.replace("*", ".*"));
  }
}
