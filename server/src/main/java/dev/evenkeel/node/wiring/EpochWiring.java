package dev.evenkeel.node.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.Settings;
import dev.evenkeel.control.epoch.EpochOptions;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connects the detection of copies to a node's settings and files.
public final class EpochWiring {
  private EpochWiring() {}

  /// See [EpochOptions].
  ///
  /// @param directory null if the process stores nothing
  public static EpochOptions options(
      Settings settings,
      @Nullable DataDirectory directory,
      boolean hasPeersInside,
      Consumer<String> onWait,
      Runnable restart)
      throws IOException {
    String files = directory == null ? "" : directory.fingerprint();
    // A copy of a whole disk keeps the directory's fingerprint, but needs an archive of its own.
    String archive = settings.isArchiveConfigured() ? settings.archive().toString() : "";
    return new EpochOptions(
        directory == null ? null : RealEnvironment.diskAt(directory.path()),
        fingerprint(files, archive),
        fingerprint(files, ""),
        hasPeersInside,
        onWait,
        restart);
  }

  private static String fingerprint(String files, String archive) {
    return UUID.nameUUIDFromBytes((files + " " + archive).getBytes(UTF_8)).toString();
  }
}
