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

/// Reads backups into the replicas that this process has of tables that are being restored.
public final class Preloader implements AutoCloseable {
  /// Replicas at a time; each holds a piece in memory.
  private static final int AT_ONCE = 3;

  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  private final ArchiveParts parts;
  private final Tasks tasks;
  private final Semaphore places = new Semaphore(AT_ONCE, true);

  /// Threads that write the stores' files, made when they are first needed and taken in turn.
  private final Map<Integer, Executor> files = new ConcurrentHashMap<>();

  private final AtomicInteger begun = new AtomicInteger();

  /// Those that have a thread here.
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
      // The catalogue cannot be read now, or the store not written; the replica is asked again.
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

  /// @return null where the view of the catalogue is behind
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

  /// That of one replica.
  private final class Load {
    private final BackupRange range;
    private final Preload preload;

    /// Read, and not stored yet.
    private final Deque<Command> read = new ArrayDeque<>();

    Load(BackupRange range, Preload preload) {
      this.range = range;
      this.preload = preload;
    }

    /// One that has failed leaves its place to others while it waits.
    void run() throws InterruptedException {
      try (preload) {
        while (!attempt()) {
          tasks.pause(AGAIN_AFTER);
        }
      }
    }

    /// @return whether nothing is left to do for this one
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
      // Before anything is read: many replicas may wait for a full disk.
      preload.awaitRoom();
      if (range.hasNext()) {
        read.addAll(range.next());

      } else {
        preload.finish();
      }
    }
  }
}
