package dev.evenkeel.control.recovery;

import dev.evenkeel.data.codec.KeyText;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.KeyRange;
import dev.evenkeel.engine.storage.ReadableScan;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The readable items of a replica that is damaged, or was being rebuilt. A recovery writes them
/// into an empty partition, because the replica's index entries, locks and change records no longer
/// match them. Methods block.
///
/// @param missing describes the items that it lacks
record Remnant(Source source, ReplicaState state, long items, long bytes, String missing) {
  private static final int GAPS_NAMED_MAX = 10;

  static Remnant survey(Source source, ReplicaState state, ItemStore store) throws IOException {
    StoredKeys.Range range = PartitionKeys.items(state.partition());
    LongSummaryStatistics sizes = new LongSummaryStatistics();
    List<KeyRange> gaps = new ArrayList<>();
    new ReadableScan(store, (key, value) -> sizes.accept(key.length + value.length), gaps::add)
        .run(range.from(), range.to());
    String missing =
        !state.hasItems() || gaps.isEmpty()
            ? "Others may be missing, and these may be outdated, because the replica needed a repair."
            : gaps.stream()
                .limit(GAPS_NAMED_MAX)
                .map(gap -> describe(gap, range))
                .collect(
                    Collectors.joining(
                        "; ",
                        "Missing are the keys that a scan returned ",
                        gaps.size() > GAPS_NAMED_MAX ? "; and more." : "."));
    return new Remnant(source, state, sizes.getCount(), sizes.getSum(), missing);
  }

  /// A gap begins with the successor of a readable key.
  private static String describe(KeyRange gap, StoredKeys.Range all) {
    return "between "
        + (Arrays.equals(gap.from(), all.from())
            ? "the start"
            : quoted(Arrays.copyOf(gap.from(), gap.from().length - 1)))
        + " and "
        + (Arrays.equals(gap.to(), all.to()) ? "the end" : quoted(gap.to()));
  }

  private static String quoted(byte[] key) {
    return KeyText.of(key).replaceFirst("^item (.*)", "the key '$1'");
  }

  void write(WireWriter out) {
    out.int64(state.partition().group())
        .bytes(state.encode())
        .int64(items)
        .int64(bytes)
        .text(missing);
  }

  static Remnant read(Source source, WireReader in) throws IOException {
    return new Remnant(
        source, ReplicaState.decode(in.int64(), in.bytes()), in.int64(), in.int64(), in.text());
  }

  /// Returns the slot after which the log may have later writes.
  long slot() {
    return Math.max(state.appliedSlot(), state.logBase());
  }

  /// Passes on the readable items, and then the later changes in the surviving logs. Only the node
  /// that has the files can do that.
  void replay(Survivors survivors, ItemChanges changes) throws IOException {
    StoredKeys.Range range = PartitionKeys.items(state.partition());
    new ReadableScan(Objects.requireNonNull(source.local), changes::accept, _ -> {})
        .run(range.from(), range.to());

    long group = state.partition().group();
    long barrier = state.barrier();
    for (Vote vote = survivors.vote(group, slot() + 1);
        vote != null;
        vote = survivors.vote(group, vote.entry().slot() + 1)) {
      if (vote.entry().value() instanceof Value.Noop) {
        barrier = vote.entry().slot();
      } else if (vote.entry().value() instanceof Value.Command(var encoded)) {
        Command command = Command.decode(ByteBuffer.wrap(encoded));
        // A replica that was being rebuilt has forgotten its barrier.
        barrier = barrier == 0 ? command.barrier() : barrier;
        if (command.barrier() == barrier) {
          replay(command, changes);
        }
      }
    }
  }

  private static void replay(Command command, ItemChanges changes) throws IOException {
    for (Command.Mutation mutation : command.mutations()) {
      switch (mutation) {
        case Command.Mutation.Put(var key, var value) -> changes.accept(key, value);
        case Command.Mutation.Delete(var key) -> changes.accept(key, null);
        default -> {}
      }
    }
  }

  interface ItemChanges {
    /// @param key may also be that of something other than an item
    /// @param value null for a deletion
    void accept(byte[] key, byte @Nullable [] value) throws IOException;
  }
}
