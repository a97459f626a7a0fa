package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads a store around its damaged blocks. Blocks.
///
/// @param onPair receives each readable key and value, in order
/// @param onGap receives each range that cannot be read, in its place in that order
public record ReadableScan(ItemStore store, PairHandler onPair, GapHandler onGap) {
  public interface PairHandler {
    void accept(byte[] key, byte[] value) throws IOException;
  }

  public interface GapHandler {
    void accept(KeyRange unreadable) throws IOException;
  }

  /// @throws IOException only if a handler fails, or the store is closed
  public void run(byte[] from, byte[] to) throws IOException {
    @Nullable KeyRange gap = readUntilGap(from, to);
    while (gap != null) {
      onGap.accept(gap);
      gap = Arrays.equals(gap.to(), to) ? null : readUntilGap(gap.to(), to);
    }
  }

  private @Nullable KeyRange readUntilGap(byte[] from, byte[] to) throws IOException {
    byte[] next = from;
    try (Cursor cursor = store.scanOnce(from, to)) {
      while (true) {
        try {
          if (!cursor.next()) {
            return null;
          }
        } catch (IOException e) {
          return new KeyRange(next, endOfDamage(e, next, to));
        }
        onPair.accept(cursor.key(), cursor.value());
        next = KeyRange.successor(cursor.key());
      }
    }
  }

  /// Returns the key at which to retry, or the limit if there is none before it.
  private byte[] endOfDamage(IOException cause, byte[] start, byte[] limit) {
    try {
      List<KeyRange> gaps =
          cause instanceof CorruptStoreException damage
              ? Objects.requireNonNull(store.files()).unreadable(damage)
              : List.of();
      return gaps.stream()
          .map(KeyRange::to)
          .filter(end ->
              Arrays.compareUnsigned(start, end) < 0 && Arrays.compareUnsigned(end, limit) < 0)
          .min(Arrays::compareUnsigned)
          .orElse(limit);
    } catch (IOException _) {
      return limit;
    }
  }
}
