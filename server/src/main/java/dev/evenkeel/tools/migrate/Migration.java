package dev.evenkeel.tools.migrate;

import dev.evenkeel.tools.client.TableShape;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/// One direction of a table's migration.
///
/// @param readUnits the most read capacity units per second to use on the source; 0 for half of its
///   provisioned or maximum capacity, or no limit if it has neither
/// @param leftOut the settings of the source that the target does not need
public record Migration(
    RemoteTable source,
    RemoteTable target,
    long readUnits,
    Set<UncopiedSettings.Essential> leftOut,
    Reporter reporter) {
  static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /// The view type of a stream that only a migration needs.
  static final String STREAM_VIEW = "NEW_IMAGE";

  /// Starts or resumes the migration, and returns after its cutover.
  ///
  /// @param segments the number of parallel scans of a new migration
  public void run(Path stateDirectory, int segments) throws IOException, InterruptedException {
    try (StateDirectory directory = new StateDirectory(stateDirectory)) {
      if (!directory.tryLock(StateDirectory.Lock.FOLLOWER)) {
        throw new MigrationException("another process is running the migration in " + directory);
      }
      if (directory.read() == null && directory.tryLock(StateDirectory.Lock.WRITER)) {
        begin(directory, segments);
      } else {
        requireUnfinished(directory, load(directory));
        reporter.print("resuming the migration in " + directory);
      }
      followUntilCutover(directory);
    }
  }

  /// Compares the tables, and returns the number of keys that differ.
  public long verify() throws IOException, InterruptedException {
    return new Verification(this, false).run(() -> Thread.sleep(POLL_INTERVAL));
  }

  private void begin(StateDirectory directory, int segments)
      throws IOException, InterruptedException {
    RemoteTable.Description from = source.describe();
    Map<String, String> tags = source.tags();
    if (tags.containsKey(RemoteTable.MARK)) {
      throw inOtherMigration(source);
    }
    boolean isNew = !target.exists();
    if (!isNew) {
      requireUnusedTarget(from, directory.id());
    }
    if (from.streamArn().isEmpty() && !reporter.confirm("enable a stream on " + source)) {
      throw new MigrationException(source + " has no stream; pass --yes to enable one");
    }
    if (isNew) {
      target.createLike(from);
      requireUnusedTarget(from, directory.id());
    }
    SortedMap<String, String> copied = RemoteTable.ownTags(isNew ? tags : Map.of());
    while (copied.size() >= RemoteTable.TAGS_MAX) {
      copied.pollLastEntry();
    }
    copied.put(RemoteTable.MARK, directory.id());
    target.tag(copied);
    UncopiedSettings.settle(this, false).forEach(reporter::print);
    if (!source.mark().isEmpty()) {
      throw inOtherMigration(source);
    }
    String streamArn = source.enableStream(STREAM_VIEW);
    MigrationState.Binding binding =
        new MigrationState.Binding(from.id(), target.describe().id(), streamArn, from.streamView());
    MigrationState state = new MigrationState(binding, segments);
    StreamSpooler spooler = new StreamSpooler(source.endpoint(), state);
    spooler.begin();
    reporter.print("copying " + source + " to " + target + "; the state is in " + directory);
    follow(directory, state, spooler);
  }

  private void requireUnusedTarget(RemoteTable.Description from, String id)
      throws IOException, InterruptedException {
    target.awaitActive();
    RemoteTable.Description to = target.describe();
    requireCompatible(from, to);
    if (from.replicaArns().contains(to.arn()) && to.replicaArns().contains(from.arn())) {
      throw new MigrationException(
          "the source and the target are replicas of one global table, so old values would return to the source");
    }
    String mark = target.mark();
    if (!mark.isEmpty() && !mark.equals(id)) {
      throw inOtherMigration(target);
    }
    target.requireRoomForMark();
    if (target.hasItems()) {
      throw new MigrationException(
          target + " already has items; delete it, or choose another name with --to-table");
    }
    if (!target.ttlAttribute().isEmpty()) {
      throw new MigrationException(
          target + " has TTL enabled; disable it, and the cutover will enable it again");
    }
  }

  private static MigrationException inOtherMigration(RemoteTable table) {
    return new MigrationException(
        String.format(
            Locale.ROOT,
            "%s is the target of an unfinished migration; cut it over first, or stop it and remove the table's tag %s",
            table,
            RemoteTable.MARK));
  }

  void requireCompatible(RemoteTable.Description from, RemoteTable.Description to)
      throws MigrationException {
    if (from.id().equals(to.id()) && from.arn().equals(to.arn())) {
      throw new MigrationException("the source and the target are the same table");
    }
    TableShape left = from.shape();
    TableShape right = to.shape();
    if (!left.keys().equals(right.keys())
        || !left.keys().stream().allMatch(key -> left.types().get(key) == right.types().get(key))) {
      throw new MigrationException(target + " has a different key schema than the source");
    }
    left.indexes()
        .forEach((name, keys) -> {
          if (!keys.equals(right.indexes().get(name))) {
            reporter.print("warning: " + target + " does not have the index '" + name + "'");
          }
        });
  }

  /// Reads the saved state, and checks that it is for these tables in this direction.
  MigrationState load(StateDirectory directory) throws IOException, InterruptedException {
    MigrationState state = directory.read();
    if (state == null) {
      throw new MigrationException(
          "no migration found in " + directory + "; pass its directory with --state");
    }
    if (state.phase == MigrationState.Phase.FINISHED) {
      throw new MigrationException(
          "the migration in " + directory + " is finished, so it cannot be resumed");
    }
    List<String> saved = List.of(state.binding.sourceId(), state.binding.targetId());
    List<String> actual = List.of(source.describe().id(), target.describe().id());
    if (!saved.equals(actual)) {
      throw new MigrationException(
          saved.equals(actual.reversed())
              ? String.format(
                  Locale.ROOT,
                  "the migration in %s has the opposite direction, and only one direction may run; exchange --from and --to, or continue with 'cutover --reverse' or 'finish'",
                  directory)
              : String.format(
                  Locale.ROOT,
                  "%s is not the table with which the migration in %s began; start a new migration with another --state",
                  saved.getFirst().equals(actual.getFirst()) ? target : source,
                  directory));
    }
    return state;
  }

  /// Loads the state for a process that holds [StateDirectory.Lock#WRITER]. A cutover that failed
  /// after its verification is undone, because the application may have returned to the source.
  MigrationState resume(StateDirectory directory) throws IOException, InterruptedException {
    MigrationState state = load(directory);
    if (state.phase == MigrationState.Phase.SWITCHING) {
      if (source.mark().equals(directory.id())) {
        source.unmark();
      }
      target.tag(Map.of(RemoteTable.MARK, directory.id()));
      state.phase = MigrationState.Phase.RUNNING;
    }
    requireUnfinished(directory, state);
    return state;
  }

  private static void requireUnfinished(StateDirectory directory, MigrationState state)
      throws MigrationException {
    if (state.phase == MigrationState.Phase.COMPLETE) {
      throw new MigrationException(
          "the migration in " + directory + " was already cut over, so it cannot be resumed");
    }
  }

  /// Follows the stream whenever no cutover is running, until one has succeeded.
  void followUntilCutover(StateDirectory directory) throws IOException, InterruptedException {
    String targetId = target.describe().id();
    while (true) {
      boolean mayWrite =
          !directory.isCutoverRunning() && directory.tryLock(StateDirectory.Lock.WRITER);
      MigrationState saved = directory.read();
      if (saved != null && saved.phase == MigrationState.Phase.FINISHED) {
        reporter.print("the migration is finished");
        return;
      }
      if (saved != null
          && (saved.phase == MigrationState.Phase.COMPLETE
              || saved.binding.sourceId().equals(targetId))) {
        reporter.print("the cutover is complete");
        return;
      }
      if (mayWrite) {
        MigrationState state = resume(directory);
        follow(directory, state, new StreamSpooler(source.endpoint(), state));
      } else {
        reporter.progress("paused for a cutover");
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  /// Runs the pipeline until a cutover begins, and then releases [StateDirectory.Lock#WRITER].
  void follow(StateDirectory directory, MigrationState state, StreamSpooler spooler)
      throws IOException, InterruptedException {
    try (Pipeline pipeline = Pipeline.start(this, directory, state, spooler, false)) {
      while (!directory.isCutoverRunning()) {
        pipeline.poll();
        reporter.progress(pipeline.progress());
      }
    }
    directory.unlock(StateDirectory.Lock.WRITER);
  }

  ItemReader reader(RemoteTable.Description from) {
    double units = readUnits > 0 ? readUnits : from.readUnitsMax() / 2.0;
    return new ItemReader(
        source, from.shape().keys(), units > 0 ? units : Double.POSITIVE_INFINITY);
  }

  /// Formats a count, such as `1 item` or `1,000 items`.
  public static String count(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }
}
