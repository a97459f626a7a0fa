package dev.evenkeel.archive;

import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.About;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Derivation;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Restoration.Phase;
import dev.evenkeel.model.Table;
import dev.evenkeel.router.RequestRouter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Drives the loading of backups into tables that are being restored, and deletes the objects of
/// deleted backups. Runs on the system leader.
public final class Restores implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Restores.class.getName());
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  /// A restore time this recent may not be archived yet, so failures are not reported.
  private static final Duration YOUNG = Duration.ofSeconds(10);

  /// Minimum interval between polls of the replicas being preloaded.
  private static final Duration ASKED_AFTER = Duration.ofMillis(20);

  /// A table's first snapshots are reported as late after this time or the time its items took to
  /// load, whichever is longer.
  private static final Duration SNAPSHOTS_WITHIN = Duration.ofMinutes(1);

  /// The poll interval is the time a restore has taken so far, divided by this number.
  private static final int PATIENCE_DIVISOR = 50;

  /// Progress is recorded after this many chunks.
  private static final int NOTED_AFTER = 32;

  private final ArchiveParts parts;
  private final LoggedItems logged;
  private final Groups groups;
  private final RandomGenerator random;
  private final Routine routine;

  /// Retry cooldowns by table ID. Accessed only by the background task.
  private final Rests<Long> rests;

  /// Tables being preloaded, by table ID. Accessed only by the background task.
  private final Map<Long, Preloading> preloading = new HashMap<>();

  /// The last logged message. Accessed only by the background task.
  private String told = "";

  /// Creates the replication groups of a table. Methods block.
  public interface Groups {
    /// Creates the groups preloaded with the items of a backup.
    ///
    /// @return a function that advances the preload on each call, or null if the groups were
    ///     created empty
    @Nullable Supplier<NodeMessage.Preloaded> preload(Partitioning table) throws IOException;

    /// Makes the groups ready to serve requests.
    void open(Partitioning table) throws IOException, InterruptedException;
  }

  /// The state of one table's preload. Times are on the monotonic clock.
  private static final class Preloading {
    final Supplier<NodeMessage.Preloaded> step;
    final long since;

    /// When a group was last seen unfinished.
    long unfinishedAt;

    Preloading(Supplier<NodeMessage.Preloaded> step, long now) {
      this.step = step;
      this.since = now;
      this.unfinishedAt = now;
    }
  }

  public Restores(ArchiveParts parts, RequestRouter router, Groups groups) {
    this.parts = parts;
    this.logged = new LoggedItems(parts, router);
    this.groups = groups;
    this.rests = new Rests<>(parts.time());
    this.random = parts.environment().entropy().stream("restores");
    this.routine = Routine.onCall(parts.environment().tasks(), "restores", this::look);
    parts.catalogue().onChange(routine::wake);
    parts.backups().onChange(routine::wake);
  }

  public void start() {
    routine.start();
  }

  @Override
  public void close() {
    routine.close();
  }

  private void look() throws InterruptedException {
    boolean isDone = true;
    for (Table table : parts.catalogue().tables()) {
      if (isLoading(table)) {
        isDone &= parts.isSeat().getAsBoolean() && rests.isOver(table.id()) && isLoaded(table);
      }
    }
    isDone &= areForgotten();
    preloading.keySet().removeIf(number -> !isLoading(parts.catalogue().owner(number)));
    if (isDone || routine.isClosed()) {
      return;
    }
    Duration rest = rest();
    if (rest.compareTo(AGAIN_AFTER) < 0) {
      parts.environment().tasks().pause(rest);
      routine.wake();
    } else {
      routine.wakeAfter(AGAIN_AFTER);
    }
  }

  private static boolean isLoading(@Nullable Table table) {
    return table != null && table.isLoading();
  }

  /// Returns the delay until the next poll. It grows with elapsed time, so small tables finish
  /// promptly and large ones are not polled constantly.
  private Duration rest() {
    long now = parts.time().monotonicNanos();
    long least =
        preloading.values().stream()
            .mapToLong(each -> now - each.since)
            .min()
            .orElse(Long.MAX_VALUE);
    return Duration.ofNanos(Math.max(least / PATIENCE_DIVISOR, ASKED_AFTER.toNanos()));
  }

  /// Removes the objects and records of deleted backups, and returns whether none remain.
  private boolean areForgotten() {
    try {
      for (Backup backup : parts.backups().all()) {
        if (backup.state() == Backup.State.DELETED) {
          if (!parts.isSeat().getAsBoolean()) {
            return false;
          }
          parts.archive().objects().deleteAll(Pieces.folder(backup));
          parts.backups().forget(backup.id());
        }
      }
      return true;
    } catch (ApiException | IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "cannot remove a deleted backup, will retry: " + e.getMessage());
      return false;
    }
  }

  private boolean isLoaded(Table table) throws InterruptedException {
    long begun = parts.time().monotonicNanos();
    try {
      return load(table);
    } catch (IOException | RuntimeException e) {
      rests.failed(table.id(), begun);
      tell(table, Objects.requireNonNullElse(e.getMessage(), e.toString()));
      return false;
    }
  }

  /// Reports why a restore is stalled, in the log and in the table's job.
  private void tell(Table table, String problem) {
    Restoration restoration = Objects.requireNonNull(table.restoration());
    boolean isYoung =
        restoration.backupArn().isEmpty()
            && Math.abs(parts.time().wallMillis() - restoration.asked()) < YOUNG.toMillis();
    if (isYoung || problem.equals(restoration.problem()) || routine.isClosed()) {
      return;
    }
    String line = "restore of table " + table.name() + " is stalled: " + problem;
    if (!line.equals(told)) {
      LOGGER.log(System.Logger.Level.WARNING, line);
      told = line;
    }
    try {
      parts.catalogue().replace(table, table.withRestoration(restoration.waiting(problem)));
    } catch (ApiException _) {
      // The catalogue is temporarily unwritable. The next failure is reported again.
    }
  }

  /// Advances the restore by one step and returns whether the table has all its items.
  private boolean load(Table table) throws IOException, InterruptedException {
    Restoration restoration = Objects.requireNonNull(table.restoration());
    @Nullable Backup backup = parts.backups().find(restoration.backup());
    if (backup == null) {
      throw new IOException("its backup no longer exists");
    }
    if (backup.waits()) {
      throw new IOException("its backup is stalled: " + backup.problem());
    }
    if (backup.state() != Backup.State.AVAILABLE) {
      if (backup.moment() != null) {
        try (Recovery recovery = new Recovery(parts, backup, random.nextInt(), routine::isClosed)) {
          recovery.run();
        }
      }
      return false;
    }
    if (!parts.here().getFirst().peers().allSupport(About::supportsPreloads)) {
      throw new IOException("not all nodes are upgraded yet");
    }
    @Nullable Preloading preload = preloading(table);
    return preload == null ? writeNext(table, backup) : advance(table, backup, preload);
  }

  private @Nullable Preloading preloading(Table table) throws IOException {
    if (!preloading.containsKey(table.id())) {
      @Nullable Supplier<NodeMessage.Preloaded> step =
          groups.preload(table.schema().partitioning());
      if (step != null) {
        preloading.put(table.id(), new Preloading(step, parts.time().monotonicNanos()));
      }
    }
    return preloading.get(table.id());
  }

  private boolean advance(Table table, Backup backup, Preloading preload) throws IOException {
    NodeMessage.Preloaded standing = preload.step.get();
    if (!standing.problem().isEmpty()) {
      throw new IOException(standing.problem());
    }
    long now = parts.time().monotonicNanos();
    if (!standing.isDurable()) {
      preload.unfinishedAt = now;
    } else if (isArchived(table)) {
      return finish(table, backup);
    } else if (now - preload.unfinishedAt
        > Math.max(SNAPSHOTS_WITHIN.toNanos(), preload.unfinishedAt - preload.since)) {
      throw new IOException("its first snapshots are not in the archive yet");
    }
    note(
        table,
        backup,
        (int) (backup.pieces() * ((double) standing.bytes() / Math.max(1, backup.bytes()))));
    return false;
  }

  /// Whether the table's first snapshots are archived. Preloaded items are in no log, so using the
  /// table before then would make the region unrestorable to any later time.
  private boolean isArchived(Table table) throws IOException {
    return !parts.options().isWhole()
        || new Coverage(parts.archive()).latest(table.schema().partitioning()) > 0;
  }

  /// Writes the next chunks through the log. See [LoggedItems].
  private boolean writeNext(Table table, Backup backup) throws IOException, InterruptedException {
    groups.open(table.schema().partitioning());
    int done = Objects.requireNonNull(table.restoration()).done();
    int end = Math.min(backup.pieces(), done + NOTED_AFTER);
    logged.write(table.schema(), Pieces.of(backup.parts()).subList(done, end));
    if (end == backup.pieces()) {
      return finish(table, backup);
    }
    note(table, backup, end);
    return false;
  }

  private void note(Table table, Backup backup, int done) {
    Restoration restoration = Objects.requireNonNull(table.restoration());
    if (restoration.waits() || done >= restoration.done() + NOTED_AFTER) {
      parts
          .catalogue()
          .replace(table, table.withRestoration(restoration.progress(done, backup.pieces())));
    }
  }

  /// Marks the table as loaded. Its partitions are notified before any client can use it, and
  /// reject backup items from then on.
  private boolean finish(Table table, Backup backup) {
    Restoration loaded =
        Objects.requireNonNull(table.restoration())
            .progress(backup.pieces(), backup.pieces())
            .with(Phase.LOADED);
    boolean isNoted =
        parts
            .catalogue()
            .replace(table, table.withRestoration(loaded).withDerivation(Derivation::raised));
    if (isNoted && backup.moment() != null) {
      parts.backups().change(backup.id(), made -> made.with(Backup.State.DELETED));
    }
    return isNoted;
  }
}
