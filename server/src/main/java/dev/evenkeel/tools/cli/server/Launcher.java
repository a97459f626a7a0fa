package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.platform.encryption.KeyCensus;
import dev.evenkeel.platform.task.Lifecycle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The node operations that commands depend on.
public interface Launcher {
  /// How long the permission from [Running#reserveStop] lasts.
  Duration STOP_PERMIT = Duration.ofMinutes(1);

  /// Starts a node and returns once it is serving requests.
  ///
  /// @param stopActionConsumer receives, before anything is opened, a thread-safe action that shuts
  ///   the node down gracefully, even while it is still waiting for its cluster
  /// @throws CommandException if the node cannot start or is stopped during startup
  Running start(Settings settings, Consumer<Runnable> stopActionConsumer) throws CommandException;

  /// Returns the reasons for which [#start] would fail. Changes nothing, and works while another
  /// process runs with the same settings.
  List<String> check(Settings settings) throws CommandException;

  /// Opens the node's access keys, whether or not the node is running.
  ///
  /// @throws CommandException if the keys cannot be read
  AccessKeys accessKeys(Settings settings) throws CommandException;

  /// Writes the tables in the data directories of stopped nodes to files.
  ///
  /// @param report receives a line for each table and each problem
  /// @return whether the dump is complete
  boolean dump(List<Path> directories, Path output, Consumer<String> report)
      throws CommandException;

  /// Restores a lost node's access keys from the archive, and makes a new data directory begin this
  /// restore before it serves clients, even after a crash. [Running#restore] then only describes
  /// it.
  ///
  /// @param masterKey a copy of the lost node's master key, or null to use only this node's own
  /// @throws CommandException if the keys cannot be restored
  void prepareRestore(
      Settings settings, @Nullable Path masterKey, String region, @Nullable Instant at)
      throws CommandException;

  /// Opens the archive to count its objects, whether or not a node is running.
  ///
  /// @param lifecycle takes ownership of the connection
  KeyCensus census(Settings settings, Lifecycle lifecycle) throws CommandException;

  /// Reads the data directory of a stopped node for a recovery.
  Survivor survivor(Settings settings, Survivor.Options options)
      throws IOException, CommandException;

  /// Checks that the records that block a stopped node may be removed, and describes the effect of
  /// removing each.
  ///
  /// @param stopped nodes that count as stopped even if their port is open
  /// @param isConfirmed whether to remove them
  /// @throws IOException if a check fails, in which case nothing has changed
  List<String> unblock(Settings settings, Set<Integer> stopped, boolean isConfirmed)
      throws IOException, CommandException;

  /// A node that is serving requests.
  interface Running extends AutoCloseable {
    /// Returns the listen address, with the actual port if port 0 was requested.
    InetSocketAddress address();

    /// Returns the port of one of the regions that `--regions` names.
    default int port(String region) {
      return address().getPort();
    }

    /// Returns the host name from the node's certificate that clients must use, or null without
    /// TLS.
    default @Nullable String certifiedHost() {
      return null;
    }

    /// Returns the number of access keys.
    int accessKeys();

    /// Whether requests must be signed, which can be so without any key.
    default boolean needsSignature() {
      return accessKeys() > 0;
    }

    /// Starts restoring a lost cluster's tables from the archive.
    ///
    /// @param region the region ID; may be empty if the archive has only one
    /// @param at the point in time to restore, or null for the latest
    /// @return a message for the user that describes the restore
    String restore(String region, @Nullable Instant at) throws CommandException;

    /// Requests the exclusive permission to stop. Returns the reason if it is denied. Blocks.
    default Optional<String> reserveStop() {
      return Optional.empty();
    }

    /// Waits until the node has stopped.
    ///
    /// @return the reason if the node stopped on its own, or empty if it was closed
    Optional<String> await() throws InterruptedException;

    /// Finishes in-flight requests and stops the node. Idempotent.
    @Override
    void close();
  }
}
