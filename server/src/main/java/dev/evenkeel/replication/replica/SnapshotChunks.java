package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.SizedBytes;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Reads, fetches and unpacks the snapshot chunks used to rebuild replicas.
///
/// ```
/// pairs = (key length (4) ‖ key ‖ value length (4) ‖ value)*
/// ```
public final class SnapshotChunks {
  /// The response for a group that has split. Its items belong to its children, so the requester
  /// must fetch them from there.
  static final String GROUP_SPLIT = "the group has ended";

  /// The cursor prefix that requests the remaining data of a split parent. No stored key starts
  /// with this byte.
  private static final byte SPLIT_PARENT_PREFIX = (byte) 0xff;

  private SnapshotChunks() {}

  /// Returns the cursor for the first chunk of a split parent's remaining data.
  public static byte[] splitParentCursor() {
    return splitParentCursor(new byte[0]);
  }

  private static byte[] splitParentCursor(byte[] key) {
    return ByteBuffer.allocate(1 + key.length).put(SPLIT_PARENT_PREFIX).put(key).array();
  }

  /// Fetches a chunk from another node. Blocks.
  ///
  /// @return null if no intact chunk arrived
  public static ReplicaMessage.@Nullable SnapshotChunk fetch(
      ReplicaContext node, long source, ReplicaMessage.Fetch request, Duration timeout) {
    CompletableFuture<CallOutcome<NodeMessage>> outcome = new CompletableFuture<>();
    node.messenger().call(source, request, timeout, outcome::complete);
    return outcome.join() instanceof CallOutcome.Responded<NodeMessage>(var response)
            && response instanceof ReplicaMessage.SnapshotChunk chunk
            && checksum(chunk.pairs()) == chunk.checksum()
        ? chunk
        : null;
  }

  /// Reads the chunk that starts at the given key. Blocks on disk I/O.
  public static ReplicaMessage.SnapshotChunk read(
      ItemStore store, StorageReplica replica, byte[] from, int bytesMax) throws IOException {
    // Read the slot before the items, so that the items are at least as new as the slot.
    ReplicaState state = replica.state();
    boolean wantsSplitParent = from.length > 0 && from[0] == SPLIT_PARENT_PREFIX;
    if (state.isSplit()) {
      return wantsSplitParent
          ? readSplitParent(store, replica, from, bytesMax)
          : problem(GROUP_SPLIT);
    }
    if (!state.isServing() || wantsSplitParent || replica.scrub().withholdsCopies()) {
      return problem("this replica is being rebuilt itself");
    }
    ByteArrayOutputStream pairs = new ByteArrayOutputStream();
    byte[] next = read(store, PartitionKeys.everything(replica.partition()), from, bytesMax, pairs);
    if (replica.state().isSplit()) {
      // The data that was read may already include the children's writes.
      return problem(GROUP_SPLIT);
    }
    ByteBuffer totals = ByteBuffer.allocate(state.totals().encodedBytes() + 2 * Long.BYTES);
    state.totals().encode(totals);
    totals.putLong(state.order().barrier()).putLong(state.order().clockMicros());
    byte[] bytes = pairs.toByteArray();
    return new ReplicaMessage.SnapshotChunk(
        "", state.appliedSlot(), totals.array(), bytes, next, checksum(bytes));
  }

  /// Reads a chunk of a split parent. The last chunk includes the replica's state, whose presence
  /// marks the copy as complete.
  private static ReplicaMessage.SnapshotChunk readSplitParent(
      ItemStore store, StorageReplica replica, byte[] marked, int bytesMax) throws IOException {
    ReplicaState state = replica.state();
    ByteArrayOutputStream pairs = new ByteArrayOutputStream();
    byte[] from = Arrays.copyOfRange(marked, 1, marked.length);
    byte[] next = read(store, PartitionKeys.ofGroup(replica.partition()), from, bytesMax, pairs);
    if (next.length == 0) {
      put(StoredKeys.replicaState(replica.group()), pairs);
      put(state.encode(), pairs);
    } else {
      next = splitParentCursor(next);
    }
    byte[] bytes = pairs.toByteArray();
    return new ReplicaMessage.SnapshotChunk(
        "", state.appliedSlot(), new byte[0], bytes, next, checksum(bytes));
  }

  /// @param ranges in key order
  /// @return the first key that did not fit, or an empty array at the end
  private static byte[] read(
      ItemStore store,
      List<StoredKeys.Range> ranges,
      byte[] from,
      int bytesMax,
      ByteArrayOutputStream pairs)
      throws IOException {
    byte[] next = new byte[0];
    for (StoredKeys.Range range : ranges) {
      byte[] start = Arrays.compareUnsigned(from, range.from()) > 0 ? from : range.from();
      if (next.length == 0 && Arrays.compareUnsigned(start, range.to()) < 0) {
        next = read(store, new StoredKeys.Range(start, range.to()), bytesMax, pairs);
      }
    }
    return next;
  }

  /// @return the first key that did not fit, or an empty array at the end of the range
  private static byte[] read(
      ItemStore store, StoredKeys.Range range, int bytesMax, ByteArrayOutputStream pairs)
      throws IOException {
    try (Cursor cursor = store.scanOnce(range.from(), range.to())) {
      while (cursor.next()) {
        if (pairs.size() >= bytesMax) {
          return cursor.key();
        }
        put(cursor.key(), pairs);
        put(cursor.value(), pairs);
      }
    }
    return new byte[0];
  }

  public static ReplicaMessage.SnapshotChunk problem(String text) {
    byte[] none = new byte[0];
    return new ReplicaMessage.SnapshotChunk(text, 0, none, none, none, 0);
  }

  public static void unpack(byte[] pairs, Batch batch) {
    ByteBuffer in = ByteBuffer.wrap(pairs);
    while (in.hasRemaining()) {
      batch.put(SizedBytes.read(in), SizedBytes.read(in));
    }
  }

  /// Returns the value of a key, or null if the pairs do not include it.
  public static byte @Nullable [] find(byte[] pairs, byte[] key) {
    ByteBuffer in = ByteBuffer.wrap(pairs);
    while (in.hasRemaining()) {
      boolean isMatch = Arrays.equals(SizedBytes.read(in), key);
      byte[] value = SizedBytes.read(in);
      if (isMatch) {
        return value;
      }
    }
    return null;
  }

  static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  private static void put(byte[] part, ByteArrayOutputStream out) {
    out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
    out.writeBytes(part);
  }
}
