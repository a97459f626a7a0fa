package dev.evenkeel.simulation.invariant;

import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Checks that after writes stop, every global index finishes its backfill, contains exactly the
/// entries derived from its table, and has correct totals.
///
/// The expected entries are computed independently, from the table's items alone.
public final class IndexesMatch {
  private final ZonedRegion region;

  public IndexesMatch(ZonedRegion region) {
    this.region = region;
  }

  /// A partition's leader replica and the node that hosts it.
  private record Leader(StorageNode node, StorageReplica replica) {}

  /// Describes the first mismatch, or returns an empty string if everything matches.
  public String problem() {
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage == null) {
        return "node " + node.number() + " is down";
      }
      for (StorageReplica replica : storage.replicas()) {
        if (replica.serves() && replica.partition().from().length() == 0) {
          for (GlobalIndex index : replica.schema().globalIndexes()) {
            String problem = problem(new Leader(storage, replica), index);
            if (!problem.isEmpty()) {
              return "index " + index.name() + " " + problem;
            }
          }
        }
      }
    }
    return "";
  }

  private @Nullable Leader first(long table) {
    return leader(each -> each.table() == table && each.from().length() == 0);
  }

  /// Returns the leader of the partition that follows the given one.
  private @Nullable Leader next(Partition before) {
    return leader(each -> each.table() == before.table() && each.from().equals(before.to()));
  }

  private @Nullable Leader leader(Predicate<Partition> wanted) {
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage != null) {
        for (StorageReplica replica : storage.replicas()) {
          if (replica.serves() && wanted.test(replica.partition())) {
            return new Leader(storage, replica);
          }
        }
      }
    }
    return null;
  }

  /// Compares a table with one of its indexes, using the leaders of all their partitions.
  ///
  /// @param first the table's first partition
  private String problem(Leader first, GlobalIndex index) {
    List<Leader> table = new ArrayList<>();
    Leader next = first;
    while (next != null) {
      table.add(next);
      boolean isLast = next.replica.partition().to().length() == 0;
      next = isLast ? null : next(next.replica.partition());
      if (next == null && !isLast) {
        return "has a table without a leader";
      }
    }
    List<Leader> entries = new ArrayList<>();
    Leader into = first(index.id());
    while (into != null) {
      entries.add(into);
      boolean isLast = into.replica.partition().to().length() == 0;
      into = isLast ? null : next(into.replica.partition());
      if (into == null && !isLast) {
        return "has no leader";
      }
    }
    if (entries.isEmpty()) {
      return "has no leader";
    }
    try {
      List<String> expected = new ArrayList<>();
      for (Leader part : table) {
        Partition base = part.replica.partition();
        IndexPosition checkpoint = position(part, index.id());
        for (Leader each : checkpoint.isBackfilled(base) ? List.<Leader>of() : entries) {
          if (!position(each, base.group()).isBackfilled(base)) {
            return "is not filled";
          }
        }
        for (BinaryItem item : items(part)) {
          Map<String, AttributeValue> attributes = item.toMap();
          if (index.keys().own().stream().allMatch(key -> attributes.containsKey(key.name()))) {
            expected.add(projected(index, attributes).toString());
          }
        }
      }
      return compare(expected, entries);
    } catch (IOException e) {
      return "cannot be read: " + e.getMessage();
    }
  }

  private static IndexPosition position(Leader leader, long source) throws IOException {
    byte[] position =
        leader.node.store().get(StoredKeys.indexPosition(leader.replica.group(), source));
    return IndexPosition.of(position == null ? null : BinaryItem.wrap(position));
  }

  private static List<BinaryItem> items(Leader led) throws IOException {
    List<BinaryItem> items = new ArrayList<>();
    StoredKeys.Range all = PartitionKeys.items(led.replica.partition());
    try (Cursor cursor = led.node.store().scan(all.from(), all.to(), false)) {
      while (cursor.next()) {
        items.add(BinaryItem.wrap(cursor.value()));
      }
    }
    return items;
  }

  private static Map<String, AttributeValue> projected(
      GlobalIndex index, Map<String, AttributeValue> item) {
    Map<String, AttributeValue> projected = new TreeMap<>(item);
    if (index.projection() != LocalIndex.Projection.ALL) {
      Set<String> kept = new HashSet<>(index.nonKeyAttributes());
      index.keys().own().stream().map(KeyAttribute::name).forEach(kept::add);
      index.keys().table().attributes().stream().map(KeyAttribute::name).forEach(kept::add);
      projected.keySet().retainAll(kept);
    }
    return projected;
  }

  private static String compare(List<String> expected, List<Leader> entries) throws IOException {
    List<String> found = new ArrayList<>();
    long bytes = 0;
    Total counted = Total.NONE;
    for (Leader part : entries) {
      for (BinaryItem entry : items(part)) {
        found.add(new TreeMap<>(entry.toMap()).toString());
        bytes += entry.size();
      }
      counted = counted.plus(part.replica.state().items());
    }
    Collections.sort(expected);
    Collections.sort(found);
    if (!found.equals(expected)) {
      List<String> more = new ArrayList<>(found);
      expected.forEach(more::remove);
      List<String> less = new ArrayList<>(expected);
      found.forEach(less::remove);
      return "has " + shortened(more) + " and lacks " + shortened(less);
    }
    return counted.equals(new Total(found.size(), bytes))
        ? ""
        : "counts %s, and has %d with %d bytes".formatted(counted, found.size(), bytes);
  }

  private static List<String> shortened(List<String> entries) {
    return entries.stream()
        .limit(3)
        .map(entry -> entry.length() > 200 ? entry.substring(0, 200) + "…" : entry)
        .toList();
  }
}
