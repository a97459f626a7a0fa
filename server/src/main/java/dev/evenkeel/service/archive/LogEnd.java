package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.paxos.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The end of one group's archived log in a timeline that nobody writes any more.
///
/// @param parent the end of the group that was split into this one, or null
/// @param snapshots the group's snapshots, oldest first
/// @param slot the last slot that can be rebuilt, or 0 if there is none
/// @param commitMicros the highest commit time up to the slot
record LogEnd(
    long group,
    @Nullable LogEnd parent,
    List<PartitionSnapshot> snapshots,
    long slot,
    long commitMicros) {
  /// Returns the ends of a table's groups, parents before their children. Omits the children of a
  /// split that the archive does not reach. Blocks.
  static List<LogEnd> of(ArchiveReader reader, Partitioning table) throws IOException {
    return of(reader, table, Long.MAX_VALUE);
  }

  /// Like the other `of`, but ignores the snapshots after a time.
  static List<LogEnd> of(ArchiveReader reader, Partitioning table, long baseMicros)
      throws IOException {
    return reader
        .each(
            new Partitioning(table.table(), table.initialCount()).groups(),
            group -> withDescendants(reader, table, group, null, baseMicros))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private static List<LogEnd> withDescendants(
      ArchiveReader reader,
      Partitioning table,
      long group,
      @Nullable LogEnd parent,
      long baseMicros)
      throws IOException {
    List<PartitionSnapshot> snapshots =
        reader.archive().group(group).snapshots().stream()
            .filter(each -> each.micros() <= baseMicros)
            .toList();
    boolean inherits = parent != null && snapshots.isEmpty() && parent.isSplit(reader);
    long slot =
        !snapshots.isEmpty()
            ? snapshots.getLast().slot()
            : parent != null && inherits ? parent.slot : 0;
    long micros =
        !snapshots.isEmpty()
            ? snapshots.getLast().micros()
            : parent != null && inherits ? parent.commitMicros : 0;
    for (LogBatch batch : reader.history(group).plan(slot, _ -> false)) {
      slot = batch.last();
      micros = Math.max(micros, batch.micros());
    }
    LogEnd end = new LogEnd(group, parent, snapshots, slot, micros);
    List<LogEnd> all = new ArrayList<>(List.of(end));
    @Nullable Split split = table.end(group);
    for (long child : split == null ? List.<Long>of() : split.children()) {
      all.addAll(withDescendants(reader, table, child, end, baseMicros));
    }
    return leaves(all).stream().allMatch(each -> each.slot > 0) ? all : List.of(end);
  }

  /// Returns the ends that have no children in the list.
  static List<LogEnd> leaves(List<LogEnd> ends) {
    Set<Long> parents =
        ends.stream()
            .flatMap(each -> Stream.ofNullable(each.parent))
            .map(LogEnd::group)
            .collect(Collectors.toSet());
    return ends.stream().filter(each -> !parents.contains(each.group)).toList();
  }

  private boolean isSplit(ArchiveReader reader) throws IOException {
    ArchivedHistory history = reader.history(group);
    List<LogBatch> last = slot == 0 ? List.of() : history.plan(slot - 1, _ -> true);
    return !last.isEmpty()
        && history.read(last.getFirst()).entries().getLast().value() instanceof Value.Split;
  }

  /// Returns the time up to which the log has every commit, if the clocks were right.
  long completeUntil(Coverage coverage) {
    return Math.max(commitMicros, coverage.quietUntil(group, slot));
  }

  /// Whether the archive shows that the log had more entries than it holds.
  boolean isCutShort(Coverage coverage) {
    return slot == 0
        || slot < coverage.lastSlot(group)
        || coverage.gaps(group).stream()
            .anyMatch(gap -> gap.to() != Gap.OPEN && gap.slot() == slot && gap.to() > commitMicros);
  }
}
