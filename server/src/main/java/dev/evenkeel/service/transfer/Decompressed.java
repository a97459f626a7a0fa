package dev.evenkeel.service.transfer;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.text.BulkInputStream;
import dev.evenkeel.data.text.GzipMembers;
import dev.evenkeel.platform.environment.Bucket;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The uncompressed content of an object. It distinguishes damaged content, which is a
/// [ItemFormats.MalformedException], from a failure of the bucket, which is worth a retry.
final class Decompressed extends BulkInputStream {
  /// Gzip cannot exceed half of this ratio, and real data in Zstandard stays far below it.
  private static final long RATIO_MAX = 2_000;

  private static final long BYTES_ALWAYS_ALLOWED = 64 << 20;
  private static final byte[] GZIP = {0x1f, (byte) 0x8b};
  private static final byte[] ZSTD = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};

  private final Share share;
  private final Source source;
  private final LongConsumer onRead;
  private final Transfer.Compression compression;
  private @Nullable InputStream content;
  private long bytes;

  /// An empty object with another name may be a marker, such as `_SUCCESS`.
  private final boolean hasCompressedName;

  private ItemFormats.@Nullable MalformedException damage;

  /// Remembers a failure, because a decompressor may wrap or ignore it.
  private static final class Source extends BulkInputStream {
    private final InputStream in;
    private long bytes;
    private @Nullable IOException failure;

    Source(InputStream in) {
      this.in = in;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      try {
        int count = in.read(into, offset, length);
        bytes += Math.max(0, count);
        return count;
      } catch (IOException e) {
        failure = e;
        throw e;
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  /// A parser closes its input, possibly before it has reached the checksum.
  private static final class KeptOpen extends FilterInputStream {
    KeptOpen(InputStream in) {
      super(in);
    }

    @Override
    public void close() {}
  }

  /// @param onRead receives the number of bytes after each read from the bucket
  Decompressed(
      Share share, Bucket.Entry object, Transfer.Compression compression, LongConsumer onRead)
      throws IOException {
    this.onRead = onRead;
    this.share = share;
    this.source = new Source(share.bucket().open(object));
    this.compression = compression;
    this.hasCompressedName = object.key().endsWith(".gz") || object.key().endsWith(".zst");
  }

  long bytes() {
    return bytes;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (damage != null) {
      throw damage;
    }
    try {
      return decompress(into, offset, length);
    } catch (ItemFormats.MalformedException e) {
      damage = e;
      throw e;
    }
  }

  void parse(Transfer.Import spec, Table table, ItemFormats.Sink sink) throws IOException {
    share.formats().read(spec, table, new KeptOpen(this), sink);
  }

  /// Reads on to the checksum, and returns why the content cannot be trusted, if it cannot.
  Optional<String> verify() throws IOException {
    try {
      if (compression != Transfer.Compression.NONE) {
        transferTo(OutputStream.nullOutputStream());
      }
      return Optional.empty();
    } catch (ItemFormats.MalformedException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private int decompress(byte[] into, int offset, int length) throws IOException {
    long before = source.bytes;
    int count;
    try {
      if (content == null) {
        content = open();
      }
      count = content.read(into, offset, length);
    } catch (ItemFormats.MalformedException e) {
      throw e;
    } catch (IOException e) {
      throw Objects.requireNonNullElseGet(
          source.failure,
          () ->
              new ItemFormats.MalformedException(
                  "the " + compression + " data is damaged or incomplete: " + e.getMessage()));
    }
    if (source.failure != null) {
      throw source.failure;
    }
    bytes += Math.max(0, count);
    if (bytes > BYTES_ALWAYS_ALLOWED + RATIO_MAX * source.bytes) {
      throw new ItemFormats.MalformedException(
          "the object expands to more than " + RATIO_MAX + " times its size");
    }
    onRead.accept(source.bytes - before);
    share.charge(Math.max(0, count));
    return count;
  }

  private InputStream open() throws IOException {
    PushbackInputStream in = new PushbackInputStream(source, ZSTD.length);
    byte[] start = in.readNBytes(ZSTD.length);
    in.unread(start);
    if (start.length == 0 && hasCompressedName && compression != Transfer.Compression.NONE) {
      throw new IOException("the object is empty");
    }
    Transfer.Compression found =
        Arrays.equals(start, ZSTD)
            ? Transfer.Compression.ZSTD
            : Arrays.equals(Arrays.copyOf(start, GZIP.length), GZIP)
                ? Transfer.Compression.GZIP
                : Transfer.Compression.NONE;
    // Parallel Zstandard compressors start with a skippable frame, which has another magic number.
    boolean isSkippable =
        compression == Transfer.Compression.ZSTD
            && start.length == ZSTD.length
            && start[1] == 0x2a
            && start[2] == 0x4d
            && start[3] == 0x18;
    if (start.length > 0 && found != compression && !isSkippable) {
      throw new ItemFormats.MalformedException(
          "InputCompressionType is "
              + compression
              + ", but the object is "
              + (found == Transfer.Compression.NONE
                  ? "not compressed"
                  : "compressed with " + found));
    }
    return switch (start.length == 0 ? found : compression) {
      case NONE -> in;
      case GZIP -> GzipMembers.ofFile(in);
      case ZSTD -> new ZstdInputStreamNoFinalizer(in);
    };
  }

  @Override
  public void close() throws IOException {
    Objects.requireNonNullElse(content, source).close();
  }
}
