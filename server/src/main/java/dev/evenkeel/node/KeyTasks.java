package dev.evenkeel.node;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.config.Settings;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.ArchivedKeys;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The background tasks that audit, reload and archive a node's access keys.
record KeyTasks(Settings settings, AccessKeys accessKeys, Topology topology, Database database) {
  private static final System.Logger LOGGER = System.getLogger(KeyTasks.class.getName());
  private static final Duration KEY_RELOAD_INTERVAL = Duration.ofSeconds(1);

  void start(TaskRunner runner, @Nullable ObjectStore archive) {
    KeyChanges keyChanges = new KeyChanges(accessKeys, database.iam().authorizer().audit());
    runner.start(BackgroundTask.every("access-key-auditor", KEY_RELOAD_INTERVAL, keyChanges::poll));
    runner.start(BackgroundTask.every("access-key-reloader", KEY_RELOAD_INTERVAL, this::reload));
    if (archive != null && settings.isArchiveConfigured() && !settings.isRouterOnly()) {
      ArchivedKeys archived = new ArchivedKeys(accessKeys, archive);
      runner.start(
          BackgroundTask.every("access-key-archiver", KEY_RELOAD_INTERVAL, archived::save));
    }
  }

  private void reload() throws IOException {
    if (accessKeys.refresh()) {
      LOGGER.log(
          System.Logger.Level.INFO, "access keys reloaded; {0} active", accessKeys.list().size());
      topology.keysChanged();
    }
    @Nullable StorageReplica system = database.storage().replica(SystemPartition.ID);
    if (settings.member() != null && system != null && system.serves()) {
      database.iam().prepareSecret();
    }
  }
}
