package dev.evenkeel.simulation.workload;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Service;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

/// Periodically splits partitions of a table and its global indexes at random keys, while other
/// workloads run.
public final class Splits implements Workload {
  private static final long PAUSE_NANOS_MAX = 400_000_000;
  private static final int BYTES_MAX = 20;

  private final Session session;
  private final List<String> targets;
  private final int splitsMax;
  private final RandomGenerator random;
  private int splits;

  /// @param targets the JSON members that name each table or index to split
  /// @param splitsMax the maximum number of splits
  public Splits(Session session, List<String> targets, int splitsMax) {
    this.session = session;
    this.targets = targets;
    this.splitsMax = splitsMax;
    this.random = session.region().simulator().stream("splits");
  }

  @Override
  public void start() {
    scheduleNext();
  }

  /// Returns the number of successful splits.
  public int done() {
    return splits;
  }

  private void scheduleNext() {
    Service region = session.region();
    region
        .simulator()
        .after(
            random.nextLong(PAUSE_NANOS_MAX),
            "split",
            () -> {
              if (session.isRunning() && splits < splitsMax) {
                region.call("SplitPartition", body(), this::onResponse);
              }
            });
  }

  private String body() {
    String target = targets.get(random.nextInt(targets.size()));
    if (random.nextInt(3) == 0) {
      return "{" + target + "}";
    }
    byte[] at = new byte[1 + random.nextInt(BYTES_MAX)];
    random.nextBytes(at);
    return "{%s,\"At\":\"%s\"}".formatted(target, HexFormat.of().formatHex(at));
  }

  private void onResponse(ClientResponse response) {
    if (response.isOk()) {
      splits++;
      session.region().hit("simulation.split");
    }
    scheduleNext();
  }
}
