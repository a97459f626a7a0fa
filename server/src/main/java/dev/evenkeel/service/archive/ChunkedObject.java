package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writes a record sequence that is too large for one object as numbered objects in a directory.
/// Closing without finishing deletes them, so that failed attempts do not fill a nearly full object
/// store. Not thread-safe. Methods block.
public final class ChunkedObject implements Closeable {
  /// Target size of an object before compression. The records that exceed it are the last in the
  /// object.
  public static final int OBJECT_BYTES = 4 << 20;

  private final ObjectStore archive;
  private final String directory;

  /// Null between two objects.
  private @Nullable RecordWriter records;

  private int objects;
  private boolean isFinished;

  /// Starts a new sequence.
  ///
  /// @param directory the directory, without a trailing slash; it must have no other writer
  public ChunkedObject(ObjectStore archive, String directory) {
    this.archive = archive;
    this.directory = directory;
  }

  /// Appends records that must be stored in the same object.
  public void add(byte[]... together) throws IOException {
    RecordWriter open = records == null ? new RecordWriter(archive) : records;
    records = open;
    for (byte[] record : together) {
      open.add(record);
    }
    if (open.bytes() >= OBJECT_BYTES) {
      write();
    }
  }

  private void write() throws IOException {
    if (records != null) {
      records.write(name(directory, objects++));
      records = null;
    }
  }

  /// Writes any buffered records and returns the number of objects.
  public int finish() throws IOException {
    write();
    isFinished = true;
    return objects;
  }

  @Override
  public void close() throws IOException {
    if (records != null) {
      records.close();
    }
    if (!isFinished) {
      archive.deleteAll(directory + "/");
    }
  }

  /// Writes records of any size as the object with the given number. Unlike a sequence, it may have
  /// several writers.
  public static void write(ObjectStore archive, String directory, int object, List<byte[]> all)
      throws IOException {
    Records records = new Records();
    all.forEach(records::add);
    records.write(archive, name(directory, object));
  }

  /// Reads the records of one numbered object.
  ///
  /// @throws IOException if the object is missing or corrupt
  public static List<byte[]> read(ObjectStore archive, String directory, int object)
      throws IOException {
    return Records.read(archive, name(directory, object));
  }

  /// Like [#read], for an object whose records may be very many.
  ///
  /// @param onRecord receives the size of each record as it is decompressed
  public static PackedRecords readPacked(
      ObjectStore archive, String directory, int object, LongConsumer onRecord) throws IOException {
    String name = name(directory, object);
    PackedRecords records = new PackedRecords();
    Records.forEach(
        name,
        Records.fetch(archive, name),
        record -> {
          records.add(record);
          onRecord.accept(record.length);
        });
    return records;
  }

  /// Checks that all numbered objects exist, and that the selected ones are intact.
  ///
  /// @throws DamagedObjectException if one is missing or corrupt
  static void check(
      ObjectStore archive, String directory, int objects, Predicate<String> isSelected)
      throws IOException {
    @Nullable Set<String> listed = null;
    for (int object = 0; object < objects; object++) {
      String name = name(directory, object);
      if (isSelected.test(name)) {
        Records.forEach(name, Records.fetch(archive, name), _ -> {});
        continue;
      }
      if (listed == null) {
        listed = new HashSet<>(Listing.names(archive, directory + "/"));
      }
      if (!listed.contains(name)) {
        throw new DamagedObjectException("the archive is missing " + name);
      }
    }
  }

  static String name(String directory, int object) {
    return directory + "/" + String.format(Locale.ROOT, "%06d", object);
  }
}
