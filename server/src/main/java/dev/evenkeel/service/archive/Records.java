package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Reads and writes a sequence of byte strings as one compressed, checksummed archive object. See
/// the package documentation for the format. Not thread-safe.
public final class Records {
  private final List<byte[]> records = new ArrayList<>();

  /// Appends a record, which the caller must not modify afterwards.
  public void add(byte[] record) {
    records.add(record);
  }

  public void write(ObjectStore archive, String name) throws IOException {
    try (RecordWriter writer = new RecordWriter(archive)) {
      for (byte[] record : records) {
        writer.add(record);
      }
      writer.write(name);
    }
  }

  /// Reads the records of an object.
  ///
  /// @throws DamagedObjectException if the object is missing or corrupt
  static List<byte[]> read(ObjectStore archive, String name) throws IOException {
    return parse(name, fetch(archive, name));
  }

  /// Returns an object's content, still compressed.
  ///
  /// @throws DamagedObjectException if the object is missing
  static byte[] fetch(ObjectStore archive, String name) throws IOException {
    byte[] content = archive.get(name);
    if (content == null) {
      throw new DamagedObjectException("the archive is missing " + name);
    }
    return content;
  }

  /// Parses the records in an object's content.
  ///
  /// @throws DamagedObjectException if the object is corrupt
  static List<byte[]> parse(String name, byte[] content) throws IOException {
    return parse(name, content, _ -> {});
  }

  /// @param onRecord receives the size of each record
  static List<byte[]> parse(String name, byte[] content, LongConsumer onRecord) throws IOException {
    List<byte[]> records = new ArrayList<>();
    forEach(
        name,
        content,
        record -> {
          records.add(record);
          onRecord.accept(record.length);
        });
    return records;
  }

  /// Passes on each record. The checksum comes last, so no record is valid before this returns.
  ///
  /// @throws DamagedObjectException if the object is corrupt
  static void forEach(String name, byte[] content, Consumer<byte[]> receiver) throws IOException {
    try (DataInputStream in = new DataInputStream(ObjectCodec.open(name, content))) {
      for (int first = in.read(); first >= 0; first = in.read()) {
        int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
        byte[] record = in.readNBytes(Math.max(0, length));
        if (record.length != length) {
          throw new EOFException("truncated record");
        }
        receiver.accept(record);
      }
    } catch (IOException e) {
      throw new DamagedObjectException(
          "archive object " + name + " is damaged: " + e.getMessage(), e);
    }
  }
}
