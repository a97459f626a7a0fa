package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.workload.ClientThreads;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/// Wraps a workload with a client that repeatedly splits the largest partition of the table or its
/// index.
final class SplittingLoad implements RegionLoad {

  private static final int SPLITS_MIN = 3;

  private final RegionLoad load;
  private final List<String> targets;
  private final ClientThreads threads = new ClientThreads(Duration.ZERO);
  private final Random random;
  private final Duration pause;
  private final int splitsMax;

  /// @param targets request bodies that name the table or index to split
  /// @param pause the time between splits
  /// @param splitsMax limits the splits, since each one adds a replication group
  SplittingLoad(long seed, RegionLoad load, List<String> targets, Duration pause, int splitsMax) {
    this.splitsMax = splitsMax;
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

  private void split(RegionProcesses region) throws InterruptedException {
    if (counts().splits.get() < splitsMax) {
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
    Thread.sleep(pause);
  }

  @Override
  public RegionCounts counts() {
    return load.counts();
  }

  @Override
  public void stop() throws Exception {
    // The interrupt ends the pause, but not a request.
    threads.abandon();
    threads.stop();
    load.stop();
  }

  @Override
  public void verify(RegionProcesses region) throws Exception {
    load.verify(region);
    counts().report("%d splits", counts().splits.get());
    assertThat(counts().splits.get()).as("splits").isGreaterThanOrEqualTo(SPLITS_MIN);
  }
}
