package dev.evenkeel.testing;

import java.io.File;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Locates the `evenkeel` executable on this machine.
final class Program {
  static final String PROPERTY = "evenkeel.program";
  static final String VARIABLE = "EVENKEEL_PROGRAM";
  private static final String NAME = "evenkeel";

  private Program() {}

  /// Returns the command that runs Evenkeel for this JVM.
  static List<String> find() {
    return find(
        System.getProperty(PROPERTY),
        System.getenv(),
        Program.class.getResource("/" + BundledProgram.SCRIPT));
  }

  /// Returns the command that runs Evenkeel. Checks the system property, then the environment
  /// variable, then the class path, then `PATH`. The property and the variable may name either the
  /// executable or the directory it was unpacked to.
  ///
  /// @param property the value of [#PROPERTY]
  /// @param bundled the location of [BundledProgram#SCRIPT], or null if it is not on the class path
  /// @throws IllegalStateException with instructions, if the executable is not found
  static List<String> find(
      @Nullable String property, Map<String, String> variables, @Nullable URL bundled) {
    if (property != null && !property.isBlank()) {
      return named("system property " + PROPERTY, Path.of(property));
    }
    String variable = variables.getOrDefault(VARIABLE, "");
    if (!variable.isBlank()) {
      return named("environment variable " + VARIABLE, Path.of(variable));
    }
    if (bundled != null) {
      return BundledProgram.command(bundled, variables);
    }
    for (String directory : variables.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
      Path program = Path.of(directory, NAME);
      if (!directory.isEmpty() && isProgram(program)) {
        return List.of(program.toAbsolutePath().toString());
      }
    }
    throw new IllegalStateException(
        "The evenkeel executable was not found on PATH. Add it to PATH, or specify it or its"
            + " directory with the system property "
            + PROPERTY
            + " or the environment variable "
            + VARIABLE);
  }

  private static List<String> named(String source, Path path) {
    Path program = Files.isDirectory(path) ? path.resolve(NAME) : path;
    if (!isProgram(program)) {
      throw new IllegalStateException(
          "The "
              + source
              + " points to "
              + path.toAbsolutePath()
              + ", but the evenkeel executable was not found there");
    }
    return List.of(program.toAbsolutePath().toString());
  }

  private static boolean isProgram(Path path) {
    return Files.isRegularFile(path) && Files.isExecutable(path);
  }
}
