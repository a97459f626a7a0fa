package dev.evenkeel.service.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class FastGzipTest {
  private static final int PART = 2 << 20;
  private static final byte[] REPETITIVE = "{\"S\":\"a\"}".repeat(PART / 9).getBytes(US_ASCII);

  @Test
  void stopsSearchingForRepetitionsOnlyAfterARandomStart() throws IOException {
    byte[] random = new byte[PART];
    new Random(1).nextBytes(random);
    random = Base64.getEncoder().encode(random);

    assertThat(compressedBytes(random, REPETITIVE))
        .isGreaterThan(compressedBytes(REPETITIVE, random) + PART / 5);
  }

  private static int compressedBytes(byte[]... parts) throws IOException {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip = new FastGzip(compressed)) {
      for (byte[] part : parts) {
        plain.write(part);
        for (int at = 0; at < part.length; at += FastGzip.BUFFER_BYTES) {
          gzip.write(part, at, Math.min(FastGzip.BUFFER_BYTES, part.length - at));
        }
      }
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed.toByteArray()))) {
      assertThat(in.readAllBytes()).isEqualTo(plain.toByteArray());
    }
    return compressed.size();
  }
}
