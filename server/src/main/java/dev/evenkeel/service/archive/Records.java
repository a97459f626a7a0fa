package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Reads and writes a sequence of byte strings as one compressed, checksummed archive object. See
/// the package documentation for the format. Not thread-safe.
public final class Records {
  private final List<byte[]> records = new ArrayList<>();
  private long bytes;

  /// Appends a record, which the caller must not modify afterwards.
  public void add(byte[] record) {
    records.add(record);
    bytes += record.length;
  }

  /// Returns the uncompressed size of the records added so far.
  long bytes() {
    return bytes;
  }

  public void write(ObjectSink archive, String name) throws IOException {
    ObjectCodec codec = archive.codec();
    ByteArrayOutputStream object = new ByteArrayOutputStream();
    try (DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(codec.compress(object), ObjectCodec.BUFFER_BYTES))) {
      for (byte[] record : records) {
        out.writeInt(record.length);
        out.write(record);
      }
    }
    archive.objects().put(name, codec.sealed(name, object.toByteArray()));
  }

  /// Reads the records of an object.
  ///
  /// @throws DamagedObjectException if the object is missing or corrupt
  static List<byte[]> read(ObjectStore archive, String name) throws IOException {
    byte[] content = archive.get(name);
    if (content == null) {
      throw new DamagedObjectException("the archive is missing " + name);
    }
    return parse(name, content);
  }

  /// Parses the records in an object's content.
  ///
  /// @throws DamagedObjectException if the object is corrupt
  static List<byte[]> parse(String name, byte[] content) throws IOException {
    List<byte[]> records = new ArrayList<>();
    try (DataInputStream in = new DataInputStream(ObjectCodec.open(name, content))) {
      for (int first = in.read(); first >= 0; first = in.read()) {
        int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
        byte[] record = in.readNBytes(Math.max(0, length));
        if (record.length != length) {
          throw new EOFException("truncated record");
        }
        records.add(record);
      }
    } catch (IOException e) {
      throw new DamagedObjectException(
          "archive object " + name + " is damaged: " + e.getMessage(), e);
    }
    return records;
  }
}
