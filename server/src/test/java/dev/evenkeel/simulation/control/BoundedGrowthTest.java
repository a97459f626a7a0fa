package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.TestSeed;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Repeats the same work for many retention periods, and checks that the stored data stops growing.
@ExtendWith(Silence.class)
class BoundedGrowthTest {
  private static final double GROWTH_MAX = 1.1;

  /// Not a multiple of any interval, so that the samples meet each cleanup in all its phases.
  private static final long ROUND = 5_400 * Calls.MILLI;

  /// A store keeps the promise of each removed replica forever, so that no ballot is used twice.
  private static final long REMOVED_REPLICA_BYTES = 256;

  private static final RetentionLimits LIMITS =
      RetentionLimits.of(Duration.ofSeconds(12), RetentionLimits.SHORT.counts());
  private static final LogOptions LOG =
      new LogOptions(
          "log", 64 << 10, 64 << 10, 32 << 10, 1 << 20, 1 << 20, 2, Duration.ofSeconds(1));

  private final ObservedObjects archive = new ObservedObjects();
  private final Map<String, List<Long>> series = new TreeMap<>();

  @Test
  @Tag("extended")
  void nothingGrowsOnOneNode() throws IOException {
    check(1, 32);
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void nothingGrowsOnThreeNodes() throws IOException {
    check(3, 80);
  }

  private void check(int nodes, int rounds) throws IOException {
    ZonedRegion region = ZonedRegion.growing(new Simulator(TestSeed.VALUE + 1), nodes, LOG);
    region.retention(LIMITS);
    // Clocks that drift apart would lengthen the periods.
    region.clockError(0);
    region.archiveOptions(
        ZonedRegion.ARCHIVED.withIntervals(Duration.ofSeconds(1), Duration.ZERO).shortened(LIMITS));
    region.archiveAll(archive);
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    Calls calls = new Calls(region);
    calls.startRegion();
    create(calls, "lasting");
    for (int round = 0; round < rounds; round++) {
      work(calls, round);
      calls.sleep(ROUND - calls.simulator.nowNanos() % ROUND);
      sample(region, round);
    }
    assertThat(series.keySet())
        .allSatisfy(name -> {
          List<Long> sizes = Objects.requireNonNull(series.get(name));
          LongSummaryStatistics last = quarter(sizes, 3);
          // These sizes vary by far more than the limit between two cleanups.
          assertThat(name.matches("archive|log.*") ? (double) last.getMin() : last.getAverage())
              .as("the growth of the %s: %s", name, sizes)
              .isLessThan(GROWTH_MAX * quarter(sizes, 1).getAverage());
        });
  }

  private static void create(Calls calls, String table) {
    new ExportedTables(calls).createRecoverable(table, Witness.STREAM);
  }

  /// Leaves stream records, recovery history, a deleted table, its final backup and an export.
  private static void work(Calls calls, int round) {
    create(calls, "temporary");
    for (String table : List.of("lasting", "temporary")) {
      for (int key = 0; key < 4; key++) {
        calls.ok(
            "PutItem",
            "{'TableName':'%s','Item':{'p':{'S':'%d'},'v':{'S':'%04000d'}}}"
                .formatted(table, key, round));
      }
    }
    calls.delete("temporary");
    ExportedTables exports = new ExportedTables(calls);
    exports.awaitExport(exports.startExport("lasting", "export-%03d".formatted(round), ""));
  }

  private void sample(ZonedRegion region, int round) throws IOException {
    List<String> objects = new ArrayList<>(archive.names(""));
    // Exported objects belong to the user.
    objects.removeAll(archive.names("/export-"));
    add("archive's objects", objects.size());
    long bytes = 0;
    for (String name : objects) {
      bytes += Objects.requireNonNull(archive.get(name)).length;
    }
    add("archive", bytes);
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = Objects.requireNonNull(node.storage());
      String of = " of node " + node.number();
      add(
          "catalogue" + of,
          Objects.requireNonNull(storage.replica(SystemPartition.ID)).state().items().bytes());
      add("log" + of, node.machine().disk().list(LOG.directory()).size());
      add("store" + of, storage.store().gauges().memtableBytes() - round * REMOVED_REPLICA_BYTES);
    }
  }

  private void add(String name, long size) {
    series.computeIfAbsent(name, _ -> new ArrayList<>()).add(size);
  }

  private static LongSummaryStatistics quarter(List<Long> sizes, int quarter) {
    int length = sizes.size() / 4;
    return sizes.subList(quarter * length, (quarter + 1) * length).stream()
        .mapToLong(each -> each)
        .summaryStatistics();
  }
}
