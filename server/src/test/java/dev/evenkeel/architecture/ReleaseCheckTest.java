package dev.evenkeel.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.ExternalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `scripts/release-check` in a repository whose make targets are stubs.
class ReleaseCheckTest {
  private static final String MAKEFILE =
      """
      good: ; @echo ran good
      flaky: ; @test -e target/repaired
      editing: ; @echo >>report.xml
      skipping: ; @mkdir -p m/target/surefire-reports && cp report.xml m/target/surefire-reports/TEST-a.xml
      """;

  private static final String REPORT =
      """
      <testsuite version="3.0.2" name="dev.evenkeel.Some" time="12.5" tests="4">
        <testcase name="runs" classname="dev.evenkeel.Some" time="12.0"/>
        <testcase name="aborted(Path)[1]" classname="dev.evenkeel.Some" time="0.0">
          <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException: Assumption failed: no gcc
      ]]></skipped>
        </testcase>
        <testcase name="aborted(Path)[2]" classname="dev.evenkeel.Some" time="0.0">
          <skipped type="org.opentest4j.TestAbortedException"><![CDATA[org.opentest4j.TestAbortedException:\s
      Assumption failed: no gcc
      on this machine]]></skipped>
        </testcase>
        <testcase name="disabled" classname="dev.evenkeel.Some" time="0.0">
          <skipped message="only on Linux"/>
        </testcase>
      </testsuite>
      """;

  @TempDir private Path directory;

  @BeforeEach
  void createRepository() throws Exception {
    ExternalCommand.assumeInstalled("git");
    Files.writeString(directory.resolve("Makefile"), MAKEFILE);
    Files.writeString(directory.resolve("report.xml"), REPORT);
    String scripts = Path.of("..", "scripts").toAbsolutePath().toString();
    ExternalCommand.run(directory, "cp -R \"$1\" . && git init", scripts).orFail();
    commit("echo target/ >.gitignore");
  }

  @Test
  void resumesOnlyAtTheSameCommit() throws Exception {
    ExternalCommand first = check("flaky good");
    assertThat(first.status()).isOne();
    assertThat(first.output()).contains("make flaky failed", "ran good");
    assertThat(check("flaky good").status()).isOne();

    Files.createFile(directory.resolve("target/repaired"));
    assertThat(check("flaky good").orFail()).doesNotContain("ran good");
    commit("touch change");
    assertThat(check("flaky good").orFail()).contains("ran good");
  }

  @Test
  void failsUntilEverySkipIsAllowed() throws Exception {
    commit("echo Some.aborted: no gcc >>scripts/allowed-skips.txt");
    ExternalCommand result = check("skipping good");
    assertThat(result.status()).isOne();
    assertThat(result.output())
        .contains("make skipping skipped tests", "12 s  Some", "Some.disabled: only on Linux")
        .contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 3");

    commit("echo Some.disabled: only on Linux >>scripts/allowed-skips.txt");
    assertThat(check("skipping").orFail()).contains("Some.aborted: no gcc");
  }

  @Test
  void rejectsAChangedWorkingTree() throws Exception {
    assertThat(check("editing").status()).isEqualTo(2);
    assertThat(check("good").output()).contains("commit or stash").doesNotContain("ran good");
  }

  private ExternalCommand check(String targets) throws Exception {
    return ExternalCommand.run(directory, "scripts/release-check " + targets);
  }

  private void commit(String change) throws Exception {
    String commit = "git -c user.name=test -c user.email=test commit --no-gpg-sign -m test";
    ExternalCommand.run(directory, change + " && git add . && " + commit).orFail();
  }
}
