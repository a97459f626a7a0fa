package dev.evenkeel.archive;

import dev.evenkeel.environment.Tasks;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Table;
import dev.evenkeel.partition.Command;
import dev.evenkeel.replica.Preload;
import dev.evenkeel.replica.StorageReplica;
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
  private static final int AT_ONCE = 3;

  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  private final ArchiveParts parts;
  private final Tasks tasks;
  private final Semaphore places = new Semaphore(AT_ONCE, true);

  /// Threads that write store files. Created lazily and assigned round-robin.
  private final Map<Integer, Executor> files = new ConcurrentHashMap<>();

  private final AtomicInteger begun = new AtomicInteger();

  /// Replicas that currently have a loader thread.
  private final Set<StorageReplica> loading = ConcurrentHashMap.newKeySet();

  private volatile boolean closed;

  public Preloader(ArchiveParts parts) {
    this.parts = parts;
    this.tasks = parts.environment().tasks();
  }

  public void start() {
    parts.here().forEach(node -> node.preloading().loadBy(this::lacks));
  }

  @Override
  public void close() {
    closed = true;
  }

  private void lacks(StorageReplica replica) {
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
    return files.computeIfAbsent(
        Math.floorMod(begun.getAndIncrement(), AT_ONCE), _ -> tasks.dedicated("preload-files"));
  }

  /// Returns the partition's range of the backup, or null if the cached catalogue is stale.
  private @Nullable BackupRange range(Partition partition) {
    @Nullable Table table = parts.catalogue().owner(partition.table());
    if (table == null || table.restoration() == null) {
      return null;
    }
    @Nullable Backup backup = parts.backups().find(table.restoration().backup());
    if (backup == null || backup.state() != Backup.State.AVAILABLE) {
      return null;
    }
    return new BackupRange(parts.archive().objects(), backup.parts(), table.schema(), partition);
  }

  /// Loads one replica.
  private final class Load {
    private final BackupRange range;
    private final Preload preload;

    /// Commands that have been read but not yet stored.
    private final Deque<Command> read = new ArrayDeque<>();

    Load(BackupRange range, Preload preload) {
      this.range = range;
      this.preload = preload;
    }

    /// Retries until done. A failed load releases its permit while it waits.
    void run() throws InterruptedException {
      try (preload) {
        while (!attempt()) {
          tasks.pause(AGAIN_AFTER);
        }
      }
    }

    /// Runs one attempt and returns whether this load is finished.
    private boolean attempt() throws InterruptedException {
      places.acquire();
      try {
        while (preload.isWanted() && !preload.isSpoilt() && !closed) {
          step();
        }
        return true;
      } catch (IOException | RuntimeException e) {
        preload.waits(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        return false;
      } finally {
        places.release();
      }
    }

    private void step() throws IOException, InterruptedException {
      if (!read.isEmpty()) {
        preload.add(read.getFirst());
        read.removeFirst();
        return;
      }
      // Wait for disk space before reading, because many replicas may be blocked on a full disk.
      preload.awaitRoom();
      if (range.hasNext()) {
        read.addAll(range.next());

      } else {
        preload.finish();
      }
    }
  }
}
