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
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// Compresses, checksums and seals archive objects. The seal binds an object to its name, so that
/// an intact object stored under the wrong name is rejected. See the package documentation for the
/// formats.
public enum ObjectCodec {
  /// Used for items and log batches.
  ZSTANDARD(8) {
    @Override
    OutputStream compress(OutputStream object) throws IOException {
      object.write(SEAL_FRAME);
      return new ZstdOutputStreamNoFinalizer(object, LEVEL).setChecksum(true);
    }

    @Override
    InputStream decompress(InputStream object) throws IOException {
      object.skipNBytes(SEAL_FRAME.length);
      if (object.available() == 0) {
        throw new EOFException("truncated after the seal");
      }
      return new ZstdInputStreamNoFinalizer(object);
    }
  },

  /// Used for objects that nodes running earlier versions may need to read.
  GZIP(4) {
    @Override
    OutputStream compress(OutputStream object) throws IOException {
      return new QuickGzip(object);
    }

    @Override
    InputStream decompress(InputStream object) throws IOException {
      return new GZIPInputStream(object, BUFFER_BYTES);
    }
  };

  /// Bytes compressed or decompressed per native call. The garbage collector may have to wait for
  /// such a call.
  static final int BUFFER_BYTES = 128 << 10;

  private static final int LEVEL = 1;

  /// A skippable frame with a four-byte payload (RFC 8878, 3.1.2).
  private static final byte[] SEAL_FRAME = {0x50, 0x2a, 0x4d, 0x18, 4, 0, 0, 0, 0, 0, 0, 0};

  /// Backups written by the first version have no seal.
  private static final int UNSEALED = 0;

  /// Offset of the seal, in a field that standard decoders ignore.
  private final int sealOffset;

  ObjectCodec(int sealOffset) {
    this.sealOffset = sealOffset;
  }

  /// Returns a compressing stream. The caller must close it and then seal the object.
  abstract OutputStream compress(OutputStream object) throws IOException;

  abstract InputStream decompress(InputStream object) throws IOException;

  byte[] sealed(String name, byte[] object) {
    return ByteBuffer.wrap(object).putInt(sealOffset, seal(name)).array();
  }

  /// Opens an object's content, detecting the codec. The checksum is verified at the end of the
  /// stream.
  ///
  /// @throws IOException if the object was written under a different name
  static InputStream open(String name, byte[] object) throws IOException {
    if (object.length < SEAL_FRAME.length) {
      throw new EOFException("truncated header");
    }
    ObjectCodec codec = object[0] == SEAL_FRAME[0] ? ZSTANDARD : GZIP;
    int seal = ByteBuffer.wrap(object).getInt(codec.sealOffset);
    if (seal != seal(name) && !(codec == GZIP && seal == UNSEALED)) {
      throw new IOException("written under a different name");
    }
    return new BufferedInputStream(
        codec.decompress(new ByteArrayInputStream(object)), BUFFER_BYTES);
  }

  private static int seal(String name) {
    CRC32C crc = new CRC32C();
    crc.update(name.getBytes(UTF_8));
    return (int) crc.getValue();
  }

  /// Uses the fastest gzip level, which halves the CPU time for about 10% more bytes.
  private static final class QuickGzip extends GZIPOutputStream {
    QuickGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
