package dev.evenkeel.tools.migrate;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Ends a migration once the application has stopped writing to the source.
///
/// @param settle how long a write with an unknown outcome may take to reach the target
/// @param timeout how long to wait for the stream to become quiet
/// @param repairs whether to overwrite differing items of the target with the source's
/// @param reverses whether to continue by following the target's stream in the opposite direction
public record Cutover(
    Migration migration, Duration settle, Duration timeout, boolean repairs, boolean reverses) {
  private static final int VERIFICATIONS_MAX = 3;

  /// Returns when the target is ready, or after the cutover of the opposite direction.
  public void run(Path stateDirectory) throws IOException, InterruptedException {
    StateDirectory.requireExisting(stateDirectory);
    if (reverses && hasReversed(stateDirectory)) {
      back()
          .reporter()
          .print("the cutover is already complete; copying changes back to " + migration.source());
      back().run(stateDirectory, 0);
      return;
    }
    try (StateDirectory directory = new StateDirectory(stateDirectory)) {
      MigrationState state = takeOver(directory);
      if (!migration.source().describe().replicaArns().isEmpty()) {
        migration
            .reporter()
            .print(
                "warning: "
                    + migration.source()
                    + " is a global table; writes that it has not yet received from other regions will be missing");
      }
      if (reverses) {
        migration.source().requireRoomForMark();
      }
      disableOutdatedTtl();
      List<String> uncopied = UncopiedSettings.settle(migration, true);
      drainAndVerify(directory, state);
      state.phase = MigrationState.Phase.SWITCHING;
      directory.write(state);
      if (reverses) {
        reverse(directory, state, uncopied);
      } else {
        prepareTarget(directory, state);
        state.phase = MigrationState.Phase.COMPLETE;
        directory.write(state);
        directory.spool(0);
        reportReady(uncopied);
      }
    }
  }

  /// Whether the same command has already begun the opposite direction, which has nothing to scan.
  private boolean hasReversed(Path stateDirectory) throws IOException, InterruptedException {
    try (StateDirectory directory = new StateDirectory(stateDirectory)) {
      MigrationState saved = directory.read();
      return saved != null
          && saved.isReverse()
          && (saved.phase == MigrationState.Phase.RUNNING
              || saved.phase == MigrationState.Phase.SWITCHING)
          && saved.binding.sourceId().equals(migration.target().describe().id());
    }
  }

  private Migration back() {
    return new Migration(
        /* source= */ migration.target(),
        /* target= */ migration.source(),
        migration.readUnits(),
        migration.leftOut(),
        migration.reporter());
  }

  private MigrationState takeOver(StateDirectory directory)
      throws IOException, InterruptedException {
    if (!migration.load(directory).isCopied()) {
      throw new MigrationException(
          "the copy is not complete; wait until 'evenkeel migrate' is following the stream");
    }
    directory.pauseFollower(timeout);
    return migration.resume(directory);
  }

  /// On the way back, the target still has the TTL setting that it had as the source.
  private void disableOutdatedTtl() throws IOException, InterruptedException {
    String attribute = migration.target().ttlAttribute();
    if (!attribute.isEmpty() && !attribute.equals(migration.source().ttlAttribute())) {
      if (!migration.target().setTtl(attribute, false)) {
        throw new MigrationException(
            "cannot disable the outdated TTL of "
                + migration.target()
                + ", because AWS allows one change per hour; run the cutover again later");
      }
      migration
          .reporter()
          .print(
              "disabled TTL on "
                  + migration.target()
                  + ", because the source no longer uses '"
                  + attribute
                  + "'");
    }
  }

  private void drainAndVerify(StateDirectory directory, MigrationState state)
      throws IOException, InterruptedException {
    StreamSpooler spooler = new StreamSpooler(migration.source().endpoint(), state);
    long verifiedWrites;
    try (Pipeline pipeline = Pipeline.start(migration, directory, state, spooler, true)) {
      verifiedWrites = verifyWhileQuiet(pipeline, spooler, state.binding);
      pipeline.requireSameTables();
    }
    if (spooler.writes() != verifiedWrites) {
      throw stillWritten();
    }
  }

  /// Repeats the verification until neither table was written to during it. Returns the value of
  /// [StreamSpooler#writes] for which the tables are equal.
  private long verifyWhileQuiet(
      Pipeline pipeline, StreamSpooler spooler, MigrationState.Binding binding)
      throws IOException, InterruptedException {
    long writes = drain(pipeline, spooler);
    for (int round = 1; ; round++) {
      long unknownWriteMillis = pipeline.unknownWriteMillis();
      // The pipeline may be any number of empty pages behind, but these iterators are not.
      StreamSpooler watcher =
          new StreamSpooler(migration.source().endpoint(), new MigrationState(binding, 0));
      watcher.begin();
      long differences;
      long before = writes;
      try (Workers workers = new Workers()) {
        workers.start(watcher::watch);
        differences = new Verification(migration, repairs).run(pipeline::poll);
        watcher.resetQuiet();
        writes = drain(pipeline, spooler);
        while (watcher.writes() == 0 && !watcher.isQuiet()) {
          pipeline.poll();
          workers.check();
        }
        workers.check();
      }
      boolean wasQuiet =
          watcher.writes() == 0
              && writes == before
              && pipeline.unknownWriteMillis() == unknownWriteMillis;
      if (wasQuiet && differences == 0) {
        return writes;
      }
      if (wasQuiet && (!repairs || round == VERIFICATIONS_MAX)) {
        throw new MigrationException(
            String.format(
                Locale.ROOT,
                "the tables differ in %s; the stream may be late, or something else writes to the target. Pass --repair to overwrite or delete these items in the target",
                Migration.count(differences, "key")));
      }
      if (round == VERIFICATIONS_MAX) {
        throw stillWritten();
      }
      migration
          .reporter()
          .print(
              repairs && differences > 0
                  ? "repaired "
                      + Migration.count(differences, "key")
                      + " in the target; verifying again"
                  : "items were written during the verification; repeating it");
    }
  }

  /// Waits until all writes appear to have reached the target, and returns their number.
  private long drain(Pipeline pipeline, StreamSpooler spooler)
      throws IOException, InterruptedException {
    spooler.resetQuiet();
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      pipeline.poll();
      long writes = spooler.writes();
      long unsettledMillis =
          pipeline.unknownWriteMillis() + settle.toMillis() - System.currentTimeMillis();
      if (!spooler.isQuiet() || !pipeline.isIdle()) {
        if (System.nanoTime() - deadline > 0) {
          throw stillWritten();
        }
        migration.reporter().progress("checking that writes have stopped; " + pipeline.progress());
      } else if (unsettledMillis > 0) {
        deadline = System.nanoTime() + timeout.toNanos();
        migration
            .reporter()
            .progress(
                String.format(
                    Locale.ROOT,
                    "waiting %d s for writes with an unknown outcome",
                    Math.ceilDiv(unsettledMillis, 1_000)));
      } else {
        return writes;
      }
    }
  }

  private MigrationException stillWritten() {
    return new MigrationException(
        "changes are still arriving from "
            + migration.source()
            + "; stop its writers, wait until the lag is 0, and run the cutover again");
  }

  /// Gives the target the stream and the TTL setting of the source.
  private void prepareTarget(StateDirectory directory, MigrationState state)
      throws IOException, InterruptedException {
    if (!state.binding.streamView().isEmpty()) {
      migration.target().enableStream(state.binding.streamView());
    }
    String ttlAttribute = migration.source().ttlAttribute();
    if (!ttlAttribute.isEmpty() && !migration.target().setTtl(ttlAttribute, true)) {
      migration
          .reporter()
          .print(
              "warning: TTL is OFF for "
                  + migration.target()
                  + ", because AWS allows one change per hour; enable it for the attribute '"
                  + ttlAttribute
                  + "' after that hour");
    } else if (!ttlAttribute.isEmpty()) {
      migration
          .reporter()
          .print(
              "note: AWS deletes expired items after minutes to days, and Evenkeel after its setting ttl-delay (default: 0)");
    }
    migration.target().unmark();
    if (directory.tryLock(StateDirectory.Lock.FOLLOWER)) {
      // No process has paused, but one may run with a copy of the directory.
      Thread.sleep(Pipeline.LEASE.multipliedBy(2));
    }
  }

  private void reverse(StateDirectory directory, MigrationState forward, List<String> uncopied)
      throws IOException, InterruptedException {
    RemoteTable source = migration.target();
    RemoteTable target = migration.source();
    target.tag(Map.of(RemoteTable.MARK, directory.id()));
    prepareTarget(directory, forward);
    MigrationState.Binding binding =
        new MigrationState.Binding(
            forward.binding.targetId(),
            forward.binding.sourceId(),
            source.enableStream(Migration.STREAM_VIEW),
            forward.binding.streamView());
    MigrationState state = new MigrationState(binding, 0);
    StreamSpooler spooler = new StreamSpooler(source.endpoint(), state);
    spooler.begin();
    directory.write(state);
    reportReady(uncopied);
    migration
        .reporter()
        .print("copying its changes back to " + target + " until 'evenkeel migrate finish'");
    directory.lock(StateDirectory.Lock.FOLLOWER, timeout);
    directory.unlock(StateDirectory.Lock.CUTOVER);
    back().follow(directory, state, spooler);
    back().followUntilCutover(directory);
  }

  private void reportReady(List<String> uncopied) {
    uncopied.forEach(migration.reporter()::print);
    migration.reporter().print("ready: point your application at " + migration.target());
  }
}
