package dev.evenkeel.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Each input serves as a manifest, and as the payload of a record in which one bit is flipped.
@Tag("fuzz")
class ManifestFuzzer {
  private static final int PAYLOAD_BYTES_MAX = 200;
  private static final byte[] LAST = record(new byte[] {1, 2, 3});

  static Stream<byte[]> seeds() {
    return Stream.of(LAST, followedByLast(LAST), Arrays.copyOf(LAST, 30));
  }

  @MethodSource("seeds")
  @FuzzTest
  void damageIsFoundAndOneBitIsCorrected(byte[] data) {
    Manifest any = new Manifest(data.clone());
    int intact = any.intactBytes();
    any.correctFlippedBits();
    assertThat(any.intactBytes()).isBetween(intact, data.length);
    assertThat(new Manifest(any.withoutLast(1)).isDamaged()).isFalse();

    byte[] first = record(Arrays.copyOf(data, Math.min(data.length, PAYLOAD_BYTES_MAX)));
    byte[] stored = followedByLast(first);
    int bit = new Random(Arrays.hashCode(data)).nextInt(first.length * Byte.SIZE);
    stored[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
    Manifest flipped = new Manifest(stored);
    assertThat(flipped.isDamaged()).isTrue();
    flipped.correctFlippedBits();
    assertThat(stored).isEqualTo(followedByLast(first));
  }

  private static byte[] followedByLast(byte[] first) {
    return ByteBuffer.allocate(first.length + LAST.length).put(first).put(LAST).array();
  }

  /// Encodes a whole record as RocksDB does.
  private static byte[] record(byte[] payload) {
    CRC32C crc = new CRC32C();
    crc.update(1);
    crc.update(payload);
    return ByteBuffer.allocate(Manifest.HEADER_BYTES + payload.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8)
        .putShort((short) payload.length)
        .put((byte) 1)
        .put(payload)
        .array();
  }
}
