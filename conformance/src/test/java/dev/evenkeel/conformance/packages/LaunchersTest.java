package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.conformance.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Installs the npm packages and the wheels in empty projects, and runs parallel test suites.
@Tag("packages")
class LaunchersTest {
  /// Makes startup fail unless the AOT cache can be used.
  private static final String STRICT = "-XX:AOTMode=on";

  @TempDir private Path directory;
  @TempDir private Path project;

  private Tool tool(String platform) {
    Tool tool = Tool.in(directory);
    return platform.equals("portable")
        ? tool.with("JAVA_HOME", System.getProperty("java.home"))
        : tool.with("JAVA_HOME", "").with("EVENKEEL_JAVA_OPTIONS", STRICT);
  }

  private static Path npmPackage(String name) throws Exception {
    return Dist.packageEndingWith(name + "-" + Dist.version() + ".tgz");
  }

  @ParameterizedTest
  @CsvSource({"jest, linux-x64", "vitest, linux-x64", "vitest, portable"})
  void npmPackageRunsParallelTests(String runner, String platform) throws Exception {
    Project.test(tool(platform), runner, project, npmPackage("evenkeel"), npmPackage(platform));
  }

  @ParameterizedTest
  @CsvSource({"linux-x64, _x86_64.whl", "portable, -any.whl"})
  void wheelRunsParallelTests(String platform, String suffix) throws Exception {
    Path wheel = Dist.packageEndingWith(suffix);
    assertThat(Files.size(wheel)).isLessThan(100_000_000);
    Project.test(tool(platform), "pytest", project, wheel);
  }

  @Test
  void installationCommandsOfTheManualWork() throws Exception {
    String page = Files.readString(Path.of("../docs/get-started/installation.md"));
    String commands =
        page.lines()
            .filter(line -> line.matches("(npm|pip) install .*DIST.*"))
            .collect(Collectors.joining("\n"));
    String script =
        """
        set -e
        cd "$1"
        echo '{}' >package.json
        /usr/bin/python3 -m venv --system-site-packages --without-pip .venv
        pip() { .venv/bin/python -m pip "$@"; }
        %s
        rm -r node_modules
        npm ci
        node_modules/.bin/evenkeel --version
        .venv/bin/evenkeel --version
        npm ci --omit=dev --offline
        test ! -e node_modules/@evenkeel/portable
        """
            .formatted(commands);
    tool("portable")
        .with("DIST", String.valueOf(npmPackage("evenkeel").getParent()))
        .run(Dist.TIMEOUT, List.of("bash", "-c", script, "install", project.toString()))
        .orFail();
  }

  @Test
  void killedPortableServerLeavesNoTemporaryFiles(@TempDir Path temporary) throws Exception {
    String script =
        """
        set -e
        cd "$1"
        tar -xf "$2"
        package/evenkeel start --port 0 --data-dir data >log 2>&1 &
        until grep -qs 'ready after' log; do
          kill -0 $!
          sleep 0.1
        done
        kill -9 $!
        """;
    String archive = npmPackage("portable").toString();

    tool("portable")
        .with("EVENKEEL_JAVA_OPTIONS", "-Djava.io.tmpdir=" + temporary)
        .run(Dist.TIMEOUT, List.of("bash", "-c", script, "kill", project.toString(), archive))
        .orFail();

    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void readOnlyInstallationUsesAotCache() throws Exception {
    Tool tool = tool("linux-x64");
    Dist.requireNamespaces(tool);
    String archive = npmPackage("linux-x64").toString();
    tool.run(Dist.TIMEOUT, List.of("tar", "--touch", "-xf", archive, "-C", project.toString()))
        .orFail();
    Path cache = Files.createDirectory(project.resolve("cache"));
    Files.setPosixFilePermissions(project, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwxrwx"));
    String launcher = project.resolve("package/evenkeel").toString();
    tool.with("XDG_CACHE_HOME", cache.toString())
        .run(Dist.TIMEOUT, List.of("setpriv", "--reuid=65534", launcher, "--version"))
        .orFail();
    assertThat(cache.resolve("evenkeel")).isNotEmptyDirectory();
  }
}
