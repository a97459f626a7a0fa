package dev.evenkeel.node.directory;

import dev.evenkeel.config.BucketSettings;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.file.DurableDirectories;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.platform.file.FileModes;
import dev.evenkeel.platform.file.LockFile;
import dev.evenkeel.platform.task.Lifecycle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A data directory that this process holds exclusively until it is closed.
///
/// ```
/// evenkeel.format   the cluster version that a release must support to open the directory;
///                   releases before version 3 know only format 1
/// cluster           the [ClusterIdentity]: its stage and ID; missing before version 3
/// alarm-receivers   see [ReceiverFile]
/// copy              present while the cluster is a stopped copy; see `ForkNotice`
/// place             see `Place`
/// restore-request   see [PendingRestore]
/// reset             present while a reset deletes the data
/// ```
public final class DataDirectory implements AutoCloseable {
  /// Name of the file that identifies an Evenkeel data directory.
  static final String MARKER = "evenkeel.format";

  static final String LOCK = "lock";

  /// An empty file that never changes.
  private static final String FINGERPRINT = "fingerprint";

  /// Name of the access key directory, which may exist before the first start.
  public static final String KEYS = "keys";

  /// Name of the directory that holds one data directory for each region of `--regions`.
  public static final String REGIONS = "regions";

  static final String CLUSTER = "cluster";
  private static final String RESET = "reset";

  /// What a reset deletes. The access keys, the audit log, buckets and unknown files stay.
  private static final Pattern CLUSTER_DATA =
      Pattern.compile(
          "cluster|alarm-receivers|nodes?|log|store|zone-[a-c]|archive|evidence|damaged([-.].+)?");

  private static final String FORMAT = "evenkeel data directory, format ";
  private static final int FIRST_FORMAT = 1;
  private static final Pattern MARKER_TEXT = Pattern.compile(FORMAT + "([1-9][0-9]{0,5})");
  private static final Pattern CLUSTER_TEXT =
      Pattern.compile("(new)|(bootstrapping|member) ([0-9a-z]+)");

  /// Entries allowed in an uninitialized directory: access keys, files to import, leftovers of a
  /// start that got no further than locking, and files that file systems and desktops create.
  private static final Set<String> ALLOWED_WHEN_NEW =
      Set.of(
          LOCK,
          MARKER + DurableFiles.NEW,
          KEYS,
          REGIONS,
          BucketSettings.DIRECTORY,
          "lost+found",
          ".DS_Store");

  private final Path path;
  private final LockFile lockFile;

  private DataDirectory(Path path, LockFile lockFile) {
    this.path = path;
    this.lockFile = lockFile;
  }

  /// Locks a data directory, creating it if necessary.
  ///
  /// @throws CommandException if it is not an Evenkeel directory, is in use, has another format or
  ///   is not writable
  public static DataDirectory open(Path given) throws CommandException {
    Path path = requireValid(given);
    if (Files.isDirectory(path.resolve(REGIONS)) && !Files.exists(path.resolve(MARKER))) {
      throw CommandException.failure(
          path + " holds several regions; pass --regions again, or choose another --data-dir");
    }
    try {
      LockFile lockFile = lock(path);
      try {
        if (!Files.exists(path.resolve(MARKER))) {
          write(path, MARKER, FORMAT + FIRST_FORMAT);
        }
        // Sync even an existing marker, because its writer may have crashed before syncing.
        DurableDirectories.sync(path);
        // The previous holder of the lock may have raised the format.
        readFormat(path);
        clearIfMarked(path);
      } catch (IOException | CommandException e) {
        lockFile.close();
        throw e;
      }
      return new DataDirectory(path, lockFile);
    } catch (IOException e) {
      throw unusable(path, e);
    }
  }

  /// Returns a text that differs for every copy of the directory's files, or an empty string if the
  /// disk is too full for that. Moving the directory within its file system does not change it.
  public String fingerprint() {
    Path file = path.resolve(FINGERPRINT);
    try {
      if (!Files.exists(file)) {
        Files.createFile(file);
        DurableDirectories.sync(path);
      }
      return Files.getAttribute(file, "unix:ino") + " " + Files.getAttribute(file, "creationTime");
    } catch (IOException _) {
      return "";
    }
  }

  /// Makes the next [#open] delete the cluster's data. A crash then cannot leave a part of it.
  public static void clearAtNextOpening(Path path) throws IOException {
    write(path, RESET, "the data in this directory is being deleted by 'evenkeel reset'");
  }

  private static void clearIfMarked(Path path) throws IOException {
    if (!Files.exists(path.resolve(RESET))) {
      return;
    }
    try (Stream<Path> entries = Files.list(path)) {
      for (Path entry : entries.toList()) {
        if (CLUSTER_DATA.matcher(entry.getFileName().toString()).matches()) {
          DirectoryTrees.delete(entry);
          Files.deleteIfExists(entry);
        }
      }
    }
    DurableDirectories.sync(path);
    DurableFiles.delete(path.resolve(RESET));
  }

  /// Durably creates the directory if necessary and makes it private, without locking it.
  ///
  /// @return the absolute path
  /// @throws CommandException if it is not an Evenkeel directory, has another format or cannot be
  ///   created
  public static Path requireValid(Path given) throws CommandException {
    Path path = given.toAbsolutePath().normalize();
    try {
      DurableDirectories.create(path);
      rejectForeign(path);
      FileModes.makeTreePrivate(path);
      return path;
    } catch (IOException e) {
      throw unusable(path, e);
    }
  }

  /// Works like [#requireValid] for an existing directory, but changes nothing.
  static Path inspect(Path given) throws CommandException {
    Path path = given.toAbsolutePath().normalize();
    try {
      rejectForeign(path);
      return path;
    } catch (IOException e) {
      throw unusable(path, e);
    }
  }

  /// Works like [#requireValid], for a directory that holds several regions.
  public static Path requireForRegions(Path given) throws CommandException {
    Path path = requireValid(given);
    if (Files.exists(path.resolve(MARKER))) {
      throw CommandException.failure(
          path + " holds the data of a single region; choose another --data-dir for --regions");
    }
    return path;
  }

  /// Keeps servers out of a directory without changing it. The directory may have lost files.
  ///
  /// @param lifecycle takes ownership of the lock
  /// @throws CommandException if the directory is in use or has a newer format
  public static void lockForReading(Path path, Lifecycle lifecycle)
      throws IOException, CommandException {
    if (Files.isRegularFile(path.resolve(LOCK))) {
      requireLock(path, lifecycle.add(LockFile.openShared(path.resolve(LOCK))));
    }
    if (Files.isRegularFile(path.resolve(MARKER)) && Files.size(path.resolve(MARKER)) > 0) {
      readFormat(path);
    }
  }

  private static void requireLock(Path path, LockFile file) throws IOException, CommandException {
    if (!file.tryLock()) {
      // Readers leave no note, so it may be that of a server that has ended.
      String holder = file.note().strip();
      boolean isRunning =
          holder.matches("[0-9]{1,18}") && ProcessHandle.of(Long.parseLong(holder)).isPresent();
      throw CommandException.failure(
          "data directory "
              + path
              + " is in use by another process"
              + (isRunning ? " (" + holder + ")" : ""));
    }
  }

  /// Whether a directory has data of a cluster version that this release does not run at.
  static boolean needsMigration(Path path) throws IOException, CommandException {
    return !isNew(path)
        && !hasNoData(path)
        && !readCluster(path).isEmpty()
        && readFormat(path) < Feature.OLDEST;
  }

  /// Whether no node has started in a directory yet.
  public static boolean isNew(Path path) {
    return !Files.exists(path.resolve(MARKER));
  }

  /// Whether every start in a directory has ended before it stored any of a cluster's data.
  public static boolean hasNoData(Path path) {
    return Stream.of(CLUSTER, "node", "nodes", "log", "store", "zone-a")
        .noneMatch(name -> Files.exists(path.resolve(name)));
  }

  public Path path() {
    return path;
  }

  /// Loads the identity of the cluster that the directory belongs to.
  ///
  /// @param hasData whether a node has its files here; without them, the directory belongs to no
  ///   cluster
  public Affiliation affiliation(boolean hasData) throws IOException, CommandException {
    if (!hasData) {
      save(ClusterIdentity.NEW);
    }
    return new Affiliation(
        readCluster(path).requiring(readFormat(path)), Feature.NEWEST, this::save);
  }

  public static ClusterIdentity readCluster(Path path) throws IOException {
    Path file = path.resolve(CLUSTER);
    if (!Files.exists(file)) {
      return ClusterIdentity.UNIDENTIFIED;
    }
    Matcher text = CLUSTER_TEXT.matcher(read(file));
    if (!text.matches()) {
      throw new IOException(
          file
              + " is damaged; copy it from another node of the cluster, or delete it if there is no other node");
    }
    return text.group(1) != null
        ? ClusterIdentity.NEW
        : new ClusterIdentity(
            ClusterIdentity.Stage.valueOf(text.group(2).toUpperCase(Locale.ROOT)),
            text.group(3),
            Feature.UNRECORDED);
  }

  /// Writes the marker first, so that an ID is never read with too low a version.
  void save(ClusterIdentity cluster) throws IOException {
    int format = cluster.versionMin() == Feature.UNRECORDED ? FIRST_FORMAT : cluster.versionMin();
    write(path, MARKER, FORMAT + format);
    if (cluster.stage() != ClusterIdentity.Stage.UNIDENTIFIED) {
      String stage = cluster.stage().name().toLowerCase(Locale.ROOT);
      write(path, CLUSTER, (stage + " " + cluster.id()).strip());
    }
  }

  @Override
  public void close() throws IOException {
    lockFile.close();
  }

  private static void rejectForeign(Path path) throws IOException, CommandException {
    if (Files.exists(path.resolve(MARKER))) {
      readFormat(path);
      return;
    }
    Set<String> names = new TreeSet<>();
    try (Stream<Path> files = Files.list(path)) {
      files.forEach(file -> names.add(file.getFileName().toString()));
    }
    names.removeAll(ALLOWED_WHEN_NEW);
    if (names.contains(CLUSTER) && Files.exists(path.resolve(LOCK))) {
      throw lostMarker(path, "missing");
    }
    if (!names.isEmpty()) {
      throw CommandException.failure(
          path
              + " is not empty and is not an Evenkeel data directory (no file "
              + MARKER
              + "); choose another with --data-dir");
    }
  }

  private static LockFile lock(Path path) throws IOException, CommandException {
    LockFile file = LockFile.open(path.resolve(LOCK));
    try {
      requireLock(path, file);
      file.note(Long.toString(ProcessHandle.current().pid()));
      return file;
    } catch (IOException | CommandException e) {
      file.close();
      throw e;
    }
  }

  private static int readFormat(Path path) throws IOException, CommandException {
    String text = read(path.resolve(MARKER));
    if (FORMAT.startsWith(text)) {
      throw lostMarker(path, text.isEmpty() ? "empty" : "truncated");
    }
    Matcher format = MARKER_TEXT.matcher(text);
    if (!format.matches() || Integer.parseInt(format.group(1)) > Feature.NEWEST) {
      throw CommandException.failure(
          "data directory "
              + path
              + " is marked as '"
              + text
              + "'; this version of Evenkeel reads formats up to "
              + Feature.NEWEST
              + ", so start a newer release");
    }
    return Integer.parseInt(format.group(1));
  }

  /// The marker is not replaced automatically, because only it keeps an older release away.
  private static CommandException lostMarker(Path path, String state) {
    return CommandException.failure(
        path.resolve(MARKER)
            + " is "
            + state
            + "; if no newer release has used this directory, write the line '"
            + FORMAT
            + FIRST_FORMAT
            + "' to that file");
  }

  static String read(Path file) throws IOException {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + reason(e), e);
    }
  }

  /// Replaces a file atomically and durably, unless it already has this content.
  static void write(Path path, String name, String line) throws IOException {
    Path target = path.resolve(name);
    if (!Files.exists(target) || !read(target).equals(line)) {
      DurableFiles.replace(target, (line + "\n").getBytes(StandardCharsets.UTF_8));
    } else {
      DurableDirectories.sync(path);
    }
  }

  private static CommandException unusable(Path path, IOException failure) {
    boolean isOfLock =
        failure instanceof FileSystemException e
            && path.resolve(LOCK).toString().equals(e.getFile());
    return CommandException.failure(
        "cannot use data directory "
            + path
            + ": "
            + reason(failure)
            + (isOfLock ? " (file " + LOCK + ")" : ""));
  }

  private static String reason(IOException failure) {
    if (failure instanceof FileAlreadyExistsException e) {
      return e.getFile() + " is not a directory";
    }
    if (failure instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (failure instanceof NoSuchFileException) {
      return "it cannot be created";
    }
    if (failure instanceof FileSystemException e && e.getReason() != null) {
      return e.getReason();
    }
    return String.valueOf(failure.getMessage());
  }
}
