package dev.evenkeel.archive;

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

/// How an object of the archive is compressed, checked, and sealed: bound to its name, so that a
/// sound one in the place of another does not pass. See the package for the forms.
enum Packing {
  /// For items and log.
  ZSTANDARD(8) {
    @Override
    OutputStream pack(OutputStream object) throws IOException {
      object.write(SEAL_FRAME);
      return new ZstdOutputStreamNoFinalizer(object, LEVEL).setChecksum(true);
    }

    @Override
    InputStream unpack(InputStream object) throws IOException {
      object.skipNBytes(SEAL_FRAME.length);
      if (object.available() == 0) {
        throw new EOFException("it ends behind its seal");
      }
      return new ZstdInputStreamNoFinalizer(object);
    }
  },

  /// For what nodes of earlier versions may have to read.
  GZIP(4) {
    @Override
    OutputStream pack(OutputStream object) throws IOException {
      return new QuickGzip(object);
    }

    @Override
    InputStream unpack(InputStream object) throws IOException {
      return new GZIPInputStream(object, BUFFER_BYTES);
    }
  };

  /// What is packed or unpacked in one call of native code, which the collector may have to wait
  /// for.
  static final int BUFFER_BYTES = 128 << 10;

  private static final int LEVEL = 1;

  /// A skippable frame of four bytes (RFC 8878, 3.1.2).
  private static final byte[] SEAL_FRAME = {0x50, 0x2a, 0x4d, 0x18, 4, 0, 0, 0, 0, 0, 0, 0};

  /// The first version's backups have no seal.
  private static final int UNSEALED = 0;

  /// A place that the format's own readers pass over.
  private final int sealAt;

  Packing(int sealAt) {
    this.sealAt = sealAt;
  }

  /// What it gives has to be closed, and the object to be sealed then.
  abstract OutputStream pack(OutputStream object) throws IOException;

  abstract InputStream unpack(InputStream object) throws IOException;

  byte[] sealed(String name, byte[] object) {
    return ByteBuffer.wrap(object).putInt(sealAt, seal(name)).array();
  }

  /// What an object holds, however it is packed. Its checksum is tested where its end is found.
  ///
  /// @throws IOException when it is not the object of that name
  static InputStream open(String name, byte[] object) throws IOException {
    if (object.length < SEAL_FRAME.length) {
      throw new EOFException("it ends within its head");
    }
    Packing packing = object[0] == SEAL_FRAME[0] ? ZSTANDARD : GZIP;
    int seal = ByteBuffer.wrap(object).getInt(packing.sealAt);
    if (seal != seal(name) && !(packing == GZIP && seal == UNSEALED)) {
      throw new IOException("it was written under another name");
    }
    return new BufferedInputStream(packing.unpack(new ByteArrayInputStream(object)), BUFFER_BYTES);
  }

  private static int seal(String name) {
    CRC32C crc = new CRC32C();
    crc.update(name.getBytes(UTF_8));
    return (int) crc.getValue();
  }

  /// Half the processor time for a tenth more bytes.
  private static final class QuickGzip extends GZIPOutputStream {
    QuickGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
