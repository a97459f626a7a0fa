package dev.evenkeel.chaos;

import dev.evenkeel.simulation.CrashLoss;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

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
final class VolatileDisk {
  private static final String LIBRARY = "volatile-disk";
  private static final String VARIABLE = "VOLATILE_DISK";
  private static final String UNDO = ".undo";

  /// The minimum duration of a sync, as on a disk without a cache. It makes power cuts during a
  /// sync more likely.
  private static final int SYNC_MICROS = 3_000;

  /// One in this many power cuts loses all unsynced data.
  private static final int TOTAL_LOSS_ONE_IN = 3;

  private final Path root;
  private final Path journal;
  private List<String> ignoredSyncs = List.of();

  /// The effect of a power cut.
  ///
  /// @param writes the number of unsynced writes, each of which may or may not have survived
  /// @param names the number of directory entry changes that were undone
  record Cut(int writes, int names) {
    static final Cut NOTHING = new Cut(0, 0);

    Cut and(Cut other) {
      return new Cut(writes + other.writes, names + other.names);
    }

    @Override
    public String toString() {
      return writes + " writes to files at risk, " + names + " names undone";
    }
  }

  private VolatileDisk(Path root, Path journal) {
    this.root = root;
    this.journal = journal;
  }

  /// Creates a disk in the given directory. Skips the test if the library cannot be built.
  static VolatileDisk in(Path directory) throws IOException {
    Library.require();
    Path real = Files.createDirectories(directory).toRealPath();
    return new VolatileDisk(
        Files.createDirectory(real.resolve("disk")),
        Files.createDirectory(real.resolve("journal")));
  }

  /// Makes syncs of matching paths report success without doing anything, in processes started from
  /// now on.
  ///
  /// @param patterns glob patterns for paths relative to the root
  void ignoreSyncsOf(String... patterns) {
    ignoredSyncs = List.of(patterns);
  }

  Path root() {
    return root;
  }

  /// Returns the environment variables for a process that uses this disk.
  Map<String, String> environment() {
    Map<String, String> variables = new HashMap<>();
    variables.put("LD_PRELOAD", Library.FILE.toString());
    variables.put(VARIABLE, root.toString());
    variables.put(VARIABLE + "_JOURNAL", journal.toString());
    variables.put(VARIABLE + "_SYNC", Integer.toString(SYNC_MICROS));
    variables.put(VARIABLE + "_LIES", String.join(",", ignoredSyncs));
    return variables;
  }

  /// Starts a Java program that uses this disk, with the disk's root as its working directory.
  Process start(String mainClass, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(ServerProcess.java());
    command.addAll(List.of("-cp", ServerProcess.classPath(), mainClass));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(root.toFile());
    builder.environment().putAll(environment());
    return builder.start();
  }

  /// Simulates a power cut. All processes that use the disk must already be dead.
  Cut cut(CrashLoss loss, RandomGenerator random) throws IOException {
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
  Cut cut(Random random) throws IOException {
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

  /// The native library, which is built once.
  private static final class Library {
    static final Path FILE = Path.of("target", LIBRARY + ".so").toAbsolutePath();
    private static final @Nullable String MISSING = build();

    private Library() {}

    static void require() {
      if (MISSING != null) {
        throw new TestAbortedException("a disk that forgets is needed: " + MISSING);
      }
    }

    /// Builds the library. Returns null on success, or the reason why it is unavailable.
    private static @Nullable String build() {
      if (!"Linux".equals(System.getProperty("os.name"))) {
        return "it is made for Linux";
      }
      try {
        Path source = Files.createTempFile(LIBRARY, ".c");
        try (InputStream text = VolatileDisk.class.getResourceAsStream(LIBRARY + ".c")) {
          Files.copy(Objects.requireNonNull(text), source, StandardCopyOption.REPLACE_EXISTING);
          return compile(source);
        } finally {
          Files.delete(source);
        }
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }

    private static @Nullable String compile(Path source) throws IOException {
      Files.createDirectories(FILE.getParent());
      List<String> command =
          List.of(
              "gcc",
              "-shared",
              "-fPIC",
              "-O2",
              "-Wall",
              "-Wextra",
              "-Werror",
              "-fvisibility=hidden",
              "-pthread",
              "-o",
              FILE.toString(),
              source.toString());
      Process gcc;
      try {
        gcc = new ProcessBuilder(command).redirectErrorStream(true).start();
      } catch (IOException e) {
        return "gcc is missing";
      }
      String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (gcc.onExit().join().exitValue() != 0) {
        throw new AssertionError("gcc: " + output);
      }
      return null;
    }
  }
}
