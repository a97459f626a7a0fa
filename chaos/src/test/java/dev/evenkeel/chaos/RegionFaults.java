package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Injects faults into a cluster under load. Each fault prints its impact on clients.
final class RegionFaults {
  private static final Duration REPLICATION_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration WRITES_LIMIT = Duration.ofSeconds(30);
  private static final Duration LEASE = Duration.ofSeconds(2);

  /// The maximum time that a healthy cluster runs under load before its power is cut.
  private static final int LOAD_MILLIS_MAX = 4_000;

  /// How long latencies are measured before and after a planned stop.
  private static final Duration NORMAL = Duration.ofSeconds(3);

  private static final Duration AFTER = Duration.ofSeconds(2);

  /// The maximum factor by which p99 latency may rise while the leader stops.
  private static final double STOP_RATIO_MAX = 3;

  /// The lower bound for the baseline latency, since a machine pause alone can take this long.
  private static final double NORMAL_MILLIS_MIN = 10;

  /// Requests time out after five seconds. The remainder allows for a busy machine.
  private static final long RESPONSE_MILLIS_MAX = 6_000;

  private final RegionProcesses region;
  private final RegionCounts counts;
  private final Random random;

  /// The write outage after each leader kill, in milliseconds.
  private final List<Long> kills = new ArrayList<>();

  private final List<Long> pauses = new ArrayList<>();
  private final List<Stop> stops = new ArrayList<>();

  /// The latencies around a graceful stop of the leader.
  ///
  /// @param during the p99 latency during the stop, in milliseconds
  /// @param normal the p99 latency before the stop, in milliseconds
  private record Stop(double during, double normal) {
    double ratio() {
      return during / Math.max(normal, NORMAL_MILLIS_MIN);
    }
  }

  /// The number of processes killed.
  private int killed;

  /// The highest latency of an error while a node was killed or paused.
  private long errorMillisMax;

  /// The number of times that one or more processes were killed together.
  private int crashes;

  private @Nullable Pace pace;
  private int cuts;
  private VolatileDisk.Cut undone = VolatileDisk.Cut.NOTHING;

  RegionFaults(RegionProcesses region, RegionCounts counts, Random random) {
    this.region = region;
    this.counts = counts;
    this.random = random;
  }

  private void report(String text) {
    counts.report("%s", text);
  }

  /// Waits until writes succeed in every partition that clients write to.
  void awaitWrites() throws Exception {
    long startNanos = System.nanoTime();
    long before = counts.writes.get();
    Await.until(WRITES_LIMIT, "writes", () -> counts.areAllWrittenSince(startNanos));
    // A light load needs longer for these.
    Await.until(
        WRITES_LIMIT.multipliedBy(3), "100 writes", () -> counts.writes.get() > before + 100);
  }

  void awaitFullyReplicated() throws Exception {
    try {
      Await.until(REPLICATION_TIMEOUT, "a region that is whole", region::isFullyReplicated);
    } catch (AssertionError late) {
      for (int node = 0; node < region.count(); node++) {
        report("status of node " + (node + 1) + ": " + region.status(node));
      }
      throw late;
    }
  }

  RegionProcesses region() {
    return region;
  }

  Random random() {
    return random;
  }

  RegionCounts counts() {
    return counts;
  }

  /// Returns the total changes undone by power cuts.
  VolatileDisk.Cut undone() {
    return undone;
  }

  /// Returns the number of power cuts, each affecting one or more processes.
  int cuts() {
    return cuts;
  }

  /// Returns the number of processes killed.
  int kills() {
    return killed;
  }

  int crashes() {
    return crashes;
  }

  /// Raises the load before each later kill and power cut.
  void rushBeforeCrashes(Pace ofClients) {
    pace = ofClients;
  }

  private void rush() {
    if (pace != null) {
      pace.rush();
    }
  }

  /// Kills the nodes simultaneously, and ends a [#rush].
  private void crash(List<Integer> nodes) throws IOException {
    counts.recordCrash();
    nodes.forEach(node -> region.node(node).killAsync());
    if (pace != null) {
      pace.relax();
    }
    for (int node : nodes) {
      region.kill(node);
    }
    crashes++;
  }

  /// Injects the faults one after another, in a random order.
  void shuffled(RegionRun.Scenario... faults) throws Exception {
    List<RegionRun.Scenario> order = new ArrayList<>(List.of(faults));
    Collections.shuffle(order, random);
    for (RegionRun.Scenario fault : order) {
      fault.run(this);
    }
  }

  /// Kills and restarts each node in turn, as soon as the previous one accepts requests again.
  void killEach() throws Exception {
    for (int i = 0; i < region.count(); i++) {
      rush();
      kill(i, region.leads(i));
    }
  }

  void killLeader() throws Exception {
    awaitFullyReplicated();
    rush();
    kill(region.leader(), true);
  }

  /// Kills a random node just after it or another node has received a request for a split.
  void killDuringSplit(String request) throws Exception {
    awaitFullyReplicated();
    int node = random.nextInt(region.count());
    rush();
    boolean leads = region.leads(node);
    try (Connection connection = region.connect(random.nextInt(region.count()))) {
      connection.send("SplitPartition", request);
      Await.sleep(Duration.ofMillis(random.nextInt(300)));
      kill(node, leads);
    }
  }

  private void kill(int node, boolean wasLeader) throws Exception {
    counts.gapMillis();
    counts.slowestErrorMillis();
    killNow(List.of(node));
    awaitWrites();
    Await.sleep(Duration.ofMillis(random.nextInt(4_000)));
    long gap = counts.gapMillis();
    region.restart(node);
    awaitWrites();
    String label = "node " + (node + 1) + (wasLeader ? ", a leader," : "");
    long slowest = counts.slowestErrorMillis();
    report(label + " killed: " + gap + " ms without writes, slowest error " + slowest + " ms");
    if (wasLeader) {
      kills.add(gap);
    }
    errorMillisMax = Math.max(errorMillisMax, slowest);
  }

  private void killNow(List<Integer> nodes) throws IOException {
    crash(nodes);
    killed += nodes.size();
  }

  /// Cuts the power of the given nodes simultaneously, then restarts them.
  void cutPower(List<Integer> nodes) throws Exception {
    awaitFullyReplicated();
    Await.sleep(Duration.ofMillis(random.nextInt(LOAD_MILLIS_MAX)));
    rush();
    crash(nodes);
    VolatileDisk.Cut cut = region.discardUnsynced(nodes, random);
    cuts++;
    undone = undone.and(cut);
    if (nodes.size() == 1) {
      awaitWrites();
    }
    Await.sleep(Duration.ofMillis(random.nextInt(4_000)));
    for (int node : nodes) {
      region.launch(node);
    }
    for (int node : nodes) {
      region.node(node).awaitReady();
    }
    awaitWrites();
    report("power of " + nodes.size() + " nodes cut: " + cut);
  }

  void pauseLeader() throws Exception {
    awaitFullyReplicated();
    int leader = region.leader();
    counts.gapMillis();
    counts.slowestErrorMillis();
    region.node(leader).pause(true);
    long gap;
    long slowest;
    try {
      awaitWrites();
      gap = counts.gapMillis();
      Await.sleep(Duration.ofSeconds(1));
    } finally {
      // Later errors may come from clients that were waiting for the paused process.
      slowest = counts.slowestErrorMillis();
      region.node(leader).pause(false);
    }
    awaitWrites();
    report("leader stands still: " + gap + " ms without writes, slowest error " + slowest + " ms");
    pauses.add(gap);
    errorMillisMax = Math.max(errorMillisMax, slowest);
  }

  /// Checks that writes resumed in time whenever the leader was killed or paused.
  void verifyGaps() {
    report("milliseconds without writes: leaders killed " + kills + ", standing still " + pauses);
    assertInTime(errorMillisMax);
    assertThat(kills).allMatch(gap -> gap < 2 * LEASE.toMillis());
    assertThat(pauses).allMatch(gap -> gap < 2 * LEASE.toMillis());
  }

  private static void assertInTime(long errorMillis) {
    assertThat(errorMillis).as("milliseconds until an error").isLessThan(RESPONSE_MILLIS_MAX);
  }

  /// Gracefully restarts every node, preferring the current leader. No request may fail, and
  /// latency may rise only slightly.
  void stopEachGracefully() throws Exception {
    boolean[] stopped = new boolean[region.count()];
    for (int i = 0; i < region.count(); i++) {
      awaitFullyReplicated();
      int leader = region.leader();
      int node = stopped[leader] ? firstOf(stopped) : leader;
      stopped[node] = true;
      stopGracefully(node, region.leads(node));
    }
    verifyStops();
  }

  /// Checks that stopping a leader raises p99 latency only slightly. Uses the median over all
  /// stops, because other activity on the machine can distort a single one.
  private void verifyStops() {
    List<Double> ratios = stops.stream().map(Stop::ratio).sorted().toList();
    report("p99 while the leader stops, over p99 before: " + ratios);
    assertThat(ratios.get((ratios.size() - 1) / 2))
        .as("ratio of p99 during leader shutdown to p99 before it: %s", stops)
        .isLessThanOrEqualTo(STOP_RATIO_MAX);
  }

  private static int firstOf(boolean[] stopped) {
    int node = 0;
    while (stopped[node]) {
      node++;
    }
    return node;
  }

  private void stopGracefully(int node, boolean leads) throws Exception {
    counts.p99Millis();
    Await.sleep(NORMAL);
    double normal = counts.p99Millis();
    long errors = counts.errors.get();
    long broken = counts.broken.get();
    counts.gapMillis();
    long from = System.nanoTime();
    region.stopGracefully(node);
    long millis = (System.nanoTime() - from) / 1_000_000;
    Await.sleep(AFTER);
    double during = counts.p99Millis();
    long gap = counts.gapMillis();
    long failed = counts.errors.get() - errors + counts.broken.get() - broken;
    report(
        String.format(
            Locale.ROOT,
            "node %d%s stopped in order within %d ms: %d failed requests, %d ms without writes, p99"
                + " %.1f ms, before %.1f ms",
            node + 1,
            leads ? ", a leader," : "",
            millis,
            failed,
            gap,
            during,
            normal));
    if (leads) {
      stops.add(new Stop(during, normal));
    }
    assertThat(failed).as("requests that failed").isZero();
    region.restart(node);
    awaitWrites();
  }

  void loseDirectory() throws Exception {
    awaitFullyReplicated();
    int node = random.nextInt(region.count());
    rush();
    killNow(List.of(node));
    region.wipe(node);
    long from = System.nanoTime();
    region.restart(node);
    awaitFullyReplicated();
    long millis = (System.nanoTime() - from) / 1_000_000;
    report("node " + (node + 1) + " lost its directory: whole again after " + millis + " ms");
  }

  /// Corrupts a record in the middle of a node's log. The node fails to start once, and is then
  /// rebuilt from its peers.
  void damageLog() throws Exception {
    awaitFullyReplicated();
    int node = random.nextInt(region.count());
    rush();
    killNow(List.of(node));
    region.damageLog(node);
    long from = System.nanoTime();
    region.restart(node);
    assertThat(region.node(node).errors())
        .contains("corrupt", "rebuilding the node from its peers");
    awaitFullyReplicated();
    long millis = (System.nanoTime() - from) / 1_000_000;
    report("node " + (node + 1) + " had a damaged log: whole again after " + millis + " ms");
  }

  /// Kills two nodes. The remaining node must serve eventually consistent reads and fail all other
  /// requests in time.
  void loseTwo() throws Exception {
    awaitFullyReplicated();
    int left = random.nextInt(region.count());
    List<Integer> lost = IntStream.range(0, region.count()).filter(i -> i != left).boxed().toList();
    rush();
    killNow(lost);
    Await.sleep(LEASE.multipliedBy(2));
    try (Connection connection = region.node(left).connect()) {
      long writeMillis =
          assertRejected("a write", () -> Table.put(connection, "minority", "item", "value"));
      String get =
          "{\"TableName\":\"chaos\",\"ConsistentRead\":%s,\"Key\":" + Table.key("all", "x") + "}";
      long readMillis =
          assertRejected("a read", () -> connection.call("GetItem", get.formatted("true")));
      assertThat(connection.call("GetItem", get.formatted("false")).isSuccess()).isTrue();
      report(
          "two nodes away: a write is refused after %d ms, a consistent read after %d ms, eventual reads go on"
              .formatted(writeMillis, readMillis));
    }
    for (int node : lost) {
      region.launch(node);
    }
    for (int i = 0; i < region.count(); i++) {
      region.node(i).awaitReady();
    }
    awaitWrites();
    awaitFullyReplicated();
  }

  /// Checks that a request without a quorum fails in time with a retryable error.
  ///
  /// @return the milliseconds until the error
  private static long assertRejected(String description, Callable<Response> call) throws Exception {
    long sentAt = System.nanoTime();
    Response response = call.call();
    long millis = (System.nanoTime() - sentAt) / 1_000_000;
    assertThat(response.isServerError())
        .as("%s without a quorum: %s", description, response)
        .isTrue();
    assertInTime(millis);
    return millis;
  }
}
