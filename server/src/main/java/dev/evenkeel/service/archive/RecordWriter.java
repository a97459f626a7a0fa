package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;

/// Compresses the records of one archive object as they arrive. It holds native memory until it is
/// closed. Not thread-safe.
final class RecordWriter implements Closeable {
  private final ObjectStore archive;
  private final ByteArrayOutputStream object = new ByteArrayOutputStream();
  private final DataOutputStream out;
  private long bytes;

  RecordWriter(ObjectStore archive) throws IOException {
    this.archive = archive;
    this.out =
        new DataOutputStream(
            new BufferedOutputStream(ObjectCodec.compress(object), ObjectCodec.BUFFER_BYTES));
  }

  void add(byte[] record) throws IOException {
    out.writeInt(record.length);
    out.write(record);
    bytes += record.length;
  }

  /// Returns the uncompressed size of the records added so far.
  long bytes() {
    return bytes;
  }

  /// Closes the writer and stores the object.
  void write(String name) throws IOException {
    close();
    archive.put(name, ObjectCodec.sealed(name, object.toByteArray()));
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
