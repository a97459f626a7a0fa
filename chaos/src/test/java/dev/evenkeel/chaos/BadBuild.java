package dev.evenkeel.chaos;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A build of the current sources with one injected bug.
///
/// @param file the source file below `dev/evenkeel`
/// @param original text that occurs once in the file
record BadBuild(String name, String file, String original, String replacement) {
  private static final String WRITES = "replication/replica/Writes.java";
  private static final String WRITE = "void write(ItemWrite write, Caller done) {";

  /// The bugs are in the leader, so every endpoint shows the same share of bad requests.
  static final BadBuild FAILS_WRITES =
      new BadBuild(
          "fails-writes",
          WRITES,
          WRITE,
          WRITE
              + """
              if (Math.random() < 0.05) {
                done.accept(new WriteOutcome.Rejected(ApiException.internal("injected")));
                return;
              }
              """);

  static final BadBuild TEN_TIMES_SLOWER =
      new BadBuild(
          "ten-times-slower",
          WRITES,
          WRITE,
          """
          void write(ItemWrite write, Caller caller) {
            long start = System.nanoTime();
            Caller done = new Caller(
                outcome -> environment.tasks().after(
                    Duration.ofNanos(9 * (System.nanoTime() - start)),
                    () -> replica.serial().execute(() -> caller.accept(outcome))),
                caller.deadline(),
                caller.timer());
          """);

  static final BadBuild REJECTS_IAM_KEYS =
      new BadBuild(
          "rejects-iam-keys",
          "frontend/auth/SignatureV4.java",
          "requireInTime(claim);",
          "if (!credential.principal().isRoot()) throw AuthErrors.unknownKey();");

  /// Stands for a machine whose clock is 20 minutes fast.
  static final BadBuild FAST_CLOCK =
      new BadBuild(
          "fast-clock",
          "platform/runtime/SystemClock.java",
          "final class SystemClock implements Clock {",
          """
          final class SystemClock extends RightClock {
            public long wallMicros() { return super.wallMicros() + 1_200_000_000L; }
            public long wallMillis() { return wallMicros() / 1_000; }
          }
          class RightClock implements Clock {
          """);

  static final BadBuild SKIPS_FSYNC =
      new BadBuild(
          "skips-fsync",
          "platform/runtime/ChannelFile.java",
          "channel.force(false);",
          "channel.size();");

  /// A sync on a test's disk is so short that a power cut would seldom fall between it and the
  /// response. The delay stands for a slow disk, and loses nothing if it precedes the
  /// acknowledgement.
  static final BadBuild ACKNOWLEDGES_BEFORE_SYNC =
      new BadBuild(
          "acknowledges-before-sync",
          "engine/wal/GroupCommit.java",
          "segment.file().sync(failed -> synced(segment, failed));",
          """
          synced(segment, null);
          java.util.concurrent.locks.LockSupport.parkNanos(100_000_000);
          segment.file().sync(_ -> {});
          """);

  static List<BadBuild> all() {
    return List.of(
        FAILS_WRITES,
        TEN_TIMES_SLOWER,
        REJECTS_IAM_KEYS,
        FAST_CLOCK,
        SKIPS_FSYNC,
        ACKNOWLEDGES_BEFORE_SYNC);
  }

  /// Compiles the changed file into a directory.
  Executable compile(Path directory) throws IOException {
    Path classes = directory.resolve(name);
    new ChangedSources().replace(file, original, replacement).compile(classes);
    Executable current = Executable.UNPACKAGED;
    return new Executable(
        name,
        current.version(),
        classes + File.pathSeparator + current.classPath(),
        current.options());
  }
}
