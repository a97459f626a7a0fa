package dev.evenkeel.chaos;

import dev.evenkeel.tools.gameday.disk.PreloadLibrary;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/// Creates the [VolatileDisk]s of tests.
final class VolatileDisks {
  private static @Nullable Path library;

  private VolatileDisks() {}

  /// Creates a disk in the given directory. Skips the test if this machine cannot build the
  /// library.
  static VolatileDisk in(Path directory) throws IOException {
    return VolatileDisk.in(directory, library());
  }

  static synchronized Path library() throws IOException {
    try {
      if (library == null) {
        library =
            PreloadLibrary.build(
                Path.of("target", "volatile-disk-" + ProcessHandle.current().pid()));
      }
      return library;
    } catch (IOException e) {
      if (String.valueOf(e.getMessage()).startsWith("the C compiler failed")) {
        throw e;
      }
      throw new TestAbortedException(
          "a disk that loses unsynced data is needed, but " + e.getMessage(), e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /// Starts a Java program that uses the disk, with the disk's root as its working directory.
  static Process start(VolatileDisk disk, String mainClass, String... arguments)
      throws IOException {
    List<String> command =
        new ArrayList<>(List.of(ServerProcess.java(), "-cp", ServerProcess.classPath(), mainClass));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(disk.root().toFile());
    builder.environment().putAll(disk.environment());
    return builder.start();
  }
}
