package dev.evenkeel.service.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.Preload;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.archive.ArchiveContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Loads backups into the local replicas of tables that are being restored.
public final class Preloader implements AutoCloseable {
  /// Number of replicas loaded concurrently. Each holds one chunk in memory.
  private static final int CONCURRENCY = 3;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final ArchiveContext context;
  private final Tasks tasks;
  private final Semaphore permits = new Semaphore(CONCURRENCY, true);

  /// Threads that write store files. Created lazily and assigned round-robin.
  private final Map<Integer, Executor> fileWriters = new ConcurrentHashMap<>();

  private final AtomicInteger nextWriter = new AtomicInteger();

  /// Replicas that currently have a loader thread.
  private final Set<StorageReplica> loading = ConcurrentHashMap.newKeySet();

  private volatile boolean closed;

  public Preloader(ArchiveContext context) {
    this.context = context;
    this.tasks = context.environment().tasks();
  }

  public void start() {
    context.localNodes().forEach(node -> node.preloading().setLoader(this::startLoading));
  }

  @Override
  public void close() {
    closed = true;
  }

  private void startLoading(StorageReplica replica) {
    if (!closed && loading.add(replica)) {
      tasks.fork("preload-" + replica.group(), () -> load(replica));
    }
  }

  private void load(StorageReplica replica) {
    try {
      @Nullable BackupRange range = range(replica.partition());
      @Nullable Preload preload = range == null ? null : Preload.begin(replica, thread());
      if (range != null && preload != null) {
        new Load(range, preload).run();
      }
    } catch (ApiException | CompletionException _) {
      // The catalogue is unavailable or the store write failed. The load is retried later.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      loading.remove(replica);
    }
  }

  private Executor thread() {
    return fileWriters.computeIfAbsent(
        Math.floorMod(nextWriter.getAndIncrement(), CONCURRENCY),
        _ -> tasks.dedicated("preload-files"));
  }

  /// Returns the partition's range of the backup, or null if the cached catalogue is stale.
  private @Nullable BackupRange range(Partition partition) {
    @Nullable Table table = context.catalogue().owner(partition.table());
    if (table == null || table.restoreState() == null) {
      return null;
    }
    @Nullable Backup backup = context.backups().find(table.restoreState().backup());
    if (backup == null || backup.state() != Backup.State.AVAILABLE) {
      return null;
    }
    return new BackupRange(context.archive().objects(), backup.parts(), table.schema(), partition);
  }

  /// Loads one replica.
  private final class Load {
    private final BackupRange range;
    private final Preload preload;

    /// Commands that have been read but not yet stored.
    private final Deque<Command> pending = new ArrayDeque<>();

    Load(BackupRange range, Preload preload) {
      this.range = range;
      this.preload = preload;
    }

    /// Retries until done. A failed load releases its permit while it waits.
    void run() throws InterruptedException {
      try (preload) {
        while (!attempt()) {
          tasks.pause(RETRY_DELAY);
        }
      }
    }

    /// Runs one attempt and returns whether this load is finished.
    private boolean attempt() throws InterruptedException {
      permits.acquire();
      try {
        while (preload.isActive() && !preload.hasLostItems() && !closed) {
          step();
        }
        return true;
      } catch (IOException | RuntimeException e) {
        preload.reportBlocked(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        return false;
      } finally {
        permits.release();
      }
    }

    private void step() throws IOException, InterruptedException {
      if (!pending.isEmpty()) {
        preload.add(pending.getFirst());
        pending.removeFirst();
        return;
      }
      // Wait for disk space before reading, because many replicas may be blocked on a full disk.
      preload.awaitCapacity();
      if (range.hasNext()) {
        pending.addAll(range.next());

      } else {
        preload.finish();
      }
    }
  }
}
