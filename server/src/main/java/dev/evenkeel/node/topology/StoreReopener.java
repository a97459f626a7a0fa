package dev.evenkeel.node.topology;

import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Handles a storage node whose store or log has stopped accepting writes, or whose files are
/// damaged.
///
/// If the store ran out of file descriptors or quota, the node is closed and reopened in place,
/// recovering from the store and the log as on any start. It serves nothing meanwhile, and other
/// nodes lead. If the disk failed, the process exits, because the disk's contents are unknown.
public final class StoreReopener implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(StoreReopener.class.getName());
  private static final Backoff BACKOFF = Backoff.ofMillis(500, 10_000);

  private final List<StorageNode> nodes;
  private final int index;
  private final Opener opener;
  private final Consumer<String> stop;
  private final ReentrantLock lock = new ReentrantLock();

  /// The thread that is reopening the node, or null. Guarded by `lock`.
  private @Nullable Thread thread;

  /// Counted down when the process is shutting down.
  private final CountDownLatch closing = new CountDownLatch(1);

  /// Opens a storage node after its previous instance was closed.
  @FunctionalInterface
  public interface Opener {
    StorageNode open(Consumer<StoppedStoreException> stopped) throws IOException;
  }

  /// Creates the reopener for one node.
  ///
  /// @param nodes the process's nodes; the reopened node replaces its predecessor in this list
  /// @param index the node's index in the list
  /// @param stop called with the reason if the process must exit
  public StoreReopener(List<StorageNode> nodes, int index, Opener opener, Consumer<String> stop) {
    this.nodes = nodes;
    this.index = index;
    this.opener = opener;
    this.stop = stop;
  }

  /// Handles a stopped store. Thread-safe and non-blocking.
  public void onStoreStopped(StoppedStoreException cause) {
    if (!cause.mayReopen()) {
      stop.accept(cause.getMessage() + "; the disk failed and its contents are unknown");
      return;
    }
    start(() -> run(cause));
  }

  /// Reopens a node whose files are damaged, which repairs them. Thread-safe and non-blocking.
  public void repair() {
    start(() -> run(null));
  }

  private void start(Runnable reopening) {
    lock.lock();
    try {
      // A node that fails during its first open is not in the list yet.
      if (thread == null && index < nodes.size() && closing.getCount() > 0) {
        thread = Thread.ofPlatform().name("reopening").daemon().start(reopening);
      }
    } finally {
      lock.unlock();
    }
  }

  /// @param cause null if the node is reopened for a repair
  private void run(@Nullable StoppedStoreException cause) {
    LOGGER.log(
        System.Logger.Level.WARNING,
        (cause == null ? "a node's files are damaged" : cause.getMessage())
            + "; reopening the node while other nodes lead");
    try {
      if (cause == null) {
        nodes.get(index).drainLeadership();
      }
      reopen();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      stop.accept("cannot reopen a storage node: " + e.getMessage());
    }
  }

  private void reopen() throws IOException, InterruptedException {
    StorageNode previous = nodes.get(index);
    previous.abandon();
    int retries = 0;
    while (!closing.await(BACKOFF.delay(retries++).toNanos(), TimeUnit.NANOSECONDS)) {
      try {
        StorageNode node = opener.open(this::onStoreStopped);
        node.takeOverFrom(previous);
        replace(node);
        LOGGER.log(System.Logger.Level.INFO, "the node has been reopened");
        return;
      } catch (IOException e) {
        if (!StoppedStoreException.isResourceLimit(e)) {
          throw e;
        }
        LOGGER.log(System.Logger.Level.WARNING, "cannot reopen the node yet: " + e.getMessage());
      }
    }
  }

  private void replace(StorageNode node) {
    lock.lock();
    try {
      nodes.set(index, node);
      thread = null;
    } finally {
      lock.unlock();
    }
  }

  /// Waits for any reopening in progress and prevents further ones. Does not interrupt the thread,
  /// because that would close the files it is using.
  @Override
  public void close() {
    Thread running;
    lock.lock();
    try {
      closing.countDown();
      running = thread;
    } finally {
      lock.unlock();
    }
    try {
      if (running != null) {
        running.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
