package dev.evenkeel.replication.vector;

import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.engine.vector.Code;
import dev.evenkeel.engine.vector.Quantizer;
import dev.evenkeel.engine.vector.VectorGraph;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The codes and filter values of the entries in a key range, and their graph. Thread-safe.
///
/// Nodes are only appended. A changed or deleted entry leaves a dead node, which still guides
/// searches through the graph. The replica queues its changes without waiting for a lock, and the
/// next search or job applies them.
final class VectorSet {
  /// Up to this many codes, comparing all of them is about as fast as using a graph.
  static final int UNLINKED_MAX = 2_000;

  /// A node, its key and its place in the map and the array.
  private static final int NODE_BYTES = 128;

  private final VectorSearch.Layout layout;
  private final Quantizer quantizer;
  private final VectorMemory memory;
  private final Queue<Change> changes = new ConcurrentLinkedQueue<>();
  private final AtomicLong submitted = new AtomicLong();
  private final AtomicLong applied = new AtomicLong();
  private final AtomicLong accountedBytes = new AtomicLong();
  private final AtomicLong accountedUnlinked = new AtomicLong();

  /// The children of a split share their parent's set.
  private final AtomicInteger owners = new AtomicInteger(1);

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  // The fields below are guarded by `lock`.

  private final Map<Bytes, Node> live = new HashMap<>();
  private final Map<BinaryItem, FilterValues> filterValues = new HashMap<>();
  private Node[] nodes = new Node[UNLINKED_MAX / 8];
  private int[] filterNumbers = new int[nodes.length];
  private int size;
  private long deaths;
  private long bytes;
  private @Nullable VectorGraph graph;

  /// The keys that have changed since loading began; null once it has ended.
  private @Nullable Set<Bytes> changedWhileLoading = new HashSet<>();

  /// @param entry null if the entry was deleted
  record Change(Bytes key, @Nullable BinaryItem entry) {
    long bytes() {
      return (long) NODE_BYTES + (entry == null ? 0 : entry.bytes().length);
    }
  }

  private record FilterValues(BinaryItem values, int number) {}

  /// One version of an entry.
  static final class Node {
    final Bytes key;
    final Code code;

    final BinaryItem filterValues;

    /// The number of nodes that died before this one.
    private volatile long death = Long.MAX_VALUE;

    private Node(Bytes key, Code code, BinaryItem filterValues) {
      this.key = key;
      this.code = code;
      this.filterValues = filterValues;
    }
  }

  /// The set at one moment. It can be read without a lock.
  ///
  /// @param filterNumbers equal for nodes with equal filter values, so that a filter need not visit
  ///   the nodes that it rejects
  /// @param linked the number of leading nodes that are in the graph
  @SuppressWarnings("ArrayRecordComponent")
  record View(Node[] nodes, int[] filterNumbers, int size, int linked, long deaths) {
    boolean isLive(Node node) {
      return node.death >= deaths;
    }

    /// Returns the number of nodes that are waiting to join the graph.
    int unlinked() {
      return size <= UNLINKED_MAX ? 0 : size - linked;
    }

    boolean isMostlyDead() {
      return deaths > size / 2;
    }
  }

  VectorSet(VectorSearch.Layout layout, Quantizer quantizer, VectorMemory memory) {
    this.layout = layout;
    this.quantizer = quantizer;
    this.memory = memory;
  }

  Quantizer quantizer() {
    return quantizer;
  }

  /// Queues a change that is already in the store. Never blocks.
  void submit(Change change) {
    account(change.bytes(), 0);
    submitted.incrementAndGet();
    changes.add(change);
  }

  long submitted() {
    return submitted.get();
  }

  long applied() {
    return applied.get();
  }

  boolean hasChanges() {
    return !changes.isEmpty();
  }

  /// Applies up to `max` queued changes, and returns whether that was all of them.
  boolean applyChanges(int max) {
    for (int i = 0; i < max && !changes.isEmpty(); i++) {
      change(() -> {
        // Removing the change last keeps another search from overtaking it.
        @Nullable Change next = changes.peek();
        if (next != null) {
          if (changedWhileLoading != null) {
            changedWhileLoading.add(next.key);
          }
          put(next.key, next.entry);
          account(-changes.remove().bytes(), 0);
          applied.incrementAndGet();
        }
      });
    }
    return changes.isEmpty();
  }

  /// Adds an entry that was read from the store, unless it has changed since.
  void load(Bytes key, BinaryItem entry) {
    change(() -> {
      if (!Objects.requireNonNull(changedWhileLoading).contains(key)) {
        put(key, entry);
      }
    });
  }

  void endLoading() {
    change(() -> changedWhileLoading = null);
  }

  private void put(Bytes key, @Nullable BinaryItem entry) {
    @Nullable Node old = live.get(key);
    if (entry == null) {
      live.remove(key);
    } else {
      Code code = quantizer.encode(layout.vector(entry));
      FilterValues values = shared(layout.filterValues(entry));
      if (old != null && old.code.isSameAs(code) && old.filterValues.equals(values.values)) {
        return;
      }
      if (size == nodes.length) {
        nodes = Arrays.copyOf(nodes, 2 * size);
        filterNumbers = Arrays.copyOf(filterNumbers, 2 * size);
      }
      nodes[size] = new Node(key, code, values.values);
      filterNumbers[size] = values.number;
      live.put(key, nodes[size++]);
      bytes += NODE_BYTES + key.length() + code.heapBytes() + VectorGraph.NODE_BYTES;
    }
    if (old != null) {
      old.death = deaths++;
    }
  }

  private FilterValues shared(BinaryItem values) {
    FilterValues added = new FilterValues(values, filterValues.size());
    @Nullable FilterValues known = filterValues.putIfAbsent(values, added);
    bytes += known == null ? NODE_BYTES + values.bytes().length : 0;
    return known == null ? added : known;
  }

  /// Adds one node to the graph.
  ///
  /// @return the dimensions that were compared, or 0 if no node is waiting
  long linkNext() {
    AtomicLong work = new AtomicLong();
    change(() -> {
      if (unlinked() > 0) {
        try {
          graph = graph != null ? graph : new VectorGraph(quantizer, node -> nodes[node].code);
          work.set((1L + graph.addNext()) * SearchRun.comparisonWork(quantizer));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    });
    return work.get();
  }

  private View current() {
    return new View(nodes, filterNumbers, size, graph == null ? 0 : graph.size(), deaths);
  }

  private int unlinked() {
    return current().unlinked();
  }

  /// Runs a change under the lock, and accounts for its memory.
  private void change(Runnable change) {
    lock.writeLock().lock();
    try {
      long bytesBefore = bytes;
      long unlinkedBefore = unlinked();
      change.run();
      account(bytes - bytesBefore, unlinked() - unlinkedBefore);
    } finally {
      lock.writeLock().unlock();
    }
  }

  View view() {
    lock.readLock().lock();
    try {
      return current();
    } finally {
      lock.readLock().unlock();
    }
  }

  /// See [VectorGraph#search]. Returns null also if there is no graph.
  VectorGraph.@Nullable Nearest search(Code query, int count, IntPredicate accepts, int comparedMax)
      throws IOException {
    lock.readLock().lock();
    try {
      return graph == null ? null : graph.search(query, count, accepts, comparedMax);
    } finally {
      lock.readLock().unlock();
    }
  }

  /// Adds an owner. Returns false if the set has been released.
  boolean retain() {
    return owners.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  /// Removes an owner. Never blocks. Searches that have begun can finish.
  void release() {
    owners.decrementAndGet();
    account(0, 0);
  }

  /// A set without owners stops counting at once, because its replacement may need the room.
  private void account(long moreBytes, long moreUnlinked) {
    accountedBytes.addAndGet(moreBytes);
    accountedUnlinked.addAndGet(moreUnlinked);
    memory.add(moreBytes, moreUnlinked);
    if (owners.get() == 0) {
      memory.add(-accountedBytes.getAndSet(0), -accountedUnlinked.getAndSet(0));
    }
  }
}
