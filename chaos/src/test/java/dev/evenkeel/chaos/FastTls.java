package dev.evenkeel.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// JVM options for a short-lived server that sends megabytes over TLS.
///
/// The optimizing compiler would never finish its work in such a process. However, only that
/// compiler uses the CPU's instructions for TLS, which is over 50 times slower without them.
public final class FastTls {
  private static final String OPTIMIZE_ONLY_CRYPTOGRAPHY =
      """
      [{match: ["com/sun/crypto/provider/*.*", "sun/security/provider/*.*"], c2: {Exclude: false}},
       {match: "*.*", c2: {Exclude: true}}]
      """;

  private FastTls() {}

  /// @param directory receives a file that the options refer to
  public static List<String> options(Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("compiler.json"), OPTIMIZE_ONLY_CRYPTOGRAPHY);
    return List.of(
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-DisplayVMOutput",
        "-XX:CompilerDirectivesFile=" + file);
  }
}
