package dev.evenkeel.service.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.replication.partition.SplitRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A table partition with its complete history, the partitions of its index, and the batches in
/// flight between them. Each change takes one slot.
final class IndexModel {
  private static final Partition BASE = Partition.whole(3);
  private static final int KEYS = 8;
  private static final int INDEX_KEYS = 6;
  private static final GlobalIndex INDEX =
      new GlobalIndex(
          "index",
          9,
          new GlobalIndex.Keys(
              List.of(new KeyAttribute("g", AttributeValue.Type.S)),
              List.of(),
              new KeySchema(new KeyAttribute("pk", AttributeValue.Type.N), null)),
          LocalIndex.Projection.ALL,
          List.of());

  /// A current or former leader of the table partition.
  static final class Leader {
    final Targets targets;

    /// Differs from the model's after a split of which the leader has not learned yet.
    private Partitioning partitioning;

    private int applied;

    private Leader(Targets targets, Partitioning partitioning) {
      this.targets = targets;
      this.partitioning = partitioning;
    }
  }

  private final RandomGenerator random;

  /// The table's items by stored key, after each slot.
  private final List<SortedMap<Bytes, BinaryItem>> versions = new ArrayList<>();

  private final List<ChangeRecord> records = new ArrayList<>();
  private ChangePosition trimmed = ChangePosition.START;
  private @Nullable IndexPosition checkpoint;
  private @Nullable SplitRecord split;

  private Partitioning partitioning;
  private final SortedMap<Bytes, BinaryItem> entries = new TreeMap<>();
  private long countedEntries;
  private final Map<Long, IndexPosition> positions = new HashMap<>();

  /// The index partitions that have handed their position to the table partition's children.
  private final Set<Long> handedOver = new HashSet<>();

  private final List<Targets.Delivery> awaited = new ArrayList<>();

  /// Every batch ever sent. Any of them may still arrive.
  private final List<Targets.Delivery> sent = new ArrayList<>();

  IndexModel(int partitions, RandomGenerator random) {
    this.random = random;
    this.partitioning = new Partitioning(INDEX.id(), partitions);
    versions.add(new TreeMap<>());
    versions.add(new TreeMap<>());
  }

  int applied() {
    return versions.size() - 1;
  }

  int messages() {
    return sent.size();
  }

  /// Puts or deletes a random item.
  void change() {
    if (split == null) {
      put(random.nextInt(KEYS), random.nextInt(5) == 0 ? null : "g" + random.nextInt(INDEX_KEYS));
    }
  }

  /// @param indexKey null to delete the item
  void put(int key, @Nullable String indexKey) {
    BinaryItem item =
        BinaryItem.of(
            new TreeMap<>(
                Map.of(
                    "pk",
                    AttributeValue.N.of(key),
                    "g",
                    new AttributeValue.S(String.valueOf(indexKey)))));
    Bytes stored = BatchBuilder.storedKey(INDEX, BASE, item);
    SortedMap<Bytes, BinaryItem> items = new TreeMap<>(versions.getLast());
    BinaryItem before = indexKey == null ? items.remove(stored) : items.put(stored, item);
    versions.add(items);
    if (before != null || indexKey != null) {
      records.add(
          new ChangeRecord(new ChangePosition(applied(), 0), 0, before, items.get(stored), false));
    }
  }

  /// Makes the changes so far older than the index.
  void deleteAllRecords() {
    trimmed = ChangePosition.endOf(applied());
  }

  void splitTable() {
    versions.add(versions.getLast());
    split = new SplitRecord(applied(), BASE.split(new Bytes(new byte[] {1}), 4));
  }

  void splitIndexSometimes() {
    Partition parent = partitioning.partition(random.nextInt(partitioning.count()));
    Bytes at = new Bytes(new byte[] {(byte) (1 + random.nextInt(255))});
    if (PartitionKeys.isWithin(parent, at)) {
      long first = 100 + 2L * partitioning.count();
      partitioning = partitioning.plus(new Split(parent.group(), at, first, 0, Split.State.DONE));
      for (long child : List.of(first, first + 1)) {
        positions.put(child, position(parent));
        if (handedOver.contains(parent.group())) {
          handedOver.add(child);
        }
      }
    }
  }

  private IndexPosition position(Partition partition) {
    return positions.getOrDefault(partition.group(), IndexPosition.START);
  }

  /// @param prefersProbes whether a leader without a checkpoint probes although it need not
  Leader newLeader(boolean prefersProbes) {
    IndexPosition saved = checkpoint;
    IndexPosition start =
        saved == null ? new IndexPosition(trimmed, IndexPosition.START.filled()) : saved;
    boolean probes = saved == null && prefersProbes;
    Leader leader = new Leader(new Targets(INDEX, BASE, partitioning, start, probes), partitioning);
    leader.applied = applied();
    return leader;
  }

  /// Stores the leader's progress.
  void storeCheckpoint(Leader leader) {
    if (split == null && leader.targets.isKnown()) {
      checkpoint = leader.targets.floor();
    }
  }

  /// Sends the leader's next batches. The leader may be working on an old state.
  void step(Leader leader) {
    step(leader, random.nextInt(3) > 0 || sent.size() < 3);
  }

  private void step(Leader leader, boolean catchesUp) {
    if (catchesUp) {
      leader.applied = applied();
      leader.partitioning = partitioning;
    }
    int applied = leader.applied;
    SplitRecord known = split != null && split.slot() <= applied ? split : null;
    Targets targets = leader.targets;
    targets.update(leader.partitioning, known);
    for (Target target : targets.tracked()) {
      if (target.state == Target.State.PAUSED) {
        target.state = Target.State.READY;
      }
      if (target.state == Target.State.READY && target.needsProbe) {
        target.state = Target.State.BUSY;
        send(new Targets.Delivery(target, targets.probe(applied), List.of()));
      }
    }
    targets.compact();
    List<Target> due = targets.due(applied, true);
    if (!due.isEmpty()) {
      Round round = read(Targets.start(due), applied, known == null);
      targets.plan(due, round, applied).forEach(this::send);
      targets.compact();
    }
    checkFloor(targets.floor());
  }

  private Round read(IndexPosition from, int applied, boolean hasItems) {
    List<ChangeRecord> unread =
        records.stream()
            .filter(each -> each.position().compareTo(from.upTo()) > 0)
            .filter(each -> each.position().slot() <= applied)
            .toList();
    int limit = 1 + random.nextInt(8);
    if (unread.size() > limit) {
      return new Round(unread.subList(0, limit), unread.get(limit - 1).position(), false, null);
    }
    boolean readsPage = hasItems && !from.isBackfilled(BASE);
    return new Round(
        unread, ChangePosition.endOf(applied), true, readsPage ? page(from, applied) : null);
  }

  private Round.Backfill page(IndexPosition from, int applied) {
    SortedMap<Bytes, BinaryItem> remaining = versions.get(applied).tailMap(from.filled());
    List<BinaryItem> items = remaining.values().stream().limit(1 + random.nextInt(3)).toList();
    return new Round.Backfill(
        items,
        items.size() == remaining.size()
            ? IndexPosition.end(BASE)
            : new Bytes(
                StoredKeys.successor(
                    BatchBuilder.storedKey(INDEX, BASE, items.getLast()).array())));
  }

  private void send(Targets.Delivery delivery) {
    awaited.add(delivery);
    sent.add(delivery);
  }

  /// Answers a batch, lets one time out, or delivers one whose response is lost.
  void deliverAny() {
    int fate = random.nextInt(6);
    if (fate <= 1 && !sent.isEmpty()) {
      apply(sent.get(random.nextInt(sent.size())));
    } else if (!awaited.isEmpty()) {
      Targets.Delivery delivery = awaited.remove(random.nextInt(awaited.size()));
      if (fate == 2) {
        delivery.target().pause(0);
      } else {
        answer(delivery);
      }
    }
  }

  void deliverLateBatches() {
    sent.forEach(this::apply);
  }

  private void answer(Targets.Delivery delivery) {
    Partition partition = delivery.target().partition;
    apply(delivery);
    if (partitioning.has(partition.group())) {
      delivery.target().onStored(position(partition));
    } else {
      delivery.target().pause(0);
    }
  }

  private void apply(Targets.Delivery delivery) {
    Partition partition = delivery.target().partition;
    IndexBatch batch = delivery.batch();
    IndexPosition stored = position(partition);
    if (stored.exceeds(batch.from()) || !partitioning.has(partition.group())) {
      return;
    }
    for (IndexBatch.Change change : batch.changes()) {
      byte[] item = change.item();
      if (item == null) {
        entries.remove(change.key());
      } else {
        entries.put(change.key(), BinaryItem.wrap(item));
      }
    }
    countedEntries += batch.size().entries();
    positions.put(partition.group(), batch.to());
    if (!batch.children().isEmpty()) {
      assertThat(handedOver.add(partition.group())).as("the first hand-over").isTrue();
    }
    checkContents(partition);
  }

  /// Lets the leader work without faults until it has nothing left to do.
  void drain(Leader leader) {
    for (int rounds = 0; rounds < 500; rounds++) {
      step(leader, true);
      if (awaited.isEmpty() && leader.targets.due(applied(), true).isEmpty()) {
        return;
      }
      while (!awaited.isEmpty()) {
        answer(awaited.removeFirst());
      }
    }
    throw new AssertionError("the leader never finishes");
  }

  /// Checks that an index partition holds exactly what its stored position describes.
  private void checkContents(Partition partition) {
    IndexPosition at = position(partition);
    StoredKeys.Range range = PartitionKeys.items(partition);
    assertThat(entries.subMap(new Bytes(range.from()), new Bytes(range.to())))
        .isEqualTo(expected(versions.get((int) at.upTo().slot()).headMap(at.filled()), partition));
    assertThat(countedEntries).isEqualTo(entries.size());
  }

  /// Checks that every index partition that is not beyond the floor's change could be at the floor.
  private void checkFloor(IndexPosition floor) {
    SortedMap<Bytes, BinaryItem> items = versions.get((int) floor.upTo().slot());
    expected(items.headMap(floor.filled()), Partition.whole(INDEX.id()))
        .forEach((key, entry) -> {
          IndexPosition at = position(PartitionKeys.partition(partitioning, key.array()));
          if (at.upTo().compareTo(floor.upTo()) <= 0) {
            assertThat(entries).containsEntry(key, entry);
          }
        });
  }

  /// Checks the index after a leader has finished. A split parent leaves its backfill to its
  /// children.
  void checkComplete() {
    if (split == null) {
      assertThat(entries).isEqualTo(expected(versions.getLast(), Partition.whole(INDEX.id())));
    }
    for (Partition partition : partitioning.all()) {
      checkContents(partition);
      if (split != null) {
        assertThat(handedOver).contains(partition.group());
      }
    }
  }

  private static SortedMap<Bytes, BinaryItem> expected(
      SortedMap<Bytes, BinaryItem> items, Partition partition) {
    SortedMap<Bytes, BinaryItem> expected = new TreeMap<>();
    for (BinaryItem item : items.values()) {
      GlobalIndexEntry entry = GlobalIndexEntry.of(INDEX, item);
      if (entry != null && PartitionKeys.isIn(partition, entry.key().array())) {
        expected.put(entry.key(), entry.item());
      }
    }
    return expected;
  }
}
