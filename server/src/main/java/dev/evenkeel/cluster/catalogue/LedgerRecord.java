package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// The partitioning of the transaction ledger, stored in the system item `ledger`.
///
/// Ledger keys are hashed evenly, so the splits follow a fixed sequence: each halves the oldest
/// partition, and its children take the next group IDs. The initial count and the number of splits
/// therefore determine all partitions. The sequence is part of the stored format.
///
/// Attributes: `partitions` (the initial count), `splits` [[time, state]…]?.
public final class LedgerRecord {
  static final String KEY = "ledger";
  static final Codec<Partitioning> CODEC = new Codec<>(LedgerRecord::encode, LedgerRecord::decode);

  private static final String PARTITIONS = "partitions";
  private static final String SPLITS = "splits";

  private LedgerRecord() {}

  public static SystemRecord<Partitioning> in(SystemTable items) {
    return new SystemRecord<>(items, KEY, CODEC);
  }

  /// Returns the ledger's partitioning after a number of splits, without their times.
  public static Partitioning after(int initialCount, int splits) {
    return new Partitioning(ReservedGroups.LEDGER, initialCount, sequence(initialCount, splits));
  }

  /// Plans the splits that lead to `count` partitions, as far as their parents exist already.
  ///
  /// @param millis the current time, in ms since the epoch
  public static Partitioning planGrowth(Partitioning ledger, int count, long millis) {
    int initialCount = ledger.initialCount();
    List<Split> splits = new ArrayList<>(ledger.splits());
    sequence(initialCount, Math.min(count, Partitioning.COUNT_MAX) - initialCount).stream()
        .skip(splits.size())
        .takeWhile(split -> ledger.has(split.parent()))
        .forEach(split -> splits.add(split.doneAt(millis).with(Split.State.PLANNED)));
    return new Partitioning(ReservedGroups.LEDGER, initialCount, splits);
  }

  private static List<Split> sequence(int initialCount, int length) {
    Deque<Partition> oldestFirst =
        new ArrayDeque<>(new Partitioning(ReservedGroups.LEDGER, initialCount).all());
    List<Split> splits = new ArrayList<>();
    long first = ReservedGroups.LEDGER + Partitioning.numbers(initialCount);
    for (; splits.size() < length; first += Split.CHILDREN) {
      Partition parent = oldestFirst.remove();
      Bytes at = middle(parent);
      splits.add(new Split(parent.group(), at, first, 0, Split.State.SETTLED));
      oldestFirst.addAll(parent.split(at, first));
    }
    return splits;
  }

  /// Computes modulo 2⁶⁴, so that both ends of the hash range are 0.
  private static Bytes middle(Partition partition) {
    long from = position(partition.from());
    long middle = from + ((position(partition.to()) - from - 1) >>> 1) + 1;
    return new Bytes(ByteBuffer.allocate(Long.BYTES).putLong(middle).array());
  }

  private static long position(Bytes bound) {
    return bound.length() == 0 ? 0 : ByteBuffer.wrap(bound.array()).getLong();
  }

  private static ItemFields encode(Partitioning ledger) {
    ItemFields item = new ItemFields().put(PARTITIONS, ledger.initialCount());
    return ledger.splits().isEmpty()
        ? item
        : item.putList(
            SPLITS,
            ledger.splits(),
            split -> tuple(N.of(split.millis()), new S(split.state().name())));
  }

  private static Partitioning decode(ItemFields item) {
    int initialCount = Math.toIntExact(item.number(PARTITIONS));
    List<AttributeValue> stored = item.has(SPLITS) ? item.list(SPLITS) : List.of();
    List<Split> splits = new ArrayList<>();
    for (Split split : sequence(initialCount, stored.size())) {
      List<AttributeValue> progress = asList(stored.get(splits.size()));
      Split.State state = Split.State.valueOf(asText(progress.get(1)));
      splits.add(split.doneAt(asNumber(progress.get(0))).with(state));
    }
    return new Partitioning(ReservedGroups.LEDGER, initialCount, splits);
  }
}
