package dev.evenkeel.chaos;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.time.Duration;
import java.util.List;

/// Runs the linearizability, stream, bank and application workloads together. The first two share a
/// table.
final class MixedLoad implements Workload {
  private final RegionLoad registers;
  private final List<Workload> all;

  /// @param pause how long a client waits before each operation
  MixedLoad(long seed, Duration pause) {
    this.registers = new RegionLoad(seed, pause);
    this.all =
        List.of(
            registers,
            new StreamLoad(seed, pause),
            new BankLoad(seed, pause.multipliedBy(2)),
            new ApplicationLoad(pause));
  }

  @Override
  public void prepare(Connection connection) throws Exception {
    for (Workload load : all) {
      if (!load.equals(registers)) {
        load.prepare(connection);
      }
    }
  }

  @Override
  public void start(RegionProcesses region) {
    all.forEach(load -> load.start(region));
  }

  /// Returns the counts of the linearizability workload.
  @Override
  public RegionCounts counts() {
    return registers.counts();
  }

  /// Stops every workload, even if one of them has failed.
  @Override
  public void stop() {
    assertAll(all.stream().map(load -> load::stop));
  }

  @Override
  public void verify(RegionProcesses region) throws Exception {
    for (Workload load : all) {
      load.verify(region);
    }
  }
}
