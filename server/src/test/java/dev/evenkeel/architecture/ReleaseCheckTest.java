package dev.evenkeel.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.ExternalCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `scripts/release-check` in a repository whose parts are stubs.
@Tag("slow")
@Tag("long")
class ReleaseCheckTest {
  private static final String PARTS =
      """
      [DEFAULT]
      check = release-check
      inputs = src
      reports = target/reports
      [good]
      command = echo good
      [last]
      command = echo last
      final = yes
      [flaky]
      command = echo {seed} >>target/seeds && test -e target/repaired
      [editing]
      command = echo >>src/Shared.java
      [skipping]
      command = mkdir target/reports && cp report.xml target/reports/TEST-a.xml
      [classes]
      command = sh classes.sh {classes} $$PPID
      classes = tagged
      [built]
      command = mkdir -p built
      builds = built
      [installing]
      command = test -d built
      needs = built
      [soak/run]
      command = mkdir -p target/samples && test ! -e target/broken
      inputs = src :!src/limit
      builds = target/samples
      [soak/evaluate]
      command = test -e src/limit
      needs = soak/run
      """;

  /// Writes a report for each class, unless its source contains `crashes` or `interrupts`.
  private static final String CLASSES =
      """
      mkdir target/reports
      for name in $(echo "$1" | tr , ' '); do
        grep -q interrupts src/$name.java && kill "$2" && sleep 60
        grep -q crashes src/$name.java ||
          echo "<testsuite time='7'><testcase>$(cat src/$name.java)</testcase></testsuite>" \
            >target/reports/TEST-a.$name.xml
      done
      test ! -e target/broken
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
    ExternalCommand.assumeInstalled("python3");
    String scripts = Path.of("..", "scripts").toAbsolutePath().toString();
    ExternalCommand.run(directory, "cp -R \"$1\" . && git init && mkdir checks src", scripts)
        .orFail();
    Files.writeString(directory.resolve("checks/parts.ini"), PARTS);
    Files.writeString(directory.resolve("classes.sh"), CLASSES);
    Files.writeString(directory.resolve("report.xml"), REPORT);
    shell("for name in ATest BTest CTest; do echo tagged $name >src/$name.java; done");
  }

  @Test
  void resumesElsewhereUntilAnInputChanges() throws Exception {
    assertThat(check("good").orFail()).contains("running");
    shell("git init other && cp -R checks scripts src other && touch other/README");

    assertThat(shell("other/scripts/release-check good")).doesNotContain("running");
    shell("touch src/new");
    assertThat(check("--status good").output()).contains("outdated");
    assertThat(check("good").orFail()).contains("running");
  }

  @Test
  void recordsTheCommitOnlyOnceItHasTheTestedInputs() throws Exception {
    check("good").orFail();
    assertThat(column("commit")).isEqualTo("unknown");
    assertThat(column("cpu")).isNotBlank().isNotEqualTo("unknown");

    String commit = commit("first");
    assertThat(check("good").orFail()).contains("running");
    assertThat(column("commit")).isEqualTo(commit);

    shell("touch src/second");
    check("good").orFail();
    assertThat(column("commit")).isEqualTo("unknown");
    commit = commit("second");
    assertThat(check("good").orFail()).doesNotContain("running");
    assertThat(column("commit")).isEqualTo(commit);
  }

  @Test
  void acceptsOnlyResultsSinceTheGivenCommit() throws Exception {
    String earlier = commit("earlier");
    commit("tested");
    check("good last").orFail();
    String sameInputs = commit("../README");
    String fix = commit("fix");

    assertThat(check("--status --since " + earlier + " good").orFail()).contains("accepted");
    assertThat(check("--since " + sameInputs + " good last").orFail())
        .contains("running 'echo last'")
        .doesNotContain("running 'echo good'");
    assertThat(check("--since " + fix + " good").orFail()).contains("running");
    assertThat(check("--since nosuch good").output()).contains("'nosuch' is not a commit");
  }

  @Test
  void acceptsNoOutdatedResultOfUncommittedCode() throws Exception {
    String commit = commit("first");
    shell("touch src/experiment && scripts/release-check good && rm src/experiment");
    assertThat(check("--since " + commit + " good").orFail()).contains("running");
  }

  @Test
  void repeatsAFailureFirstWithItsSeed() throws Exception {
    assertThat(check("flaky").status()).isOne();
    shell("touch target/repaired src/fix");

    assertThat(check("good flaky").orFail()).containsSubsequence("flaky passed", "good passed");
    check("--again flaky").orFail();

    List<String> seeds = Files.readAllLines(directory.resolve("target/seeds"));
    assertThat(seeds.get(1)).isEqualTo(seeds.get(0)).isNotEqualTo(seeds.get(2));
  }

  @Test
  void repeatsOnlyTheClassesThatFailedOrCrashed() throws Exception {
    shell("echo '<failure/>' >>src/ATest.java && echo crashes >>src/CTest.java");
    assertThat(check("classes").output()).contains("ATest FAILED", "BTest passed", "CTest FAILED");

    shell("for name in ATest CTest; do echo tagged $name >src/$name.java; done");
    assertThat(check("classes").orFail()).contains("sh ATest,CTest ");
    shell("touch src/Shared.java");
    assertThat(check("--status classes").output()).contains("0 of 3 passed");
  }

  @Test
  void noClassCountsIfTheCommandFailsForAnotherReason() throws Exception {
    shell("mkdir target && touch target/broken");
    assertThat(check("classes").output()).contains("0 of 3 passed");
  }

  @Test
  void keepsTheClassesThatPassedBeforeAnInterruption() throws Exception {
    shell("echo interrupts >>src/BTest.java");

    assertThat(check("classes").status()).isEqualTo(130);

    assertThat(check("--status classes").output())
        .containsPattern("passed +unknown +7 s +classes/ATest\nnot run +classes/BTest");
  }

  @Test
  void buildsWhatAPartNeedsOnThisMachine() throws Exception {
    assertThat(check("built installing").orFail()).containsOnlyOnce("mkdir");
    shell("rm -r built");
    assertThat(check("--again installing").orFail()).contains("mkdir");

    shell("rm -r built && touch built");
    assertThat(check("--again installing").status()).as("the build fails").isOne();
  }

  @Test
  void evaluatesARunAgainUntilItsOwnInputsChange() throws Exception {
    assertThat(check("soak").output()).contains("soak/run passed", "soak/evaluate FAILED");
    shell("touch src/limit");
    assertThat(check("soak").orFail()).doesNotContain("mkdir");

    shell("touch src/fix target/broken");
    assertThat(check("soak").output())
        .containsOnlyOnce("mkdir")
        .contains("soak/evaluate cannot run without soak/run");
  }

  @Test
  void rejectsAPartWithoutClasses() throws Exception {
    shell("rm src/*Test.java");
    assertThat(check("good").output()).contains("no test class belongs to the part 'classes'");
  }

  @Test
  void failsUntilEverySkipIsAllowed() throws Exception {
    shell("echo Some.aborted: no gcc >>scripts/allowed-skips.txt");
    ExternalCommand result = check("skipping");
    assertThat(result.status()).isOne();
    assertThat(result.output()).contains("Some.disabled: only on Linux").doesNotContain("no gcc");

    shell("echo Some.disabled: only on Linux >>scripts/allowed-skips.txt");
    check("skipping").orFail();
  }

  @Test
  void aRunDoesNotCountIfItsInputsChangedMeanwhile() throws Exception {
    assertThat(check("editing").status()).isOne();
    shell("rm src/Shared.java");
    assertThat(check("--status editing").output()).contains("outdated");
  }

  @Test
  void theReportCountsTests() throws Exception {
    shell("mkdir -p ci/step && touch ci/step/result && cp report.xml ci/step/TEST-a.xml");
    assertThat(shell("scripts/test-report ci"))
        .contains("12 s  Some", "Tests run: 4, Failures: 0, Errors: 0, Skipped: 3");
  }

  /// Adds a source file, commits everything and returns the commit.
  private String commit(String file) throws Exception {
    shell(
        "touch src/" + file + " && git add . && git -c user.name=a -c user.email=a@b commit -m a");
    return shell("git rev-parse --short=12 HEAD").strip();
  }

  /// Returns a column of the only result.
  private String column(String name) throws Exception {
    List<String> lines = Files.readAllLines(directory.resolve("checks/results.tsv"));
    return lines.get(1).split("\t", -1)[List.of(lines.get(0).split("\t", -1)).indexOf(name)];
  }

  private ExternalCommand check(String arguments) throws Exception {
    return ExternalCommand.run(directory, "scripts/release-check " + arguments);
  }

  private String shell(String command) throws Exception {
    return ExternalCommand.run(directory, command).orFail();
  }
}
