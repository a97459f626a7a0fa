package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The earliest time to which each archived group must be restorable, according to the catalogue
/// and the trusted time at one moment. Times are in µs since the epoch.
final class HistoryNeeds {
  private final ArchiveContext context;
  private final long now;
  private final long cutoff;
  private final Map<Long, Need> byGroup = new HashMap<>();

  /// A table and the earliest time to which it must remain restorable.
  record Need(String name, Partitioning table, long micros) {}

  /// Blocks.
  ///
  /// @param referenceMicros the time from which scrub needs the history of every partition
  HistoryNeeds(ArchiveContext context, String timeline, long referenceMicros) {
    this.context = context;
    // After a small step back of the clock, earlier times are promised again.
    this.now = context.trustedTime().wallMicros() - RecoveryWindow.CLOCK_STEP_MAX;
    this.cutoff = Math.min(retainedFrom(), referenceMicros);
    context.archivedTables().forEach(table -> add(of(table)));
    for (Backup backup : context.backups().all()) {
      Backup.@Nullable Moment moment = backup.moment();
      Need need = of(backup.table());
      if (moment != null && moment.isIn(timeline)) {
        add(new Need(need.name, need.table, moment.micros() - RecoveryWindow.CLOCK_STEP_MAX));
      } else if (backup.hasLog()
          && TimeUnit.MILLISECONDS.toMicros(backup.createdMillis()) > need.micros) {
        add(need);
      }
    }
    if (context.options().archivesAll()) {
      add(new Need("the catalogue", ArchiveContext.SYSTEM, cutoff));
    }
    byGroup.values().stream()
        .mapToLong(Need::micros)
        .min()
        .ifPresent(earliest -> add(new Need("the transaction ledger", context.ledger(), earliest)));
  }

  /// Returns the start of the period for which every table's history is retained.
  long retainedFrom() {
    return now - TimeUnit.MICROSECONDS.convert(context.options().timing().retention());
  }

  private Need of(Table table) {
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long since =
        recovery == null
            ? cutoff
            : now - TimeUnit.MICROSECONDS.convert(context.retention().window(recovery));
    return new Need(
        "table " + table.name(), table.schema().partitioning(), Math.min(cutoff, since));
  }

  private void add(Need need) {
    for (long group : need.table.numbers()) {
      byGroup.merge(group, need, (one, other) -> one.micros <= other.micros ? one : other);
    }
  }

  /// Returns null if the group's table is deleted or no longer archived.
  @Nullable Need of(long group) {
    return byGroup.get(group);
  }

  /// The gaps of the clock apply to all tables, and the ledger is retained for as long as any.
  long groupOf(Gap gap) {
    return gap.isRegional() ? context.ledger().table() : gap.group();
  }
}
