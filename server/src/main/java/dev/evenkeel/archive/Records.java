package dev.evenkeel.archive;

import dev.evenkeel.environment.ObjectStore;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Byte strings in objects of the archive, compressed and under a checksum; see the package for
/// their form. One thread at a time.
final class Records {
  private final List<byte[]> records = new ArrayList<>();
  private long bytes;

  /// @param record must not change afterwards
  void add(byte[] record) {
    records.add(record);
    bytes += record.length;
  }

  /// What was added, before compression.
  long bytes() {
    return bytes;
  }

  void write(Outlet archive, String name) throws IOException {
    Packing packing = archive.packing();
    ByteArrayOutputStream object = new ByteArrayOutputStream();
    try (DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(packing.pack(object), Packing.BUFFER_BYTES))) {
      for (byte[] record : records) {
        out.writeInt(record.length);
        out.write(record);
      }
    }
    archive.objects().put(name, packing.sealed(name, object.toByteArray()));
  }

  /// @throws IOException when the object is missing or damaged
  static List<byte[]> read(ObjectStore archive, String name) throws IOException {
    byte[] content = archive.get(name);
    if (content == null) {
      throw new IOException("the archive lacks " + name);
    }
    return parse(name, content);
  }

  /// @throws IOException when the object is damaged
  static List<byte[]> parse(String name, byte[] content) throws IOException {
    List<byte[]> records = new ArrayList<>();
    try (DataInputStream in = new DataInputStream(Packing.open(name, content))) {
      for (int first = in.read(); first >= 0; first = in.read()) {
        int length = first << 24 | in.readUnsignedByte() << 16 | in.readUnsignedShort();
        byte[] record = in.readNBytes(Math.max(0, length));
        if (record.length != length) {
          throw new EOFException("it ends within a record");
        }
        records.add(record);
      }
    } catch (IOException e) {
      throw new IOException("the archive's " + name + " is damaged: " + e.getMessage(), e);
    }
    return records;
  }
}
