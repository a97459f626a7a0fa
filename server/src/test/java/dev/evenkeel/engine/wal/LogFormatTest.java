package dev.evenkeel.engine.wal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/// Tests that the checksums of the on-disk format detect damaged and misplaced data.
class LogFormatTest {
  private static final SegmentFormat.Identity SEGMENT =
      new SegmentFormat.Identity(0x1a2bL, 0x0123456789abcdefL, 64 << 20);

  @Test
  void recordIsValidOnlyAtItsSegmentAndOffset() throws IOException {
    RecordFormat format = new RecordFormat(SEGMENT);
    format.begin(77, 3);
    ByteBuffer bytes = record(format, true);
    RecordFormat otherSalt =
        new RecordFormat(new SegmentFormat.Identity(0x1a2bL, 0xfedcL << 16 | 0xcdef, 64 << 20));
    assertThat(format.verifies(bytes, 0, 8192)).isTrue();
    assertThat(format.verifies(bytes, 0, 12288)).isFalse();
    assertThat(otherSalt.mayBegin(bytes, 0, 4096)).isTrue();
    assertThat(otherSalt.verifies(bytes, 0, 8192)).isFalse();
  }

  @Test
  void detectsEveryBitFlipInRecord() throws IOException {
    RecordFormat format = new RecordFormat(SEGMENT);
    format.begin(77, 3);
    ByteBuffer bytes = record(format, true);
    for (int bit = 0; bit < (RecordFormat.HEADER_BYTES + 5) * 8; bit++) {
      flip(bytes, bit);
      boolean accepted = format.mayBegin(bytes, 0, 56) && format.verifies(bytes, 0, 8192);
      assertThat(accepted).as("flipped bit %d", bit).isFalse();
      flip(bytes, bit);
    }
    assertThat(format.verifies(bytes, 0, 8192)).isTrue();
  }

  private static ByteBuffer record(RecordFormat format, boolean last) throws IOException {
    LogGroup group = LogRun.begin(1).handle(0x0102030405060708L);
    ByteBuffer bytes = ByteBuffer.allocate(56);
    byte[] payload = "hello".getBytes(UTF_8);
    format.write(bytes, 8192, new PendingRecord(group, (byte) 7, 5, 99, payload), last);
    return bytes;
  }

  private static void flip(ByteBuffer bytes, int bit) {
    bytes.put(bit / 8, (byte) (bytes.get(bit / 8) ^ 1 << bit % 8));
  }
}
