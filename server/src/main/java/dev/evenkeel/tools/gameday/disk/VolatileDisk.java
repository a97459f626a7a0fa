package dev.evenkeel.tools.gameday.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A directory that loses unsynced changes on a simulated power cut.
///
/// A library preloaded into the processes (`volatile-disk.c`) performs their file system calls and
/// writes an undo journal next to the directory. To cut the power, kill the processes and then call
/// [#cut]. Depending on the [CrashLoss], anything that POSIX does not guarantee may be lost:
///
/// - **Bytes** written since the file's last `fsync` or `fdatasync` are lost per 512-byte sector,
///   in any order. A sector may also be torn or contain garbage, and one that was written twice may
///   keep the intermediate contents. `sync_file_range` makes nothing durable.
/// - **Size:** any prefix of the appended data may survive.
/// - **Directory entries** created, linked, renamed or deleted since the last `fsync` of their
///   directory: any suffix of a directory's changes may be lost. Syncing a file does not make its
///   name durable, although it does on ext4 and XFS.
///
/// The model assumes that changes within one directory are atomic and ordered, as in a journaling
/// file system. It also assumes that a completed sync covers all writes that finished before it
/// began, and that bytes not written since then are unaffected.
public final class VolatileDisk {

  private static final String VARIABLE = "VOLATILE_DISK";
  private static final String UNDO = ".undo";

  /// The minimum duration of a sync, as on a disk without a cache. It makes power cuts during a
  /// sync more likely.
  private static final int SYNC_MICROS = 3_000;

  /// One in this many power cuts loses all unsynced data.
  private static final int TOTAL_LOSS_ONE_IN = 3;

  private final Path library;
  private final Path root;
  private final Path journal;
  private List<String> ignoredSyncs = List.of();

  /// The effect of a power cut.
  ///
  /// @param writes the number of unsynced writes, each of which may or may not have survived
  /// @param names the number of directory entry changes that were undone
  public record Cut(int writes, int names) {
    public static final Cut NOTHING = new Cut(0, 0);

    public Cut and(Cut other) {
      return new Cut(writes + other.writes, names + other.names);
    }

    @Override
    public String toString() {
      return "unsynced: "
          + writes
          + (writes == 1 ? " write, " : " writes, ")
          + names
          + (names == 1 ? " directory change" : " directory changes");
    }
  }

  private VolatileDisk(Path library, Path root, Path journal) {
    this.library = library;
    this.root = root;
    this.journal = journal;
  }

  /// Creates a disk in the given directory.
  ///
  /// @param library the result of [PreloadLibrary#build]
  public static VolatileDisk in(Path directory, Path library) throws IOException {
    Path real = Files.createDirectories(directory).toRealPath();
    return new VolatileDisk(
        library,
        Files.createDirectory(real.resolve("disk")),
        Files.createDirectory(real.resolve("journal")));
  }

  /// Makes syncs of matching paths report success without doing anything, in processes started from
  /// now on.
  ///
  /// @param patterns glob patterns for paths relative to the root
  public void ignoreSyncsOf(String... patterns) {
    ignoredSyncs = List.of(patterns);
  }

  public Path root() {
    return root;
  }

  /// Returns the environment variables for a process that uses this disk.
  public Map<String, String> environment() {
    Map<String, String> variables = new HashMap<>();
    variables.put("LD_PRELOAD", library.toString());
    variables.put(VARIABLE, root.toString());
    variables.put(VARIABLE + "_JOURNAL", journal.toString());
    variables.put(VARIABLE + "_SYNC", Integer.toString(SYNC_MICROS));
    variables.put(VARIABLE + "_LIES", String.join(",", ignoredSyncs));
    return variables;
  }

  /// Makes the disk report no free space and reject the growth of files, or ends that.
  public void setFull(boolean isFull) throws IOException {
    Path flag = journal.resolve("full");
    if (isFull) {
      Files.writeString(flag, "");
    } else {
      Files.deleteIfExists(flag);
    }
  }

  /// Simulates a power cut. All processes that use the disk must already be dead.
  public Cut cut(CrashLoss loss, RandomGenerator random) throws IOException {
    List<Path> undoLogs;
    try (Stream<Path> files = Files.list(journal)) {
      undoLogs = files.filter(file -> file.toString().endsWith(UNDO)).sorted().toList();
    }
    int writes = 0;
    for (Path undo : undoLogs) {
      String inode = undo.getFileName().toString().replace(UNDO, "");
      writes += UndoLog.read(undo).undo(kept(inode), loss, random);
    }
    int names = NameLog.read(journal.resolve("names")).undo(root, this::kept, loss, random);
    clear();
    return new Cut(writes, names);
  }

  /// Simulates a power cut of a random kind, which sometimes loses all unsynced data.
  public Cut cut(Random random) throws IOException {
    return cut(
        random.nextInt(TOTAL_LOSS_ONE_IN) == 0 ? CrashLoss.EVERYTHING : CrashLoss.ARBITRARY,
        random);
  }

  private Path kept(String inode) {
    return journal.resolve(inode + ".file");
  }

  private void clear() throws IOException {
    try (Stream<Path> files = Files.list(journal)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
  }
}
