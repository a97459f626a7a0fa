package dev.evenkeel.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;

/// Compresses, checksums and seals archive objects. The seal binds an object to its name, so that
/// an intact object stored under the wrong name is rejected. See the package documentation for the
/// formats.
final class ObjectCodec {

  /// Bytes compressed or decompressed per native call. The garbage collector may have to wait for
  /// such a call.
  static final int BUFFER_BYTES = 128 << 10;

  private static final int LEVEL = 1;

  /// A skippable frame with a four-byte payload (RFC 8878, 3.1.2).
  private static final byte[] SEAL_FRAME = {0x50, 0x2a, 0x4d, 0x18, 4, 0, 0, 0, 0, 0, 0, 0};

  /// Backups written by the first version have no seal.
  private static final int UNSEALED = 0;

  /// The offsets of the seal, in fields that standard decoders ignore.
  private static final int SEAL_AT = 8;

  private static final int GZIP_SEAL_AT = 4;

  private ObjectCodec() {}

  /// Returns a compressing stream. The caller must close it and then seal the object.
  static OutputStream compress(OutputStream object) throws IOException {
    object.write(SEAL_FRAME);
    return new ZstdOutputStreamNoFinalizer(object, LEVEL).setChecksum(true);
  }

  static byte[] sealed(String name, byte[] object) {
    return ByteBuffer.wrap(object).putInt(SEAL_AT, seal(name)).array();
  }

  /// Opens an object's content, which the first releases compressed with gzip. The checksum is
  /// verified at the end of the stream.
  ///
  /// @throws IOException if the object was written under a different name
  static InputStream open(String name, byte[] object) throws IOException {
    if (object.length <= SEAL_FRAME.length) {
      throw new EOFException("truncated header");
    }
    boolean isGzip = object[0] != SEAL_FRAME[0];
    int seal = ByteBuffer.wrap(object).getInt(isGzip ? GZIP_SEAL_AT : SEAL_AT);
    if (seal != seal(name) && !(isGzip && seal == UNSEALED)) {
      throw new IOException("written under a different name");
    }
    int start = SEAL_FRAME.length;
    return new BufferedInputStream(
        isGzip
            ? new GZIPInputStream(new ByteArrayInputStream(object), BUFFER_BYTES)
            : new ZstdInputStreamNoFinalizer(
                new ByteArrayInputStream(object, start, object.length - start)),
        BUFFER_BYTES);
  }

  private static int seal(String name) {
    CRC32C crc = new CRC32C();
    crc.update(name.getBytes(UTF_8));
    return (int) crc.getValue();
  }
}
