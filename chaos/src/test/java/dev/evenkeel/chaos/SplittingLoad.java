package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.workload.ClientThreads;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/// Wraps a workload with a client that repeatedly splits the largest partition of the table or its
/// index.
final class SplittingLoad implements RegionLoad {
  private static final Duration PAUSE =
      Duration.ofMillis(Boolean.getBoolean("chaos.long") ? 500 : 2_000);

  /// The maximum number of splits, since each one adds a replication group.
  static final int SPLITS_MAX = Boolean.getBoolean("chaos.long") ? 100 : 25;

  private static final int SPLITS_MIN = 3;

  private final RegionLoad load;
  private final List<String> targets;
  private final ClientThreads threads = new ClientThreads(Duration.ZERO);
  private final Random random;
  private final Duration pause;

  /// @param targets request bodies that name the table or index to split
  SplittingLoad(long seed, RegionLoad load, List<String> targets) {
    this(seed, load, targets, PAUSE);
  }

  /// @param pause the time between splits
  SplittingLoad(long seed, RegionLoad load, List<String> targets, Duration pause) {
    this.pause = pause;
    this.load = load;
    this.targets = targets;
    this.random = new Random(seed);
  }

  @Override
  public void prepare(RegionProcesses region) throws Exception {
    load.prepare(region);
  }

  @Override
  public void start(RegionProcesses region) {
    load.start(region);
    threads.repeat("splits", () -> split(region));
  }

  private void split(RegionProcesses region) {
    if (counts().splits.get() < SPLITS_MAX) {
      int node = random.nextInt(region.processes());
      try (Session session = new Session(() -> region.connect(node))) {
        Response response =
            session.isOpen()
                ? session.call("SplitPartition", targets.get(random.nextInt(targets.size())))
                : null;
        if (response != null && response.isSuccess()) {
          counts().splits.incrementAndGet();
        }
      }
    }
    Await.sleep(pause);
  }

  @Override
  public RegionCounts counts() {
    return load.counts();
  }

  @Override
  public void stop() throws Exception {
    threads.stop();
    load.stop();
  }

  @Override
  public void verify(RegionProcesses region) throws Exception {
    counts().report("%d splits", counts().splits.get());
    assertThat(counts().splits.get()).as("splits").isGreaterThanOrEqualTo(SPLITS_MIN);
    load.verify(region);
  }
}
