package dev.evenkeel.testing;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The server in the jar of `evenkeel-program`, which Maven and Gradle bring with this module.
///
/// The JVM cannot run jars inside a jar, so they are extracted once to the user's cache directory.
final class BundledProgram {
  /// The script that sets the JVM's options.
  static final String SCRIPT = "dev/evenkeel/program/run";

  private BundledProgram() {}

  /// Returns the command that runs the server on this JVM's Java runtime.
  ///
  /// @param script the location of [#SCRIPT]
  static synchronized List<String> command(URL script, Map<String, String> variables) {
    Path cache =
        Path.of(
                variables.getOrDefault(
                    "XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
                "evenkeel",
                "builds")
            .toAbsolutePath();
    try {
      Path jar = Path.of(((JarURLConnection) script.openConnection()).getJarFileURL().toURI());
      Path program =
          cache.resolve(
              "junit-" + Files.size(jar) + "-" + Files.getLastModifiedTime(jar).toMillis());
      if (!Files.exists(program)) {
        extract(jar, program);
      }
      // An installation with npm or pip deletes the builds that have not been used for a month.
      var _ = program.toFile().setLastModified(System.currentTimeMillis());
      return List.of(
          "/bin/sh",
          program.resolve("run").toString(),
          System.getProperty("java.home"),
          program.toString());
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException(
          "Cannot extract the Evenkeel server to "
              + cache
              + "; set XDG_CACHE_HOME to a writable directory: "
              + e,
          e);
    }
  }

  private static void extract(Path jar, Path program) throws IOException {
    Path stage = Files.createTempDirectory(Files.createDirectories(program.getParent()), "new.");
    try (FileSystem contents = FileSystems.newFileSystem(jar)) {
      Path root = Objects.requireNonNull(contents.getPath(SCRIPT).getParent());
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.skip(1).toList()) {
          Files.copy(file, stage.resolve(root.relativize(file).toString()));
        }
      }
      Files.move(stage, program);
    } catch (IOException e) {
      // The JVMs of parallel tests extract at the same time, and only the first can move its copy.
      if (!Files.exists(program)) {
        throw e;
      }
    } finally {
      Directories.delete(stage);
    }
  }
}
