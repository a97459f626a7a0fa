package dev.evenkeel.node.access;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.ArchivedKeys;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The background tasks that audit, reload and archive a node's access keys.
public record KeyTasks(
    Settings settings, AccessKeys accessKeys, Topology topology, Database database) {
  private static final System.Logger LOGGER = System.getLogger(KeyTasks.class.getName());
  private static final Duration KEY_RELOAD_INTERVAL = Duration.ofSeconds(1);

  /// Returns null if the node does not archive its keys.
  ///
  /// @param isNew whether the data directory has no data yet. Its keys may then be older than the
  ///   archived ones. Later starts import nothing, because a clone may share the master key.
  public static @Nullable ArchivedKeys archived(
      Settings settings, AccessKeys keys, @Nullable ObjectStore archive, boolean isNew)
      throws CommandException {
    if (archive == null || !settings.isArchiveConfigured() || settings.isRouterOnly()) {
      return null;
    }
    ArchivedKeys archived = new ArchivedKeys(keys, archive);
    try {
      if (isNew) {
        archived.restoreOwn();
      }
    } catch (IOException e) {
      throw CommandException.failure(
          "cannot check the archive for removed access keys: "
              + e.getMessage()
              + "; make the --archive readable, and start the node again");
    }
    return archived;
  }

  /// Call this before serving, because restored or recovered keys may have missed a removal. The
  /// catalogue also shows whether a database whose key file is gone has had keys.
  public void applyRecordedRemovals(Tasks tasks) throws CommandException {
    if (!settings.usesDisk() && settings.member() == null) {
      return;
    }
    Map<String, Long> removals = awaitRemovals(tasks);
    try {
      exchangeRemovals(_ -> removals);
    } catch (IOException e) {
      // The removals are in effect, and a full disk must not keep the data from being read.
      LOGGER.log(
          System.Logger.Level.WARNING,
          "cannot store the access keys, will retry: " + e.getMessage());
    }
  }

  /// A cluster can lose its quorum at any step of a start, so a member waits.
  private Map<String, Long> awaitRemovals(Tasks tasks) throws CommandException {
    while (true) {
      try {
        return record(Map.of());
      } catch (ApiException e) {
        String failure = "cannot check the catalogue for removed access keys: " + e.getMessage();
        if (settings.member() == null) {
          throw CommandException.failure(failure);
        }
        LOGGER.log(System.Logger.Level.WARNING, failure);
      }
      try {
        tasks.pause(KEY_RELOAD_INTERVAL);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw CommandException.failure("the node was stopped during startup");
      }
    }
  }

  /// Records removals in the catalogue, and returns all that it has.
  private Map<String, Long> record(Map<String, Long> removals) {
    return database.iam().store().addRemovedKeys(removals);
  }

  private void exchangeRemovals(AccessKeys.RemovalStore store) throws IOException {
    if (accessKeys.shareRemovals(store)) {
      topology.keysChanged();
    }
  }

  public void start(
      TaskRunner runner, @Nullable ArchivedKeys archived, @Nullable EncryptedStore store) {
    KeyChanges keyChanges = new KeyChanges(accessKeys, database.iam().authorizer().audit());
    runner.start(BackgroundTask.every("access-key-auditor", KEY_RELOAD_INTERVAL, keyChanges::poll));
    runner.start(BackgroundTask.every("access-key-reloader", KEY_RELOAD_INTERVAL, this::reload));
    if (settings.usesDisk() && !settings.isRouterOnly()) {
      runner.start(
          BackgroundTask.every("access-key-recorder", KEY_RELOAD_INTERVAL, this::shareRemovals));
    }
    if (archived != null) {
      runner.start(
          BackgroundTask.every(
              "access-key-archiver",
              KEY_RELOAD_INTERVAL,
              () -> {
                database.requireOwnArchive();
                archived.save(
                    Optional.ofNullable(store)
                        .map(EncryptedStore::writingKey)
                        .map(EncryptionKey::id)
                        .orElse(""));
              }));
    }
  }

  private void reload() throws IOException {
    if (accessKeys.refresh()) {
      LOGGER.log(
          System.Logger.Level.INFO, "access keys reloaded; {0} active", accessKeys.list().size());
      topology.keysChanged();
    }
    if (settings.member() != null && leadsCatalogue()) {
      database.iam().prepareSecret();
    }
    accessKeys.save();
  }

  private void shareRemovals() throws IOException {
    if (leadsCatalogue()) {
      exchangeRemovals(this::record);
    }
  }

  private boolean leadsCatalogue() {
    return database.nodes().leader(SystemPartition.ID) != null;
  }
}
