package dev.evenkeel.cluster.memds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.MerkleRange;
import dev.evenkeel.simulation.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the tree with a sorted map under random changes. Reproduce a failure with `-Dseed=…`.
@Tag("seeded")
class PerkleTreeTest {
  private static final int STEPS = 4_000;
  private static final int KEY_BYTES_MAX = 5;
  private static final byte[] EVERYTHING = {};

  private final long seed = TestSeed.VALUE;
  private final Random random = new Random(seed);
  private final NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
  private PerkleTree tree = new PerkleTree(PerkleTreeTest::hash);

  private static long hash(byte[] entry) {
    return new Random(Arrays.hashCode(entry)).nextLong();
  }

  /// Uses few distinct byte values, so that keys share prefixes and some are prefixes of others.
  private byte[] key() {
    byte[] key = new byte[random.nextInt(KEY_BYTES_MAX + 1)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) (random.nextInt(4) * 70);
    }
    return key;
  }

  private static byte @Nullable [] key(byte @Nullable [] entry) {
    return entry == null ? null : PerkleTree.key(entry);
  }

  private void change() {
    byte[] key = key();
    if (random.nextInt(5) < 3) {
      byte[] value = new byte[random.nextInt(3)];
      random.nextBytes(value);
      model.put(key, value);
      tree = tree.with(key, value);
    } else {
      model.remove(key);
      tree = tree.without(key);
    }
  }

  private static long hashOf(Map<byte[], byte[]> entries) {
    long sum = 0;
    for (Map.Entry<byte[], byte[]> each : entries.entrySet()) {
      sum += new PerkleTree(PerkleTreeTest::hash).with(each.getKey(), each.getValue()).hash();
    }
    return sum;
  }

  private NavigableMap<byte[], byte[]> beginningWith(byte[] prefix) {
    NavigableMap<byte[], byte[]> part = new TreeMap<>(model);
    part.keySet()
        .removeIf(key ->
            key.length < prefix.length
                || !Arrays.equals(prefix, 0, prefix.length, key, 0, prefix.length));
    return part;
  }

  @Test
  void lookupsMatchSortedMap() {
    for (int step = 0; step < STEPS; step++) {
      change();
      byte[] key = key();
      assertThat(key(tree.find(key)))
          .as("seed %d", seed)
          .isEqualTo(model.containsKey(key) ? key : null);
      assertThat(key(tree.floor(key))).as("seed %d", seed).isEqualTo(model.floorKey(key));
      assertThat(key(tree.lower(key))).as("seed %d", seed).isEqualTo(model.lowerKey(key));
      assertThat(key(tree.ceiling(key))).as("seed %d", seed).isEqualTo(model.ceilingKey(key));
      assertThat(key(tree.higher(key))).as("seed %d", seed).isEqualTo(model.higherKey(key));
      assertThat(tree.size()).isEqualTo(model.size());
    }
  }

  @Test
  void iteratesPrefixInOrder() {
    for (int step = 0; step < STEPS; step++) {
      change();
      byte[] prefix = key();
      List<byte[]> keys = new ArrayList<>();
      tree.forEach(prefix, entry -> keys.add(PerkleTree.key(entry)));
      NavigableMap<byte[], byte[]> expected = beginningWith(prefix);
      assertThat(keys)
          .as("seed %d", seed)
          .isSortedAccordingTo(Comparator.comparing(k -> k, Arrays::compareUnsigned));
      assertThat(keys).as("seed %d", seed).containsExactlyElementsOf(expected.keySet());
      MerkleRange part = tree.part(prefix);
      assertThat(part.size()).isEqualTo(expected.size());
      assertThat(part.hash()).as("seed %d", seed).isEqualTo(hashOf(expected));
    }
  }

  @Test
  void iteratesRangeInOrder() {
    for (int step = 0; step < STEPS; step++) {
      change();
      byte[] from = key();
      byte[] to = key();
      List<byte[]> keys = new ArrayList<>();

      tree.forEach(from, to, entry -> keys.add(PerkleTree.key(entry)));

      byte[] end = Arrays.compareUnsigned(from, to) < 0 ? to : from;
      assertThat(keys.toArray())
          .as("seed %d", seed)
          .isEqualTo(model.subMap(from, end).keySet().toArray());
    }
  }

  /// The hash must not depend on the sequence of changes that produced the tree.
  @Test
  void hashDependsOnlyOnEntries() {
    for (int step = 0; step < STEPS; step++) {
      change();
    }
    PerkleTree other = new PerkleTree(PerkleTreeTest::hash);
    for (Map.Entry<byte[], byte[]> each : model.descendingMap().entrySet()) {
      other = other.with(each.getKey(), each.getValue());
    }
    assertThat(tree.hash()).as("seed %d", seed).isEqualTo(other.hash()).isNotZero();
    byte[] first = model.firstKey();
    assertThat(tree.without(first).hash()).isNotEqualTo(other.hash());
    assertThat(tree.without(first).with(first, new byte[] {1, 2, 3, 4}).hash())
        .isNotEqualTo(other.hash());
  }

  @Test
  void divisionCoversEachEntryOnce() {
    for (int step = 0; step < STEPS; step++) {
      change();
      byte[] prefix = step % 2 == 0 ? EVERYTHING : key();
      PerkleTree.Division division = tree.divide(prefix);
      int size = division.own() == null ? 0 : 1;
      long hash = division.own() == null ? 0 : hash(division.own());
      for (MerkleRange part : division.parts()) {
        assertThat(tree.part(part.prefix()).hash()).isEqualTo(part.hash());
        size += part.size();
        hash += part.hash();
      }
      assertThat(size).as("seed %d", seed).isEqualTo(beginningWith(prefix).size());
      assertThat(hash).as("seed %d", seed).isEqualTo(tree.part(prefix).hash());
    }
  }

  @Test
  void changeDoesNotModifyOldTree() {
    change();
    for (int step = 0; step < 100; step++) {
      PerkleTree before = tree;
      long hash = before.hash();
      int size = before.size();
      change();
      List<byte[]> entries = new ArrayList<>();
      before.forEach(EVERYTHING, entries::add);
      assertThat(before.hash()).isEqualTo(hash);
      assertThat(entries).hasSize(size);
    }
  }
}
