package dev.evenkeel.chaos;

import dev.evenkeel.simulation.invariant.Operation;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// A workload in which clients of all nodes operate concurrently on shared keys and record their
/// histories.
final class RegionLoad implements Workload {
  private static final int KEYS = 24;

  /// The number of partition keys (`all-0` and so on). Enough to cover every partition of a table
  /// with three or four.
  private static final int OWNERS = 6;

  private static final int CLIENTS = 18;

  private final long seed;
  private final AtomicLong logicalClock = new AtomicLong();
  private final AtomicLong keyNumbers = new AtomicLong();
  private final AtomicReferenceArray<SharedKey> live = new AtomicReferenceArray<>(KEYS);
  private final Queue<SharedKey> all = new ConcurrentLinkedQueue<>();
  private final RegionCounts counts = new RegionCounts();
  private final ClientThreads threads;

  RegionLoad(long seed) {
    this(seed, Duration.ZERO);
  }

  /// @param pause how long a client waits before each operation
  RegionLoad(long seed, Duration pause) {
    this.threads = new ClientThreads(pause);
    this.seed = seed;
    for (int i = 0; i < KEYS; i++) {
      live.set(i, newKey(i));
    }
  }

  private SharedKey newKey(int index) {
    SharedKey key = new SharedKey("all-" + index % OWNERS, "key-" + keyNumbers.incrementAndGet());
    all.add(key);
    return key;
  }

  /// Returns the next logical timestamp.
  long now() {
    return logicalClock.incrementAndGet();
  }

  @Override
  public void prepare(Connection connection) throws Exception {
    Table.create(connection);
  }

  @Override
  public RegionCounts counts() {
    return counts;
  }

  boolean awaitTurn() {
    return threads.awaitTurn();
  }

  /// Returns a key for the next operation. A key whose history is full is replaced by a new one.
  SharedKey key(int number) {
    int index = Math.floorMod(number, KEYS);
    SharedKey key = live.get(index);
    if (key.isFull()) {
      live.compareAndSet(index, key, newKey(index));
      return live.get(index);
    }
    return key;
  }

  @Override
  public void start(RegionProcesses region) {
    for (int i = 0; i < CLIENTS; i++) {
      int node = i % region.processes();
      Session session = new Session(() -> region.connect(node));
      threads.start("client-" + i, new RegionClient(this, session, seed + i));
    }
  }

  @Override
  public void stop() throws InterruptedException {
    threads.stop();
  }

  /// Reads every key once more and checks all histories.
  ///
  /// @throws AssertionError if a history is not linearizable
  @Override
  public void verify(RegionProcesses region) throws IOException {
    int lost = 0;
    int invalidReads = 0;
    String first = "";
    try (Connection connection = region.connect(0)) {
      for (SharedKey key : all) {
        readAtTheEnd(connection, key);
        boolean holds = key.isLinearizable();
        lost += holds ? 0 : 1;
        invalidReads += key.areEventualReadsValid() ? 0 : 1;
        first = holds || !first.isEmpty() ? first : key.text();
      }
    }
    counts.report(
        "verdict: %d histories, lost or stale = %d, eventual reads untrue = %d",
        all.size(), lost, invalidReads);
    if (lost + invalidReads > 0) {
      throw new AssertionError("not linearizable: " + first);
    }
  }

  private void readAtTheEnd(Connection connection, SharedKey key) throws IOException {
    Operation read = key.begin("read at the end", now(), state -> state);
    String value = Table.get(connection, key.owner(), key.name());
    String found = value == null ? "" : value;
    key.end(read, now(), state -> state.equals(found) ? state : null);
  }
}
