package dev.evenkeel.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Installs the npm packages of a JavaScript program.
public final class NodePackages {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private NodePackages() {}

  /// Installs what the directory's lock file lists, unless it is there already. Skips the test if
  /// Node.js is too old or the packages cannot be fetched.
  public static void install(Tool tool, Path directory) throws IOException, InterruptedException {
    tool.require(
        "there is no Node.js 26 or later",
        TIMEOUT,
        List.of("node", "-e", "if (parseInt(process.versions.node) < 26) throw process.version"));
    String prefix = directory.toString();
    if (!Files.exists(directory.resolve("node_modules"))
        || tool.run(TIMEOUT, List.of("npm", "--prefix", prefix, "ls", "--all")).exitCode() != 0) {
      tool.require(
          "npm cannot fetch the packages",
          TIMEOUT,
          List.of("npm", "--prefix", prefix, "ci", "--no-audit", "--no-fund"));
    }
  }
}
