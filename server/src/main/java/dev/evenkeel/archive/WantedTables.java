package dev.evenkeel.archive;

import dev.evenkeel.catalogue.SystemPartition;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Determines from the catalogue which tables are archived. Not thread-safe.
final class WantedTables {
  /// How long archiving continues after a table no longer requires it. A restore may be waiting for
  /// the table's last seconds of log, and reads the ledger further still.
  private static final Duration LINGERS = Duration.ofSeconds(15);

  private final ArchiveParts parts;

  /// Keyed by table ID.
  private final Map<Long, Seen> seen = new HashMap<>();

  /// A table's requirement and when it last applied, on the monotonic clock.
  private record Seen(Wanted wanted, long at) {}

  WantedTables(ArchiveParts parts) {
    this.parts = parts;
  }

  /// Returns the current requirements by table ID.
  Map<Long, Wanted> now() {
    Map<Long, Wanted> all = new HashMap<>();
    parts.archived().forEach(table -> all.put(table.id(), of(table)));
    if (parts.options().isWhole()) {
      all.put(SystemPartition.ID, new Wanted(ArchiveParts.SYSTEM, 0, false));
    }
    all.values().stream()
        .mapToLong(Wanted::sinceMicros)
        .min()
        .ifPresent(
            since -> all.put(parts.ledger().table(), new Wanted(parts.ledger(), since, false)));
    long now = parts.time().monotonicNanos();
    all.forEach((table, wanted) -> seen.put(table, new Seen(wanted, now)));
    seen.values().removeIf(each -> now - each.at > LINGERS.toNanos());
    seen.forEach((table, each) -> all.put(table, each.wanted));
    return all;
  }

  private Wanted of(Table table) {
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long since = recovery == null || parts.options().isWhole() ? 0 : recovery.sinceMillis();
    return new Wanted(
        table.schema().partitioning(),
        TimeUnit.MILLISECONDS.toMicros(since),
        table.status() == Table.Status.DELETING);
  }
}
