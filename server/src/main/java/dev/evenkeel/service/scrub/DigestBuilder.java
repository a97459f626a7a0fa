package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.ScrubMessage.Digest;
import dev.evenkeel.cluster.message.ScrubMessage.Leaf;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.replication.replica.ReplicaState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// Builds the digest of a key range of a partition, in constant memory. Not thread-safe.
///
/// The keys define a Merkle tree over key ranges. A key ends a node on level *n* if its checksum
/// starts with *n* zero bits, and a node's hash is the [HashSum] of its pairs. Replicas therefore
/// agree on the boundaries wherever they agree on the keys. A digest is the lowest level that has
/// at most [#LEAVES_MAX] nodes. The digest of a smaller range shows a lower level, down to single
/// keys.
final class DigestBuilder {
  static final int LEAVES_MAX = 256;

  /// No stored key starts with the byte 0xff.
  static final KeyRange ALL = new KeyRange(new byte[0], new byte[] {(byte) 0xff});

  private final KeyRange range;
  private final long slot;
  private final HashSum sum = new HashSum();
  private final CRC32C checksum = new CRC32C();
  private final List<Leaf> leaves = new ArrayList<>();
  private int level;

  /// The replica's totals count as a pair under the key of its state, which precedes its data.
  DigestBuilder(ReplicaState state, KeyRange range) {
    this.range = range;
    this.slot = state.appliedSlot();
    ByteBuffer totals = ByteBuffer.allocate((Limits.LOCAL_INDEXES_MAX + 1) * 2 * Long.BYTES);
    for (int index = 0; index <= Limits.LOCAL_INDEXES_MAX; index++) {
      totals.putLong(state.total(index).count()).putLong(state.total(index).bytes());
    }
    add(StoredKeys.replicaState(state.partition().group()), totals.array());
  }

  /// Adds the next pair in key order, unless it is outside the range.
  void add(byte[] key, byte[] value) {
    if (Arrays.compareUnsigned(key, range.from()) < 0
        || Arrays.compareUnsigned(key, range.to()) >= 0) {
      return;
    }
    sum.add(key, value);
    if (level(key) >= level) {
      leaves.add(sum.upTo(new Bytes(key)));
    }
    while (leaves.size() > LEAVES_MAX) {
      level++;
      leaves.removeIf(leaf -> level(leaf.last().array()) < level);
    }
  }

  private int level(byte[] key) {
    checksum.reset();
    checksum.update(key);
    // The multiplication spreads the checksums of similar keys.
    return Long.numberOfLeadingZeros(checksum.getValue() * 0x9e3779b97f4a7c15L);
  }

  Digest build() {
    leaves.add(sum.upTo(new Bytes(range.to())));
    return new Digest(slot, List.copyOf(leaves));
  }
}
