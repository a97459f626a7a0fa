package dev.evenkeel.replication.vector;

import dev.evenkeel.cluster.message.Ranking;
import dev.evenkeel.cluster.message.SearchOutcome;
import dev.evenkeel.cluster.message.VectorSearch;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.vector.Code;
import dev.evenkeel.engine.vector.Quantizer;
import dev.evenkeel.engine.vector.VectorGraph;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.vector.VectorSet.Node;
import dev.evenkeel.replication.vector.VectorSet.View;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// One search of one replica, in slices of about a millisecond. One thread may use it at a time.
///
/// A [Source] proposes candidates, each with a bound on its similarity. The search reads them from
/// the store, best bound first, until no bound is above the results. If the candidates run out
/// before that, the next source takes over. So only the graph can miss a near entry.
public final class SearchRun implements AutoCloseable {
  /// In the unit of `Work.VECTOR_INDEX`.
  private static final long SLICE_WORK = Work.VECTOR_INDEX.slice();

  private static final int COMPARISON_WORK = 200;
  private static final int NODE_WORK = 20;
  private static final int STORED_BYTE_WORK = 4;
  static final int SLICE_ENTRIES = 512;
  private static final int SLICE_CHANGES = 128;
  private static final int SLICE_READS = 64;

  /// A graph search keeps this many candidates more than twice the results.
  private static final int BEAM_WIDTH_EXTRA = 80;

  private static final int GRAPH_COMPARISONS_MAX = 30_000;
  private static final int CODE_CANDIDATES = 1_024;
  private static final int SAMPLE_NODES = 256;

  /// Further entries are deferred, because the router may need none of them.
  private static final int ENTRY_BYTES_MAX = 1 << 20;

  /// The entries, and their copies while the response is encoded.
  private static final int ENTRY_COPIES = 3;

  /// Rounding errors point in random directions, so the graph allows for this many standard
  /// deviations instead of the worst case.
  private static final int DEVIATIONS = 6;

  private final ItemStore store;
  private final VectorSearch search;
  private final CachedRange.Sets sets;
  private final Host host;

  /// The filter values that have been tested, and those that have passed, by number.
  private final BitSet tested = new BitSet();

  private final BitSet passed = new BitSet();

  /// The worst comes first.
  private final Queue<Candidate> proposed =
      new PriorityQueue<>(Comparator.comparingDouble(Candidate::bound));

  private final Ranking matches;
  private Reservation memory = MemoryPool.UNLIMITED.open();

  private Source source = Source.STORE;
  private int proposedMax;
  private boolean hasOmitted;
  private long compared;
  private @Nullable Cursor cursor;
  private Slice next;

  /// Where candidates come from, cheapest first.
  enum Source {
    GRAPH,
    CODES,
    STORE
  }

  interface Host {
    /// Returns the most entries that the first slice may read from the store.
    int firstSliceEntries();

    /// Called if the search would compare many vectors, because the range is not in memory or its
    /// graph is behind.
    boolean mayScanLargeRange();

    void onFinished(Source source);
  }

  @FunctionalInterface
  private interface Slice {
    @Nullable SearchOutcome run() throws IOException;
  }

  private record Candidate(Bytes key, double bound) {}

  SearchRun(ItemStore store, VectorSearch search, CachedRange.Sets sets, Host host) {
    this.store = store;
    this.search = search;
    this.sets = sets;
    this.host = host;
    this.matches = new Ranking(search.count());
    @Nullable VectorSet set = sets.serving();
    this.next = set == null ? this::startStore : () -> catchUp(set, set.submitted());
  }

  static int comparisonWork(Quantizer quantizer) {
    return COMPARISON_WORK + quantizer.dimensions();
  }

  /// Makes the search reserve the memory of its results. [#close] releases it.
  public void reserveFrom(MemoryPool pool) {
    memory = pool.open();
  }

  /// Runs the next slice. May block on disk I/O.
  ///
  /// @return null if the search needs another slice
  /// @throws ApiException if the results are too large
  public @Nullable SearchOutcome runSlice() throws IOException {
    return next.run();
  }

  private @Nullable SearchOutcome later(Slice slice) {
    next = slice;
    return null;
  }

  private void start(Source from, int candidates) {
    source = from;
    proposedMax = candidates;
    hasOmitted = false;
    proposed.clear();
    matches.clear();
  }

  private void propose(Bytes key, double bound) {
    compared++;
    hasOmitted |= proposed.size() == proposedMax;
    if (proposed.size() < proposedMax || bound > proposed.element().bound) {
      proposed.add(new Candidate(key, bound));
      if (proposed.size() > proposedMax) {
        proposed.remove();
      }
    }
  }

  private int beamWidth() {
    return 2 * search.count() + BEAM_WIDTH_EXTRA;
  }

  /// Waits only for the changes that were applied before the search began.
  private @Nullable SearchOutcome catchUp(VectorSet set, long submitted) throws IOException {
    if (!set.applyChanges(SLICE_CHANGES) && set.applied() < submitted) {
      return later(() -> catchUp(set, submitted));
    }
    View view = set.view();
    return view.unlinked() > VectorSet.UNLINKED_MAX && !host.mayScanLargeRange()
        ? new SearchOutcome.NotLoaded()
        : new InMemory(set, view).start();
  }

  /// The sources that use a set.
  private final class InMemory {
    private final VectorSet set;
    private final View view;
    private final Quantizer quantizer;
    private final Code query;

    /// Needs no margin, so that many zero vectors do not make the candidates run out.
    private final double zeroSimilarity;

    private double margin;

    InMemory(VectorSet set, View view) {
      this.set = set;
      this.view = view;
      this.quantizer = set.quantizer();
      this.query = quantizer.encode(search.vector());
      this.zeroSimilarity =
          search.layout().function().similarity(search.vector(), new float[quantizer.dimensions()]);
    }

    /// The graph's cost grows as fewer nodes are accepted, and that of the codes falls.
    @Nullable SearchOutcome start() throws IOException {
      double accepted = acceptedFraction();
      double codes = accepted * view.linked();
      VectorGraph.@Nullable Nearest nearest =
          codes * accepted <= VectorSet.UNLINKED_MAX
              ? null
              : set.search(
                  query,
                  beamWidth(),
                  node -> node < view.linked() && accepts(node),
                  (int) Math.min(codes, GRAPH_COMPARISONS_MAX));
      if (nearest == null) {
        return startCodes();
      }
      SearchRun.this.start(Source.GRAPH, beamWidth());
      margin = Math.min(1, DEVIATIONS / Math.sqrt(quantizer.dimensions()));
      nearest.nodes().forEach(node -> propose(view.nodes()[node]));
      compared += nearest.compared();
      hasOmitted = true;
      return scan(view.linked(), this::startCodes);
    }

    private double acceptedFraction() {
      int accepted = 0;
      for (int i = 0; i < SAMPLE_NODES && view.linked() > 0; i++) {
        accepted += accepts((int) ((long) i * view.linked() / SAMPLE_NODES)) ? 1 : 0;
      }
      return (double) accepted / SAMPLE_NODES;
    }

    private @Nullable SearchOutcome startCodes() throws IOException {
      SearchRun.this.start(Source.CODES, CODE_CANDIDATES);
      margin = 1;
      return scan(0, SearchRun.this::startStore);
    }

    private @Nullable SearchOutcome scan(int from, Slice fallback) throws IOException {
      long work = 0;
      for (int at = from; at < view.size(); at++) {
        if (work >= SLICE_WORK) {
          int rest = at;
          return later(() -> scan(rest, fallback));
        }
        work += NODE_WORK;
        if (accepts(at)) {
          propose(view.nodes()[at]);
          work += comparisonWork(quantizer);
        }
      }
      return verify(fallback);
    }

    private void propose(Node node) {
      SearchRun.this.propose(
          node.key,
          node.code.isZero() ? zeroSimilarity : quantizer.similarity(query, node.code, margin));
    }

    private boolean accepts(int at) {
      Node node = view.nodes()[at];
      return passes(view.filterNumbers()[at], node)
          && view.isLive(node)
          && (!sets.isInherited() || isInRange(node.key.array()));
    }
  }

  private boolean isInRange(byte[] key) {
    return Arrays.compareUnsigned(key, search.range().from()) >= 0
        && Arrays.compareUnsigned(key, search.range().to()) < 0;
  }

  private boolean passes(int filterNumber, Node node) {
    @Nullable Condition filter = search.filter();
    if (filter != null && !tested.get(filterNumber)) {
      tested.set(filterNumber);
      passed.set(filterNumber, filter.test(node.filterValues));
    }
    return filter == null || passed.get(filterNumber);
  }

  private @Nullable SearchOutcome startStore() throws IOException {
    start(Source.STORE, beamWidth());
    Cursor entries = store.scan(search.range().from(), search.range().to(), false);
    cursor = entries;
    if (scanSlice(entries, host.firstSliceEntries())) {
      return verify(this::finish);
    }
    return sets.serving() != null || host.mayScanLargeRange()
        ? later(() -> scanStore(entries))
        : new SearchOutcome.NotLoaded();
  }

  private @Nullable SearchOutcome scanStore(Cursor entries) throws IOException {
    return scanSlice(entries, SLICE_ENTRIES) ? verify(this::finish) : null;
  }

  /// Returns whether the range has ended.
  private boolean scanSlice(Cursor entries, int max) throws IOException {
    entries.startSlice(2 * SLICE_ENTRIES);
    long work = 0;
    for (int read = 0; read < max && work < SLICE_WORK; read++) {
      if (!entries.next()) {
        return !entries.isPaused();
      }
      BinaryItem entry = BinaryItem.wrap(entries.value());
      work += (long) STORED_BYTE_WORK * entry.bytes().length;
      if (search.passes(entry)) {
        propose(new Bytes(entries.key()), search.similarity(entry));
      }
    }
    return false;
  }

  /// Reads the candidates from the store.
  ///
  /// @param fallback what to do if they do not prove the results
  private @Nullable SearchOutcome verify(Slice fallback) throws IOException {
    Deque<Candidate> bestFirst = new ArrayDeque<>(proposed.size());
    while (!proposed.isEmpty()) {
      bestFirst.addFirst(proposed.remove());
    }
    return verify(bestFirst, fallback);
  }

  private @Nullable SearchOutcome verify(Deque<Candidate> candidates, Slice fallback)
      throws IOException {
    for (int read = 0; read < SLICE_READS; read++) {
      @Nullable Candidate best = candidates.poll();
      if (best == null) {
        return hasOmitted ? later(fallback) : finish();
      }
      if (!matches.accepts(best.bound)) {
        return finish();
      }
      byte @Nullable [] stored = store.get(best.key.array());
      if (stored != null && search.passes(BinaryItem.wrap(stored))) {
        add(best.key, search.match(BinaryItem.wrap(stored)));
      }
    }
    return later(() -> verify(candidates, fallback));
  }

  private void add(Bytes key, SearchOutcome.Match match) {
    int bytes = match.entry().bytes().length;
    long total = matches.entryBytes() + bytes;
    if (total > ENTRY_BYTES_MAX || !memory.tryResize(ENTRY_COPIES * total)) {
      matches.add(new SearchOutcome.Deferred(match.similarity(), key, bytes));
    } else {
      matches.add(match);
    }
  }

  private SearchOutcome finish() {
    host.onFinished(source);
    SearchOutcome.Found found = SearchOutcome.Found.of(matches.matches(), search.count(), compared);
    List<SearchOutcome.Deferred> deferred = matches.deferred();
    return deferred.isEmpty() ? found : new SearchOutcome.Partial(found, deferred);
  }

  @Override
  public void close() {
    memory.close();
    if (cursor != null) {
      cursor.close();
    }
  }
}
