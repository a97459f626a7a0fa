package dev.evenkeel.archive;

import dev.evenkeel.environment.Routine;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Table;
import dev.evenkeel.partition.Command;
import dev.evenkeel.replica.Preload;
import dev.evenkeel.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Reads backups into the replicas that this process has of tables that are being restored.
public final class Preloader implements AutoCloseable {
  /// Replicas at a time; each holds a piece in memory.
  private static final int AT_ONCE = 3;

  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  private final ArchiveParts parts;
  private final Routine routine;

  /// Said to lack their items since the last look.
  private final Set<StorageReplica> lacking = ConcurrentHashMap.newKeySet();

  /// Those that are begun and not done.
  private final Map<StorageReplica, Load> loads = new ConcurrentHashMap<>();

  /// Threads that write the stores' files, made when they are first needed and taken in turn.
  private final Map<Integer, Executor> files = new ConcurrentHashMap<>();

  private final AtomicInteger begun = new AtomicInteger();

  public Preloader(ArchiveParts parts) {
    this.parts = parts;
    this.routine = Routine.onCall(parts.environment().tasks(), "preloader", this::look);
  }

  public void start() {
    parts.here().forEach(node -> node.preloading().loadBy(this::lacks));
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void lacks(StorageReplica replica) {
    lacking.add(replica);
    routine.wake();
  }

  private void look() {
    Set<StorageReplica> asked = new HashSet<>(lacking);
    lacking.removeAll(asked);
    List<SideBySide.Job> jobs =
        parts.replicas().stream()
            .filter(asked::contains)
            .sorted(Comparator.comparingLong(StorageReplica::group))
            .<SideBySide.Job>map(replica -> () -> load(replica))
            .toList();
    try {
      SideBySide.run(parts.environment().tasks(), "preload", AT_ONCE, jobs);
    } catch (IOException _) {
      // The catalogue cannot be read now; whoever restores the table says so, and asks again.
    }
    loads.forEach((replica, load) -> {
      if (!load.preload.isWanted()
          || routine.isClosed()
          || (load.preload.isSpoilt() && !load.rests())) {
        load.preload.close();
        loads.remove(replica);
      }
    });
    if (!loads.isEmpty()) {
      routine.wakeAfter(AGAIN_AFTER);
    }
  }

  private void load(StorageReplica replica) {
    @Nullable Load load = loads.containsKey(replica) ? loads.get(replica) : begin(replica);
    if (load != null) {
      loads.put(replica, load);
      load.attempt();
    }
  }

  /// @return null where the replica does without, or the view of the catalogue is behind
  private @Nullable Load begin(StorageReplica replica) {
    @Nullable Table table = parts.catalogue().owner(replica.partition().table());
    if (table == null || table.restoration() == null) {
      return null;
    }
    @Nullable Backup backup = parts.backups().find(table.restoration().backup());
    if (backup == null || backup.state() != Backup.State.AVAILABLE) {
      return null;
    }
    BackupRange range =
        new BackupRange(
            parts.archive().objects(), backup.parts(), table.schema(), replica.partition());
    Executor thread =
        files.computeIfAbsent(
            Math.floorMod(begun.getAndIncrement(), AT_ONCE),
            _ -> parts.environment().tasks().dedicated("preload-files"));
    @Nullable Preload preload = Preload.begin(replica, thread);
    return preload == null ? null : new Load(range, preload);
  }

  /// That of one replica.
  private final class Load {
    private final BackupRange range;
    private final Preload preload;

    /// Read, and not stored yet.
    private final Deque<Command> read = new ArrayDeque<>();

    /// On the monotonic clock.
    private long restsUntil = parts.time().monotonicNanos();

    Load(BackupRange range, Preload preload) {
      this.range = range;
      this.preload = preload;
    }

    boolean rests() {
      return parts.time().monotonicNanos() - restsUntil < 0;
    }

    void attempt() {
      if (rests() || preload.isSpoilt()) {
        return;
      }
      try {
        while (preload.isWanted() && !routine.isClosed()) {
          step();
        }
      } catch (IOException | RuntimeException e) {
        preload.waits(Objects.requireNonNullElse(e.getMessage(), e.toString()));
        restsUntil = parts.time().monotonicNanos() + AGAIN_AFTER.toNanos();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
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
