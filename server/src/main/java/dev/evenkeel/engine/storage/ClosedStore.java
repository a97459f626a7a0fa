package dev.evenkeel.engine.storage;

import dev.evenkeel.platform.file.DurableFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// The files of a store before RocksDB opens them. Methods block.
///
/// Opening a store deletes the sorted files that its manifest does not list. They are usually left
/// from a crash, but they hold the data if the manifest has lost its end. So they get the suffix
/// `.unlisted` instead. Replaying the log does not prove that they are unneeded, because imported
/// items were never in the log. The node therefore deletes them only after a wait.
public record ClosedStore(Path directory) {
  private static final String SORTED = "*.sst";
  private static final String UNLISTED = ".unlisted";

  /// The least that RocksDB accepts. Listing the files does not need them open.
  private static final int OPEN_FILES = 20;

  /// Opens the store for writing. Nothing else may do so.
  RocksDB open(Options options) throws IOException, RocksDBException {
    @Nullable Path manifest = verify();
    if (manifest != null) {
      keepUnlisted(manifest);
    }
    return RocksDB.open(options, directory.toString());
  }

  RocksDB openReadOnly(Options options) throws IOException, RocksDBException {
    var _ = verify();
    return RocksDB.openReadOnly(options, directory.toString());
  }

  /// Reads every block, and fails if one is damaged.
  public void verifyAll() throws IOException {
    try (Options options = new Options();
        RocksDB database = openReadOnly(options)) {
      for (TableFile file : TableFile.all(database)) {
        file.verify();
      }
    } catch (RocksDBException e) {
      throw new RocksFailure(directory, _ -> {}).of("verification", e);
    }
  }

  /// Returns the manifest, or null if there is none.
  private @Nullable Path verify() throws IOException {
    RocksFailure failure = new RocksFailure(directory, _ -> {});
    if (!Files.exists(directory.resolve(RocksItemStore.ROOT)) && !list(SORTED).isEmpty()) {
      throw failure.ofMetadata(RocksItemStore.ROOT + " is missing");
    }
    @Nullable Path file = Manifest.find(directory);
    Manifest manifest = new Manifest(file == null ? new byte[0] : read(file));
    if (file != null && manifest.isDamaged()) {
      throw failure.ofMetadata(
          file.getFileName()
              + " is damaged at offset "
              + manifest.intactBytes()
              + "; check the device, and if there are no peers to rebuild the node, restore a backup or rescue the tables with 'evenkeel dump'");
    }
    return file;
  }

  private static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private void keepUnlisted(Path manifest) throws IOException, RocksDBException {
    Set<Path> unlisted = new TreeSet<>(list(SORTED));
    if (unlisted.isEmpty()) {
      return;
    }
    try (Options options =
            new Options()
                .setMaxOpenFiles(OPEN_FILES)
                .setSkipStatsUpdateOnDbOpen(true)
                .setParanoidChecks(false);
        RocksDB database = RocksDB.openReadOnly(options, directory.toString())) {
      for (TableFile listed : TableFile.all(database)) {
        unlisted.remove(directory.resolve(listed.name()));
      }
    }
    for (Path file : unlisted) {
      DurableFiles.move(file, kept(file));
    }
    if (!unlisted.isEmpty()) {
      keepCopy(manifest);
    }
  }

  /// RocksDB replaces the manifest when it opens the store.
  private static void keepCopy(Path manifest) {
    try {
      Files.copy(manifest, kept(manifest));
    } catch (IOException _) {
      // The disk is full. The node must start anyway.
    }
  }

  /// Returns an unused name. RocksDB reuses the number of an unlisted file.
  private static Path kept(Path file) {
    Path kept = file.resolveSibling(file.getFileName() + UNLISTED);
    for (int number = 2; Files.exists(kept, LinkOption.NOFOLLOW_LINKS); number++) {
      kept = file.resolveSibling(file.getFileName() + "." + number + UNLISTED);
    }
    return kept;
  }

  /// Returns the files that were set aside, sorted by name.
  public List<Path> unlisted() throws IOException {
    return list("*" + UNLISTED).stream().sorted().toList();
  }

  /// Fills an empty directory with a store for rescuing data, whose sorted files are symbolic links
  /// to these. A flipped bit in the manifest or the root file is corrected there.
  public void linkInto(Path copy) throws IOException {
    linkInto(copy, 0);
  }

  /// Like the other `linkInto`, but for the store as it was before the manifest's last few records.
  public void linkInto(Path copy, int omittedRecords) throws IOException {
    @Nullable Path named = Manifest.find(directory);
    List<Path> manifests = named == null ? list(Manifest.PREFIX + "*[0-9]") : List.of(named);
    if (manifests.size() != 1) {
      throw new RocksFailure(directory, _ -> {}).ofMetadata("the manifest is missing");
    }
    byte[] content = read(manifests.getFirst());
    new Manifest(content).correctFlippedBits();
    Path name = manifests.getFirst().getFileName();
    Files.write(
        copy.resolve(name),
        omittedRecords == 0 ? content : new Manifest(content).withoutLast(omittedRecords));
    Files.writeString(copy.resolve(RocksItemStore.ROOT), name + "\n");
    for (Path file : list("*.sst*")) {
      if (!Files.isReadable(file)) {
        throw new AccessDeniedException(file.toString());
      }
      Files.createSymbolicLink(copy.resolve(file.getFileName()), file.toAbsolutePath());
    }
  }

  private List<Path> list(String pattern) throws IOException {
    List<Path> found = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, pattern)) {
        files.forEach(found::add);
      }
    }
    return found;
  }
}
