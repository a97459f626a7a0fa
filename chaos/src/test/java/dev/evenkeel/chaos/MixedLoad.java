package dev.evenkeel.chaos;

import static org.junit.jupiter.api.Assertions.assertAll;

import dev.evenkeel.tools.workload.StreamWorkload;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Runs the stream, linearizability, bank and application workloads together. The first two share
/// the table that the stream workload creates.
final class MixedLoad implements RegionLoad {
  /// The `SplitPartition` requests for the shared table, its index and a table of the bank.
  static final List<String> SPLITS =
      List.of(
          "{\"TableName\": \"" + Table.NAME + "\"}",
          "{\"TableName\": \"%s\", \"IndexName\": \"%s\"}"
              .formatted(Table.NAME, StreamWorkload.INDEX),
          "{\"TableName\": \"" + CheckedLoad.BANK_TABLES.getFirst() + "\"}");

  private final RegionLoad registers;
  private final List<RegionLoad> all;

  /// @param pause how long a client waits before each operation
  MixedLoad(long seed, Supplier<Duration> pause, ApplicationLoad application) {
    this.registers = CheckedLoad.registers(seed, pause);
    this.all =
        List.of(
            CheckedLoad.stream(seed, pause),
            registers,
            CheckedLoad.bank(seed, () -> pause.get().multipliedBy(2)),
            application);
  }

  @Override
  public void prepare(RegionProcesses region) throws Exception {
    for (RegionLoad load : all) {
      load.prepare(region);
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
    for (RegionLoad load : all) {
      load.verify(region);
    }
  }
}
