package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.JobMeters;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.Preload;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.archive.ArchiveContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Loads backups into the local replicas of tables that are being restored.
public final class Preloader implements AutoCloseable {
  /// Number of replicas loaded concurrently, and of those whose partition is not small.
  private static final int LOADS_MAX = 16;

  private static final int LARGE_LOADS_MAX = 3;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY_MAX = Duration.ofSeconds(30);

  private final ArchiveContext context;
  private final Tasks tasks;
  private final Semaphore loads = new Semaphore(LOADS_MAX, true);
  private final Semaphore largeLoads = new Semaphore(LARGE_LOADS_MAX, true);

  /// The points in time that are being restored. Guarded by `lock`.
  private final Map<Backup.Moment, Shared> moments = new HashMap<>();

  private final ReentrantLock lock = new ReentrantLock();

  private record Shared(PointInTime archive, AtomicInteger users) {}

  /// Threads that write store files. Created lazily and assigned round-robin.
  private final Map<Integer, Executor> fileWriters = new ConcurrentHashMap<>();

  private final AtomicInteger nextWriter = new AtomicInteger();

  /// Replicas that currently have a loader thread.
  private final Set<StorageReplica> loading = ConcurrentHashMap.newKeySet();

  /// The backups that have been read since this process last had no loads, by ID.
  private final Map<String, Backup> backups = new ConcurrentHashMap<>();

  private final ReentrantLock lookup = new ReentrantLock();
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
      @Nullable Table table = context.catalogue().owner(replica.partition().table());
      @Nullable RestoreState restore = table == null ? null : table.restoreState();
      @Nullable Backup backup = restore == null ? null : find(restore.backup());
      if (table != null && backup != null) {
        load(replica, table.schema(), backup);
      }
    } catch (ApiException | CompletionException _) {
      // The catalogue is unavailable or the store write failed. The load is retried later.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      loading.remove(replica);
      if (loading.isEmpty()) {
        backups.clear();
      }
    }
  }

  /// A backup's record grows with the number of partitions, and so does the number of loads. They
  /// therefore share one copy, which only one of them reads.
  private @Nullable Backup find(String id) {
    lookup.lock();
    try {
      @Nullable Backup backup = backups.get(id);
      if (backup == null) {
        backup = context.backups().find(id);
      }
      if (backup != null) {
        backups.put(id, backup);
      }
      return backup;
    } finally {
      lookup.unlock();
    }
  }

  private Pace pace() {
    return context.scheduler().pace(Work.RESTORE);
  }

  private Executor thread() {
    return fileWriters.computeIfAbsent(
        Math.floorMod(nextWriter.getAndIncrement(), LARGE_LOADS_MAX),
        _ -> tasks.dedicated("preload-files"));
  }

  private void load(StorageReplica replica, TableSchema table, Backup backup)
      throws InterruptedException {
    Backup.@Nullable Moment moment = backup.moment();
    if (backup.state() == Backup.State.AVAILABLE) {
      load(replica, ofParts(backup, table, replica.partition()));
    } else if (backup.state() == Backup.State.CREATING && moment != null) {
      Shared shared = retain(moment);
      try {
        load(
            replica,
            new ArchivedRange(
                shared.archive,
                context.stores(),
                backup.table().schema().partitioning(),
                table,
                replica.partition()));
      } finally {
        release(moment, shared);
      }
    }
  }

  private PreloadSource ofParts(Backup backup, TableSchema table, Partition partition) {
    Backup.@Nullable Moment moment = backup.moment();
    try {
      return new BackupRange(
          context.readers().archive(moment == null ? "" : moment.region()).objects(),
          backup.parts(),
          table,
          partition,
          pace()::yieldAfter);
    } catch (IOException e) {
      return _ -> {
        throw e;
      };
    }
  }

  private void load(StorageReplica replica, PreloadSource source) throws InterruptedException {
    @Nullable Preload preload = Preload.begin(replica, thread());
    if (preload != null) {
      new Load(source, preload).run(JobStatus.Amount.loadMeter(replica.partition().table()));
    }
  }

  private Shared retain(Backup.Moment moment) {
    lock.lock();
    try {
      Shared shared =
          moments.computeIfAbsent(
              moment, _ -> new Shared(new PointInTime(context, moment), new AtomicInteger()));
      shared.users.incrementAndGet();
      return shared;
    } finally {
      lock.unlock();
    }
  }

  private void release(Backup.Moment moment, Shared shared) {
    lock.lock();
    try {
      if (shared.users.decrementAndGet() == 0) {
        moments.remove(moment);
        shared.archive.close();
      }
    } finally {
      lock.unlock();
    }
  }

  /// Loads one replica.
  private final class Load implements PreloadSource.Target {
    private final PreloadSource source;
    private final Preload preload;

    /// Commands that have been read but not yet stored.
    private final Deque<Command> pending = new ArrayDeque<>();

    private boolean isLarge;

    Load(PreloadSource source, Preload preload) {
      this.source = source;
      this.preload = preload;
    }

    /// Retries until done. A failed load releases its permit while it waits.
    void run(String meter) throws InterruptedException {
      try (preload) {
        long startedAt = context.time().monotonicNanos();
        while (!attempt()) {
          // A rebuild that keeps failing near its end must not monopolize the archive.
          long took = context.scheduler().runningTime(Work.RESTORE, startedAt).toNanos();
          Duration delay =
              Duration.ofNanos(Math.clamp(took, RETRY_DELAY.toNanos(), RETRY_DELAY_MAX.toNanos()));
          try (JobMeters.Meter _ =
              context
                  .scheduler()
                  .meters()
                  .openRetry(meter, context.time().wallMillis() + delay.toMillis())) {
            tasks.pause(delay);
          }
          startedAt = context.time().monotonicNanos();
        }
      }
    }

    /// Runs one attempt and returns whether this load is finished.
    private boolean attempt() throws InterruptedException {
      if (isOver()) {
        return true;
      }
      loads.acquire();
      try {
        context.scheduler().crashes().requireUnpaused(Work.RESTORE);
        accept(List.of());
        source.load(this);
        preload.finish();
        return true;
      } catch (IOException | RuntimeException e) {
        if (!preload.isActive() || closed) {
          return true;
        }
        context.telemetry().bugs().reportIfUnexpected("cannot preload a replica", e);
        preload.reportBlocked(PlacementMessage.Preloaded.problemOf(e));
        return false;
      } finally {
        loads.release();
        largeLoads.release(isLarge ? 1 : 0);
        isLarge = false;
      }
    }

    private boolean isOver() {
      return !preload.isActive() || preload.hasLostItems() || closed;
    }

    @Override
    public void reserveMemory() {
      if (!isLarge) {
        largeLoads.acquireUninterruptibly();
        isLarge = true;
      }
    }

    @Override
    public void accept(List<Command> commands) throws IOException {
      pending.addAll(commands);
      pace().awaitResume(this::isOver);
      try {
        while (!pending.isEmpty() && !isOver()) {
          preload.add(pending.getFirst());
          long bytes = pending.removeFirst().statsDelta().pair(0).bytes();
          pace().charge(bytes);
          pace().awaitResume(this::isOver);
        }
        if (isOver()) {
          throw new IOException("the preload has ended");
        }
        // Wait for disk space before reading, because many replicas may be blocked on a full disk.
        preload.awaitCapacity();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("the node is shutting down", e);
      }
    }
  }
}
