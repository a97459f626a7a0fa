package dev.evenkeel.engine.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The log in which RocksDB lists a store's files. RocksDB takes some damage for a torn tail and
/// then deletes every file that later records name. It loops forever on other damage. So the
/// manifest is verified before RocksDB reads it.
///
/// ```
/// file   = blocks of 32 KB, each with whole records and up to 6 bytes of padding
/// record = masked CRC-32C of type and payload (4) ‖ length (2) ‖ type (1) ‖ payload, little-endian
/// ```
final class Manifest {
  static final String PREFIX = "MANIFEST-";
  static final int HEADER_BYTES = 7;

  private static final int BLOCK_BYTES = 32 << 10;

  /// A whole record, and the first, middle and last parts of one that spans blocks.
  private static final int TYPES = 4;

  private static final int MASK_ROTATION = 15;
  private static final int MASK_DELTA = 0xa282ead8;

  private final byte[] bytes;
  private final ByteBuffer fields;

  Manifest(byte[] bytes) {
    this.bytes = bytes;
    this.fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /// Returns the manifest that a store's root file names, or null if either is missing.
  static @Nullable Path find(Path store) throws IOException {
    Path root = store.resolve(RocksItemStore.ROOT);
    String name = Files.exists(root) ? new String(Files.readAllBytes(root), UTF_8).strip() : "";
    return name.matches(PREFIX + "[0-9]+") && Files.exists(store.resolve(name))
        ? store.resolve(name)
        : null;
  }

  /// Returns the length of the part that has only intact records.
  int intactBytes() {
    int at = 0;
    while (at < bytes.length) {
      int left = BLOCK_BYTES - at % BLOCK_BYTES;
      if (left >= HEADER_BYTES && !isRecord(at)) {
        return at;
      }
      at += left < HEADER_BYTES ? left : HEADER_BYTES + length(at);
    }
    return bytes.length;
  }

  /// Returns the intact records, except for the last few.
  byte[] withoutLast(int records) {
    byte[] kept = Arrays.copyOf(bytes, intactBytes());
    return records == 0 || kept.length == 0
        ? kept
        : new Manifest(Arrays.copyOf(kept, kept.length - 1)).withoutLast(records - 1);
  }

  /// Whether something follows the intact records that an interrupted append cannot have left.
  boolean isDamaged() {
    int at = intactBytes();
    int rest = bytes.length - at - HEADER_BYTES;
    if (rest < 0) {
      return false;
    }
    boolean isUnwritten = length(at) == 0 && type(at) == 0;
    boolean isCutOff = hasValidHeader(at) && length(at) > rest && !hasChecksum(at, rest);
    return !(isUnwritten || isCutOff)
        || IntStream.range(at + 1, bytes.length).anyMatch(this::isRecord);
  }

  /// Corrects each record in which the checksum identifies one flipped bit, up to the first with
  /// worse damage.
  void correctFlippedBits() {
    while (isDamaged() && correctRecord(intactBytes())) {
      // Each round corrects one record.
    }
  }

  private boolean correctRecord(int at) {
    int end = Math.min(bytes.length, at + HEADER_BYTES + length(at));
    for (int index = at; index < end; index++) {
      byte stored = bytes[index];
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        bytes[index] = (byte) (stored ^ (1 << bit));
        if (isRecord(at)) {
          return true;
        }
      }
      bytes[index] = stored;
    }
    return false;
  }

  private boolean isRecord(int at) {
    return at + HEADER_BYTES <= bytes.length
        && hasValidHeader(at)
        && at + HEADER_BYTES + length(at) <= bytes.length
        && hasChecksum(at, length(at));
  }

  private boolean hasValidHeader(int at) {
    return type(at) >= 1
        && type(at) <= TYPES
        && at % BLOCK_BYTES + HEADER_BYTES + length(at) <= BLOCK_BYTES;
  }

  private boolean hasChecksum(int at, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, at + HEADER_BYTES - 1, length + 1);
    return Integer.rotateRight((int) crc.getValue(), MASK_ROTATION) + MASK_DELTA
        == fields.getInt(at);
  }

  private int length(int at) {
    return Short.toUnsignedInt(fields.getShort(at + Integer.BYTES));
  }

  private int type(int at) {
    return bytes[at + HEADER_BYTES - 1];
  }
}
