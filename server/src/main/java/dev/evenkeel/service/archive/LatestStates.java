package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Defines the latest state of a table for restores and exports. Methods block.
///
/// @param time the region clock
public record LatestStates(
    Environment environment,
    RequestRouter router,
    Catalogue catalogue,
    ObjectStore objects,
    ArchiveRecords records,
    Clock time) {
  /// Returns the state with every write that has been acknowledged.
  ///
  /// @param isExport whether an incremental export may later continue from the state's time
  public Backup.Moment of(Table table, boolean isExport) {
    LiveCuts cuts =
        new LiveCuts(environment, router, table.schema().partitioning(), catalogue.ledger());
    LogCut cut = isExport ? cuts.atNextSecond(nowMicros()) : cuts.current();
    long now = nowMicros();
    // Commit times stay ahead of a clock that has been set back.
    long micros =
        cut.commitMicros() - now > TimeUnit.SECONDS.toMicros(1) ? now : cut.commitMicros();
    return Backup.Moment.of(records.timeline().id(), catalogue.ledger(), micros).with(cut);
  }

  /// Returns a commit time after those of all acknowledged writes to the table.
  public long leaderMicros(Table table) {
    return new LiveCuts(environment, router, table.schema().partitioning(), catalogue.ledger())
        .leaderTime();
  }

  private long nowMicros() {
    return TimeUnit.MILLISECONDS.toMicros(time.wallMillis());
  }

  /// Returns the state in which a table was deleted, or null if the archive does not have it.
  public Backup.@Nullable Moment ofDeleted(Table table) {
    RegionArchive archive = new RegionArchive(objects, records.timeline().id());
    Map<Long, List<Gap>> ends;
    try {
      ends = Gap.ends(archive);
    } catch (IOException e) {
      throw ApiException.of(
          ApiException.Kind.SERVICE_UNAVAILABLE, "cannot read the archive: " + e.getMessage());
    }
    SortedMap<Long, Long> slots = new TreeMap<>();
    long micros = 0;
    for (long group : table.schema().partitioning().groups()) {
      List<Gap> found = ends.getOrDefault(group, List.of());
      if (!Gap.isIntactEnd(found)) {
        return null;
      }
      slots.put(group, found.getFirst().slot());
      micros = Math.max(micros, found.getFirst().from());
    }
    return Backup.Moment.of(archive.region(), catalogue.ledger(), micros).with(LogCut.at(slots));
  }
}
