package dev.evenkeel.replication.vector;

import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.Command;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The cached vectors of one node's replicas. A replica that nobody has searched has no state here.
/// Thread-safe.
public final class ReplicaVectors {
  private final ItemStore store;

  /// By group, and by the first key of the range.
  private final Map<Long, NavigableMap<Bytes, CachedRange>> groups = new ConcurrentHashMap<>();

  /// Null until the process has started. Searches then read the store.
  private volatile @Nullable VectorMemory memory;

  public ReplicaVectors(ItemStore store) {
    this.store = store;
  }

  public void keepIn(VectorMemory shared) {
    memory = shared;
  }

  /// Uses the memory of a reopened node's previous instance, and frees what that has cached.
  public void takeOverFrom(ReplicaVectors previous) {
    memory = previous.memory;
    new TreeSet<>(previous.groups.keySet()).forEach(previous::drop);
  }

  /// Prepares a search of a replica.
  ///
  /// @param mayScan whether to search a large range without a current graph
  public SearchRun search(long group, VectorSearch search, boolean mayScan) {
    @Nullable NavigableMap<Bytes, CachedRange> ranges = groups.get(group);
    @Nullable CachedRange cached =
        ranges == null ? null : ranges.get(new Bytes(search.range().from()));
    @Nullable VectorMemory shared = memory;
    return new SearchRun(
        store,
        search,
        cached == null ? CachedRange.Sets.NONE : cached.use(),
        new SearchRun.Host() {
          @Override
          public int firstSliceEntries() {
            return shared == null ? SearchRun.SLICE_ENTRIES : shared.limits().uncachedMax();
          }

          @Override
          public boolean mayScanLargeRange() {
            if (shared != null && cached == null) {
              add(
                      group,
                      new CachedRange(
                          shared, store, search.layout(), search.range(), remover(group)))
                  .use();
            }
            return mayScan;
          }

          @Override
          public void onFinished(SearchRun.Source source) {
            if (shared != null) {
              shared.count(source);
            }
          }
        });
  }

  /// Returns the given range, or the one that another search has added first.
  private CachedRange add(long group, CachedRange range) {
    @Nullable CachedRange known =
        groups
            .computeIfAbsent(group, _ -> new ConcurrentSkipListMap<>())
            .putIfAbsent(new Bytes(range.range().from()), range);
    if (known != null) {
      range.close();
      return known;
    }
    Objects.requireNonNull(memory).register(range, true);
    return range;
  }

  private Consumer<CachedRange> remover(long group) {
    return range -> {
      groups.getOrDefault(group, new TreeMap<>()).remove(new Bytes(range.range().from()), range);
      Objects.requireNonNull(memory).register(range, false);
    };
  }

  /// Takes the commands that a replica has just written to the store. Never blocks.
  public void onApplied(long group, List<Command> commands) {
    @Nullable NavigableMap<Bytes, CachedRange> ranges = groups.get(group);
    if (ranges == null) {
      return;
    }
    for (Command command : commands) {
      for (Command.Mutation mutation : command.mutations()) {
        switch (mutation) {
          case Command.Mutation.Put(var key, var value) -> submit(ranges, key, value);
          case Command.Mutation.Delete(var key) -> submit(ranges, key, null);
          case Command.Mutation.DeleteRange _ -> drop(group);
          case Command.Mutation.RecordChange _,
              Command.Mutation.Stamp _,
              Command.Mutation.Digest _ -> {}
        }
      }
    }
  }

  private static void submit(
      NavigableMap<Bytes, CachedRange> ranges, byte[] key, byte @Nullable [] value) {
    Bytes place = new Bytes(key);
    Map.@Nullable Entry<Bytes, CachedRange> owner = ranges.floorEntry(place);
    if (owner != null && Arrays.compareUnsigned(key, owner.getValue().range().to()) < 0) {
      owner
          .getValue()
          .submit(new VectorSet.Change(place, value == null ? null : BinaryItem.wrap(value)));
    }
  }

  /// Passes a replica's vectors to its children, before they apply anything.
  public void onSplit(long group, List<Partition> children) {
    for (CachedRange range : groups.getOrDefault(group, new TreeMap<>()).values()) {
      for (Partition child : children) {
        @Nullable CachedRange part = range.inherit(child, remover(child.group()));
        if (part != null) {
          add(child.group(), part);
        }
      }
    }
    drop(group);
  }

  /// Forgets a replica that has ended, or whose entries were written other than by commands.
  public void drop(long group) {
    @Nullable NavigableMap<Bytes, CachedRange> ranges = groups.get(group);
    if (ranges != null) {
      ranges.values().forEach(CachedRange::close);
      groups.remove(group, ranges);
      // A search may have added a range meanwhile, which would get no changes.
      ranges.values().forEach(CachedRange::close);
    }
  }
}
