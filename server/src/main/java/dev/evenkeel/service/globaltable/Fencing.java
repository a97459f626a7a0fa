package dev.evenkeel.service.globaltable;

import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.service.globaltable.peer.Fences;
import dev.evenkeel.service.globaltable.peer.Fences.Fence;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides which replicas are fenced, because this region was put back to an earlier copy. Methods
/// block.
///
/// Peers have counted on acknowledgements that such a replica has lost. It therefore reports no
/// progress and adopts no floor until a new membership refills it.
record Fencing(RegionContext region, Fences fences, StatusStore statuses) {
  private static final System.Logger LOGGER = System.getLogger(Fencing.class.getName());

  /// Covers the offset between the region clock and the commit times of a partition.
  private static final long CLOCK_OFFSET_MICROS = 1_000_000;

  /// @param startedMicros when the region first ran on the copy
  void fenceAll(long startedMicros) {
    region.refresher().catchUp();
    fences.removeIf(fence -> region.catalogue().owner(fence.table()) == null);
    fence(
        region.catalogue().tables().stream()
            .filter(table -> table.derivedState().global() != null)
            .toList(),
        startedMicros);
  }

  private void fence(List<Table> tables, long startedMicros) {
    List<Table> unfenced = tables.stream().filter(each -> fences.find(each.id()) == null).toList();
    fences.add(tables, Math.min(startedMicros, region.time().wallMicros()) - CLOCK_OFFSET_MICROS);
    for (Table table : unfenced) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "table "
              + table.name()
              + " is out of date, because this region was put back to an earlier copy; see 'evenkeel replicas'");
    }
  }

  /// Returns the replica's latest report, marked if the replica is fenced.
  RegionReport report(Table table) {
    RegionReport report = statuses.read(table).report();
    @Nullable Fence fence = fences.find(table.id());
    return fence == null || fence.isRefilledBy(report.membership()) ? report : report.fenced();
  }

  /// Returns the replica's fence after an exchange, or null if it is up to date.
  ///
  /// A peer's floor reveals the copies that runs do not: those of a running region. Data from
  /// cluster version 3 has its fence only in the marked report.
  @Nullable Fence check(Table table, GlobalTable global, List<Exchanges.Result> results) {
    @Nullable Fence fence = fences.find(table.id());
    if (fence != null) {
      return fence;
    }
    RegionReport own = statuses.read(table).report();
    boolean isOvertaken =
        results.stream()
            .anyMatch(result ->
                result.response() instanceof PeerMessage.State state
                    && state.global().definition().find(global.self().number()) != null
                    && own.isOvertakenBy(state.report()));
    if (!isOvertaken && !own.isFenced()) {
      return null;
    }
    fence(List.of(table), region.history().run().micros());
    return fences.find(table.id());
  }

  /// Accepts a regional table as it is, before it gets replicas again.
  void clear(Table table) {
    statuses.delete(table.id());
    fences.removeIf(fence -> fence.table() == table.id());
  }

  static String problem(String region) {
    return region + " was put back to an earlier copy, and its replica has not been refilled yet";
  }
}
