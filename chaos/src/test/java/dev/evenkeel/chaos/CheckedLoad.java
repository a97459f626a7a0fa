package dev.evenkeel.chaos;

import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.workload.BankWorkload;
import dev.evenkeel.tools.workload.RegisterWorkload;
import dev.evenkeel.tools.workload.StreamWorkload;
import dev.evenkeel.tools.workload.Traffic;
import dev.evenkeel.tools.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs one of the workloads that `evenkeel gameday` uses against the processes of a test.
final class CheckedLoad implements RegionLoad {
  static final List<String> BANK_TABLES = List.of("bank-1", "bank-2");

  /// Clients that never pause starve each restarting process, so only long runs have them.
  private static final Duration PAUSE =
      Boolean.getBoolean("chaos.long") ? Duration.ZERO : Duration.ofMillis(30);

  private final long seed;
  private final Supplier<Duration> pause;
  private final Function<Traffic, Workload> factory;
  private final RegionCounts counts = new RegionCounts();
  private @Nullable Workload workload;

  private CheckedLoad(long seed, Supplier<Duration> pause, Function<Traffic, Workload> factory) {
    this.seed = seed;
    this.pause = pause;
    this.factory = factory;
  }

  static CheckedLoad registers(long seed) {
    return registers(seed, PAUSE);
  }

  /// @param pause how long a client waits before each operation
  static CheckedLoad registers(long seed, Duration pause) {
    return registers(seed, () -> pause);
  }

  static CheckedLoad registers(long seed, Supplier<Duration> pause) {
    return new CheckedLoad(seed, pause, traffic -> new RegisterWorkload(traffic, Table.NAME));
  }

  static CheckedLoad bank(long seed, Supplier<Duration> pause) {
    return new CheckedLoad(seed, pause, traffic -> new BankWorkload(traffic, BANK_TABLES));
  }

  static CheckedLoad stream(long seed, Supplier<Duration> pause) {
    return new CheckedLoad(seed, pause, traffic -> new StreamWorkload(traffic, Table.NAME));
  }

  private Workload workload() {
    return Objects.requireNonNull(workload, "the load is not prepared");
  }

  @Override
  public void prepare(RegionProcesses region) throws Exception {
    ProcessTransport transport = ProcessTransport.to(region);
    workload = factory.apply(new Traffic(transport, transport.urls(), counts, seed, pause));
    workload.prepare(
        new OwnTables(
            new ClusterClient(transport, transport.urls()),
            new Timing(RealEnvironment.CLOCK, Thread::sleep)));
  }

  @Override
  public void start(RegionProcesses region) {
    workload().start();
  }

  @Override
  public RegionCounts counts() {
    return counts;
  }

  @Override
  public void stop() throws InterruptedException {
    workload().clients().stop();
  }

  @Override
  public void verify(RegionProcesses region) throws InterruptedException {
    counts.report("verdict: %s", workload().verify());
  }
}
