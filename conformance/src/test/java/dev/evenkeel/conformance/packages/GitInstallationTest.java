package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Installs the repository's last commit in empty projects, without any package from `make dist`.
@Tag("packages")
class GitInstallationTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final String URL = "git+file://" + Path.of("..").toAbsolutePath().normalize();

  @TempDir private static Path cache;
  @TempDir private Path directory;
  @TempDir private Path project;

  private Tool tool() {
    return Tool.in(directory)
        .with("XDG_CACHE_HOME", cache.toString())
        .with("JAVA_HOME", System.getProperty("java.home"))
        .with("AWS_EC2_METADATA_DISABLED", "true");
  }

  private String fromGit(String way) throws Exception {
    return tool()
        .run(TIMEOUT, List.of(Dist.script("from-git"), way, project.toString()))
        .orFail()
        .output();
  }

  @Test
  void npmAndPipShareOneBuild(@TempDir Path vitest, @TempDir Path pytest) throws Exception {
    // This option makes a start fail unless the AOT cache can be used.
    Tool tool = tool().with("EVENKEEL_JAVA_OPTIONS", "-XX:AOTMode=on");
    Project.test(tool, "jest", project, List.of(URL));
    Project.test(tool, "vitest", vitest, List.of(URL));
    Project.test(tool, "pytest", pytest, List.of(URL));

    assertThat(cache.resolve("evenkeel/builds").toFile().list())
        .filteredOn(name -> !name.startsWith("junit-"))
        .hasSize(1);
  }

  @Test
  void theJunitExtensionBringsItsServer() throws Exception {
    assertThat(fromGit("maven")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
    assertThat(cache.resolve("evenkeel/builds")).isDirectoryContaining("glob:**/junit-*");
  }

  @Test
  void theActionStartsAServerForLaterSteps() throws Exception {
    assertThat(fromGit("action"))
        .contains("endpoint=http://127.0.0.1:")
        .containsPattern("(?m)^places\\b");
  }
}
