package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.config.FunctionSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.trigger.TriggerOptions;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.tools.client.HttpFunctions;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Connects triggers to a node's settings and files.
final class TriggerWiring {
  private TriggerWiring() {}

  /// @param directory null if the process stores nothing
  /// @param lifecycle takes ownership of the connections to the functions
  static TriggerOptions options(
      Settings settings, @Nullable DataDirectory directory, Lifecycle lifecycle)
      throws IOException {
    FunctionSettings functions = settings.functions();
    FunctionTransport transport =
        functions.urls().isEmpty()
            ? FunctionTransport.NONE
            : lifecycle.add(
                new HttpFunctions(
                    functions.urls(), functions.timeout(), Trust.withPublic(System.getenv())));
    // A copy of a whole disk keeps the directory's fingerprint, but needs an archive of its own.
    String archive = settings.isArchiveConfigured() ? settings.archive().toString() : "";
    String place = (directory == null ? "" : directory.fingerprint()) + " " + archive;
    return new TriggerOptions(
        transport,
        functions.timeout(),
        functions.concurrency(),
        UUID.nameUUIDFromBytes(place.getBytes(UTF_8)).toString());
  }
}
