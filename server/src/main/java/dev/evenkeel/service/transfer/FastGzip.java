package dev.evenkeel.service.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Gzip that favors CPU time over size.
///
/// Searching for repetitions is slowest where there are few, as in IDs and in compressed or
/// encrypted values. If the start of the data is of that kind, the rest is only Huffman-coded,
/// which takes a quarter of the time and an eighth more space.
final class FastGzip extends GZIPOutputStream {
  static final int BUFFER_BYTES = 64 << 10;
  private static final int SAMPLE_BYTES = 1 << 20;
  private static final double POOR_RATIO = 0.6;

  private boolean isSampled;

  FastGzip(OutputStream out) throws IOException {
    super(out, BUFFER_BYTES);
    def.setLevel(Deflater.BEST_SPEED);
  }

  @Override
  @SuppressWarnings("UnsynchronizedOverridesSynchronized") // only one thread writes a file
  public void write(byte[] bytes, int offset, int length) throws IOException {
    super.write(bytes, offset, length);
    if (!isSampled && def.getBytesRead() >= SAMPLE_BYTES) {
      isSampled = true;
      if (def.getBytesWritten() > POOR_RATIO * def.getBytesRead()) {
        def.setStrategy(Deflater.HUFFMAN_ONLY);
      }
    }
  }
}
