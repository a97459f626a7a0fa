package dev.evenkeel.node;

import dev.evenkeel.cluster.catalogue.RemovedKeys;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.Settings;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.auth.AccessKey;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.ArchivedKeys;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The background tasks that audit, reload and archive a node's access keys.
record KeyTasks(Settings settings, AccessKeys accessKeys, Topology topology, Database database) {
  private static final System.Logger LOGGER = System.getLogger(KeyTasks.class.getName());
  private static final Duration KEY_RELOAD_INTERVAL = Duration.ofSeconds(1);

  /// Returns null if the node does not archive its keys.
  ///
  /// @param isNew whether the data directory is used for the first time. Its keys may then be older
  ///   than the archived ones. Later starts import nothing, because a clone may share the master
  ///   key.
  static @Nullable ArchivedKeys archived(
      Settings settings, AccessKeys keys, @Nullable ObjectStore archive, boolean isNew) {
    if (archive == null || !settings.isArchiveConfigured() || settings.isRouterOnly()) {
      return null;
    }
    ArchivedKeys archived = new ArchivedKeys(keys, archive);
    try {
      if (isNew) {
        archived.restoreOwn();
      }
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "cannot check the archive for removed access keys, will retry: " + e.getMessage());
    }
    return archived;
  }

  /// Call this before serving, because restored or recovered keys may have missed a removal.
  void applyRecordedRemovals() throws CommandException {
    if (accessKeys.isEmpty() && settings.member() == null) {
      requireKeyFileIfEverUsed();
      return;
    }
    try {
      exchangeRemovals(_ -> record(Map.of()));
    } catch (IOException | ApiException e) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "cannot apply the recorded removals of access keys, will retry: " + e.getMessage());
    }
  }

  /// A single process without keys accepts everyone. That is intended if its key file shows that
  /// the operator removed the last key. If only the catalogue knows of keys, the file has been
  /// lost. Nothing may be written to the file then, or the next start would take the loss for a
  /// removal.
  private void requireKeyFileIfEverUsed() throws CommandException {
    try {
      if (!settings.usesDisk()
          || accessKeys.haveExisted()
          || !database.iam().store().addRemovedKeys(Map.of()).containsKey(RemovedKeys.ANY_KEY)) {
        return;
      }
    } catch (ApiException e) {
      throw CommandException.failure(
          "cannot check whether the data directory has had access keys: " + e.getMessage());
    }
    throw CommandException.failure(
        "the data directory has had access keys, but they are missing from keys/; put it back, or run 'evenkeel keys add'; to accept any credentials again, then remove the new key");
  }

  /// Records removals in the catalogue, and returns all that it has.
  private Map<String, Long> record(Map<String, Long> removals) {
    return database.iam().store().addRemovedKeys(removals);
  }

  private void exchangeRemovals(AccessKeys.RemovalStore store) throws IOException {
    if (accessKeys.shareRemovals(
        store, settings.member() == null ? KeyTasks::reportPlaceholder : null)) {
      topology.keysChanged();
    }
  }

  private static void reportPlaceholder(AccessKey key) {
    LOGGER.log(
        System.Logger.Level.WARNING,
        "all restored access keys had been removed; run 'evenkeel keys add', and then remove the placeholder "
            + key.id());
  }

  void start(TaskRunner runner, @Nullable ArchivedKeys archived, @Nullable EncryptedStore store) {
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
