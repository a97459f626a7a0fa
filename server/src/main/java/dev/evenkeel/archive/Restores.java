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

/// Sees to it that tables get the items of the backups that they are made of, where the system
/// partition is led; and deletes the objects of backups that nobody wants any more.
public final class Restores implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Restores.class.getName());
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(1);

  /// A time that is younger may not be archived yet, and nothing is wrong.
  private static final Duration YOUNG = Duration.ofSeconds(10);

  /// From one question to the replicas that are being preloaded to the next, at least.
  private static final Duration ASKED_AFTER = Duration.ofMillis(20);

  /// It is not worth mentioning that a table's first snapshots take so long, or as long as its
  /// items did.
  private static final Duration SNAPSHOTS_WITHIN = Duration.ofMinutes(1);

  /// Of the time that a table has taken so far, it waits this part until the next question.
  private static final int PATIENCE_DIVISOR = 50;

  /// How far it has come is noted after so many pieces.
  private static final int NOTED_AFTER = 32;

  private final ArchiveParts parts;
  private final LoggedItems logged;
  private final Groups groups;
  private final RandomGenerator random;
  private final Routine routine;

  /// Of tables, by their numbers. The routine's.
  private final Rests<Long> rests;

  /// Tables that are being preloaded, by their numbers. The routine's.
  private final Map<Long, Preloading> preloading = new HashMap<>();

  /// What was logged last. The routine's.
  private String told = "";

  /// Founds the groups of a table. Blocks.
  public interface Groups {
    /// With the items of a backup.
    ///
    /// @return takes them a step further at each call; null where they were founded empty
    @Nullable Supplier<NodeMessage.Preloaded> preload(Partitioning table) throws IOException;

    /// Makes them ready for requests.
    void open(Partitioning table) throws IOException, InterruptedException;
  }

  /// Times are on the monotonic clock.
  private static final class Preloading {
    final Supplier<NodeMessage.Preloaded> step;
    final long since;

    /// When a group was last found not to be done.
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

  /// A small table is done at once, and a large one is not asked for all the time.
  private Duration rest() {
    long now = parts.time().monotonicNanos();
    long least =
        preloading.values().stream()
            .mapToLong(each -> now - each.since)
            .min()
            .orElse(Long.MAX_VALUE);
    return Duration.ofNanos(Math.max(least / PATIENCE_DIVISOR, ASKED_AFTER.toNanos()));
  }

  /// @return whether nothing is left to delete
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
      LOGGER.log(System.Logger.Level.WARNING, "a deleted backup stays for now: " + e.getMessage());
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

  /// Says in the log, and in the table's job, what it waits for.
  private void tell(Table table, String problem) {
    Restoration restoration = Objects.requireNonNull(table.restoration());
    boolean isYoung =
        restoration.backupArn().isEmpty()
            && Math.abs(parts.time().wallMillis() - restoration.asked()) < YOUNG.toMillis();
    if (isYoung || problem.equals(restoration.problem()) || routine.isClosed()) {
      return;
    }
    String line = "the restoration of table " + table.name() + " waits: " + problem;
    if (!line.equals(told)) {
      LOGGER.log(System.Logger.Level.WARNING, line);
      told = line;
    }
    try {
      parts.catalogue().replace(table, table.withRestoration(restoration.waiting(problem)));
    } catch (ApiException _) {
      // The catalogue cannot be written now; the next failure is told again.
    }
  }

  /// @return whether the table has all its items
  private boolean load(Table table) throws IOException, InterruptedException {
    Restoration restoration = Objects.requireNonNull(table.restoration());
    @Nullable Backup backup = parts.backups().find(restoration.backup());
    if (backup == null) {
      throw new IOException("its backup is gone");
    }
    if (backup.waits()) {
      throw new IOException("its backup waits: " + backup.problem());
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

  /// No log has its items. If it were in use without snapshots, the region could not be brought
  /// back to any time from then on.
  private boolean isArchived(Table table) throws IOException {
    return !parts.options().isWhole()
        || new Coverage(parts.archive()).latest(table.schema().partitioning()) > 0;
  }

  /// See [LoggedItems].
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

  /// Its partitions are told before any client comes, and take no items of a backup from then on.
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
