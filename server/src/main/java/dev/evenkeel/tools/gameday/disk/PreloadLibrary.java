package dev.evenkeel.tools.gameday.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/// Builds `volatile-disk.c` for this machine.
public final class PreloadLibrary {
  private static final String NAME = "volatile-disk";

  private PreloadLibrary() {}

  /// Compiles the library into a directory, and returns its path.
  ///
  /// @throws IOException with the reason if it cannot be built here
  public static Path build(Path directory) throws IOException, InterruptedException {
    if (!"Linux".equals(System.getProperty("os.name"))) {
      throw new IOException("this machine does not run Linux");
    }
    Path source = Files.createDirectories(directory).resolve(NAME + ".c").toAbsolutePath();
    Path library = source.resolveSibling(NAME + ".so");
    try (InputStream text = PreloadLibrary.class.getResourceAsStream(NAME + ".c")) {
      Files.copy(Objects.requireNonNull(text), source, StandardCopyOption.REPLACE_EXISTING);
    }
    Process compiler;
    try {
      compiler =
          new ProcessBuilder(
                  "cc",
                  "-shared",
                  "-fPIC",
                  "-O2",
                  "-fvisibility=hidden",
                  "-pthread",
                  "-o",
                  library.toString(),
                  source.toString(),
                  "-ldl")
              .redirectErrorStream(true)
              .start();
    } catch (IOException e) {
      throw new IOException("no C compiler (cc) is installed", e);
    }
    String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (compiler.waitFor() != 0) {
      throw new IOException("the C compiler failed: " + output.strip());
    }
    return library;
  }
}
