package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Verifies the files of an open RocksDB database: its sorted files, its manifest and the file that
/// names the manifest. The other files are not needed to open it.
///
/// @param references the reference count of the database
record RocksFiles(RocksDB database, ReferenceCount references, RocksFailure failure)
    implements StoreFiles {
  /// No stored key starts with the byte 0xff.
  static final KeyRange ALL_KEYS = new KeyRange(new byte[0], new byte[] {(byte) 0xff});

  @Override
  public SortedMap<String, Long> list() throws IOException {
    begin();
    try {
      SortedMap<String, Long> files = new TreeMap<>();
      TableFile.all(database).forEach(file -> files.put(file.name(), file.bytes()));
      RocksDB.LiveFiles live = database.getLiveFiles(false);
      for (String path : live.files) {
        if (path.contains(Manifest.PREFIX)) {
          files.put(path.substring(path.indexOf(Manifest.PREFIX)), live.manifestFileSize);
        }
      }
      return files;
    } catch (RocksDBException e) {
      throw failure.of("list files", e);
    } finally {
      references.release();
    }
  }

  @Override
  public void verify(String name, UncachedReader reader) throws IOException {
    try {
      if (name.startsWith(Manifest.PREFIX)) {
        verifyManifest(name, reader);
      } else {
        for (TableFile file : tables()) {
          if (file.name().equals(name)) {
            file.verify();
          }
        }
      }
    } catch (RocksDBException e) {
      if (list().containsKey(name)) {
        throw failure.of("verification of " + name, e);
      }
    } catch (IOException e) {
      if (list().containsKey(name)) {
        throw e;
      }
    }
  }

  private void verifyManifest(String name, UncachedReader reader) throws IOException {
    @Nullable Long bytes = list().get(name);
    if (bytes == null) {
      return;
    }
    int damagedAt = new Manifest(reader.read(name, Math.toIntExact(bytes))).intactBytes();
    if (damagedAt < bytes) {
      throw failure.ofMetadata(name + " is damaged at offset " + damagedAt);
    }
    // A new manifest is created before it is named, and becomes the live one after that.
    byte[] expected = (name + "\n").getBytes(StandardCharsets.US_ASCII);
    byte[] root = reader.read(RocksItemStore.ROOT, expected.length);
    String named = new String(root, StandardCharsets.US_ASCII).strip();
    if (!Arrays.equals(root, expected) && !isNewManifest(named, name, reader)) {
      throw failure.ofMetadata(RocksItemStore.ROOT + " does not name " + name);
    }
  }

  private static boolean isNewManifest(String named, String live, UncachedReader reader) {
    try {
      return named.matches(Manifest.PREFIX + "[0-9]+")
          && named.compareTo(live) > 0
          && reader.read(named, 1).length > 0;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public List<KeyRange> unreadable(CorruptStoreException damage) throws IOException {
    return damage.isMetadata()
        ? List.of(ALL_KEYS)
        : gaps(damaged(tables(), String.valueOf(damage.getMessage())));
  }

  static List<KeyRange> gaps(List<TableFile> damaged) {
    return damaged.stream().map(TableFile::gap).filter(gap -> !gap.isEmpty()).toList();
  }

  /// Returns the damaged files. If the error message names one, only the files that overlap it are
  /// read, and otherwise all.
  static List<TableFile> damaged(List<TableFile> files, String message) throws IOException {
    List<TableFile> named =
        damaged(files.stream().filter(each -> message.contains(each.name())).toList());
    return damaged(
        files.stream()
            .filter(file ->
                named.isEmpty()
                    || named.stream()
                        .anyMatch(
                            each -> each.keys().overlaps(file.keys().from(), file.keys().to())))
            .toList());
  }

  private static List<TableFile> damaged(List<TableFile> files) throws IOException {
    List<TableFile> damaged = new ArrayList<>();
    for (TableFile file : files) {
      try {
        file.verify();
      } catch (RocksDBException e) {
        if (!RocksFailure.isCorruption(e)) {
          throw new IOException("cannot read " + file.path() + ": " + e.getMessage(), e);
        }
        damaged.add(file);
      }
    }
    return damaged;
  }

  List<TableFile> tables() throws IOException {
    begin();
    try {
      return TableFile.all(database);
    } finally {
      references.release();
    }
  }

  private void begin() throws IOException {
    if (!references.acquire()) {
      throw new IOException("the ordered store " + failure.directory() + " is closed");
    }
  }
}
