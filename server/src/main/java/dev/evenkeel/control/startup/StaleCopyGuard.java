package dev.evenkeel.control.startup;

import dev.evenkeel.engine.rpc.HandshakeRejection;
import dev.evenkeel.engine.rpc.Hello;
import dev.evenkeel.engine.rpc.NetworkMessenger;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.storagenode.KnownStarts;
import dev.evenkeel.replication.storagenode.NodeFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps a storage node's [KnownStarts], so that an old copy stays rejected when processes restart.
final class StaleCopyGuard {
  private static final System.Logger LOGGER = System.getLogger(StaleCopyGuard.class.getName());
  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(1);

  private final KnownStarts files;
  private final NodeFile self;
  private final NetworkMessenger<?> messenger;

  /// A second rejection must not stop the node before the first one is recorded.
  private final ReentrantLock marking = new ReentrantLock();

  /// Accessed only by the task.
  private List<Hello.Sender> saved;

  /// Must be called before the messenger starts.
  StaleCopyGuard(Disk disk, NodeFile self, NetworkMessenger<?> messenger) {
    this.files = new KnownStarts(disk);
    this.self = self;
    this.messenger = messenger;

    saved = files.read(self.region());
    messenger.remember(saved);
  }

  BackgroundTask task() {
    return BackgroundTask.every("start-recorder", SAVE_INTERVAL, this::save);
  }

  private void save() throws IOException {
    List<Hello.Sender> latest = messenger.latestStarts();
    if (!latest.equals(saved)) {
      files.write(latest);
      saved = latest;
    }
  }

  /// Blocks, but only when the node is about to stop.
  void onRejected(HandshakeRejection rejection) {
    if (rejection.isOldCopy()) {
      marking.lock();
      try {
        files.markStale(self.identity());
      } catch (IOException e) {
        LOGGER.log(
            System.Logger.Level.WARNING,
            "cannot mark the data directory as an old copy: " + e.getMessage());
      } finally {
        marking.unlock();
      }
    }
  }
}
