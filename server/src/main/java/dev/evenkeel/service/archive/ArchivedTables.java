package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Determines from the catalogue which tables are archived. Thread-safe.
final class ArchivedTables {
  /// How long archiving continues after a table no longer requires it. A restore may be waiting for
  /// the table's last seconds of log, and reads the ledger further still.
  private static final Duration LINGER = Duration.ofSeconds(15);

  private final ArchiveContext context;

  /// Keyed by table ID.
  private final Map<Long, Seen> seen = new ConcurrentHashMap<>();

  /// A table's requirement and when it last applied, on the monotonic clock.
  private record Seen(ArchiveRequirement requirement, long at) {}

  ArchivedTables(ArchiveContext context) {
    this.context = context;
  }

  /// Returns the current requirements by table ID.
  Map<Long, ArchiveRequirement> current() {
    Map<Long, ArchiveRequirement> all = new HashMap<>();
    context.archivedTables().forEach(table -> all.put(table.id(), of(table)));
    if (context.options().archivesAll()) {
      all.put(
          SystemPartition.ID,
          new ArchiveRequirement(ArchiveContext.SYSTEM, timelineStart(), false));
    }
    all.values().stream()
        .mapToLong(ArchiveRequirement::sinceMicros)
        .min()
        .ifPresent(since ->
            all.put(
                context.ledger().table(), new ArchiveRequirement(context.ledger(), since, false)));
    long now = context.time().monotonicNanos();
    all.forEach((table, requirement) -> seen.put(table, new Seen(requirement, now)));
    seen.values().removeIf(each -> now - each.at > LINGER.toNanos());
    seen.forEach((table, each) -> all.put(table, each.requirement));
    return all;
  }

  private long timelineStart() {
    return context.records().cached().timeline().sinceMicros();
  }

  private ArchiveRequirement of(Table table) {
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    long since = recovery == null || context.options().archivesAll() ? 0 : recovery.sinceMillis();
    return new ArchiveRequirement(
        table.schema().partitioning(),
        Math.max(TimeUnit.MILLISECONDS.toMicros(since), timelineStart()),
        table.status() == Table.Status.DELETING);
  }
}
