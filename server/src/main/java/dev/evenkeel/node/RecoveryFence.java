package dev.evenkeel.node;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.recovery.FencedArchive;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.node.directory.DataDirectory;
import dev.evenkeel.node.directory.RecoveryFiles;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Stops a node for good once a peer or the archive shows that a recovery has replaced its cluster.
final class RecoveryFence implements Topology.AffiliationSource {
  private static final System.Logger LOGGER = System.getLogger(RecoveryFence.class.getName());

  private final @Nullable DataDirectory directory;
  private final Consumer<String> stop;
  private final AtomicBoolean isReplaced = new AtomicBoolean();
  private volatile Affiliation affiliation = Affiliation.inMemory();
  private @Nullable FencedArchive fenced;

  /// Prepares the data directory; see [RecoveryFiles#prepareStart].
  ///
  /// @param directory null if the process has none
  RecoveryFence(@Nullable DataDirectory directory, Consumer<String> stop)
      throws IOException, CommandException {
    this.directory = directory;
    this.stop = stop;
    if (directory != null) {
      new RecoveryFiles(directory).prepareStart();
    }
  }

  /// Returns the view of the archive that the node must use.
  @Nullable ObjectStore guard(@Nullable ObjectStore archive, Settings settings) {
    if (archive == null || settings.member() == null) {
      return archive;
    }
    fenced =
        new FencedArchive(
            archive, () -> affiliation.identity(), RealEnvironment.CLOCK, this::onReplaced);
    return fenced;
  }

  @Override
  public Affiliation load(boolean hasData) throws IOException, CommandException {
    Affiliation loaded =
        directory == null ? Affiliation.inMemory() : directory.affiliation(hasData);
    loaded.onReplaced(this::onReplaced);
    affiliation = loaded;
    Optional.ofNullable(fenced)
        .ifPresent(archive -> Thread.startVirtualThread(archive::checkAtStart));
    return loaded;
  }

  private void onReplaced() {
    if (!isReplaced.getAndSet(true)) {
      Thread.startVirtualThread(this::retire);
    }
  }

  private void retire() {
    if (directory == null) {
      stop.accept("'evenkeel recover' has replaced this router's cluster; restart the router");
      return;
    }
    try {
      new RecoveryFiles(directory).markReplaced();
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "cannot mark the data directory as replaced: " + e.getMessage());
    }
    stop.accept(RecoveryFiles.FORMER_MEMBER);
  }
}
