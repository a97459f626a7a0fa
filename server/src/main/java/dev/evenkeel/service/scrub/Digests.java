package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.ScrubMessage.Digest;
import dev.evenkeel.cluster.message.ScrubMessage.Leaf;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.engine.storage.KeyRange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares digests of the same key range; see [DigestBuilder].
final class Digests {
  private Digests() {}

  static boolean areEqual(Digest one, Digest other) {
    return one.leaves().getLast().equals(other.leaves().getLast());
  }

  /// Returns the first part of the range in which two unequal digests differ.
  static KeyRange firstDifference(Digest one, Digest other, KeyRange range) {
    Map<Bytes, Leaf> others = new HashMap<>();
    other.leaves().forEach(leaf -> others.put(leaf.last(), leaf));
    byte[] from = range.from();
    for (Leaf leaf : one.leaves().subList(0, one.leaves().size() - 1)) {
      @Nullable Leaf counterpart = others.get(leaf.last());
      byte[] next = StoredKeys.successor(leaf.last().array());
      if (leaf.equals(counterpart)) {
        from = next;
      } else if (counterpart != null) {
        return new KeyRange(from, next);
      }
    }
    return new KeyRange(from, range.to());
  }

  /// Returns the keys that differ, or null unless both digests show single keys.
  static @Nullable List<Bytes> differentKeys(Digest one, Digest other) {
    if (!showsKeys(one) || !showsKeys(other)) {
      return null;
    }
    Map<Bytes, Long> ones = hashes(one);
    Map<Bytes, Long> others = hashes(other);
    return Stream.concat(ones.keySet().stream(), others.keySet().stream())
        .distinct()
        .filter(key -> !Objects.equals(ones.get(key), others.get(key)))
        .sorted()
        .toList();
  }

  private static boolean showsKeys(Digest digest) {
    return digest.leaves().getLast().count() == digest.leaves().size() - 1;
  }

  private static Map<Bytes, Long> hashes(Digest digest) {
    Map<Bytes, Long> hashes = new TreeMap<>();
    long before = 0;
    for (Leaf leaf : digest.leaves().subList(0, digest.leaves().size() - 1)) {
      hashes.put(leaf.last(), leaf.low() - before);
      before = leaf.low();
    }
    return hashes;
  }

  static boolean isAll(KeyRange range) {
    return Arrays.equals(range.from(), DigestBuilder.ALL.from())
        && Arrays.equals(range.to(), DigestBuilder.ALL.to());
  }
}
