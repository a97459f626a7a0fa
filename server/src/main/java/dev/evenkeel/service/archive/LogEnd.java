package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.paxos.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far one group's archived log reaches, and whether more of it has existed. `restore region`
/// and `restore from` both decide by this value. Times are in µs since the epoch.
///
/// @param parent the end of the group that was split into this one, or null
/// @param snapshots the group's snapshots up to its latest complete one, oldest first
/// @param slot the last slot that can be rebuilt, or 0 if there is none
/// @param commitMicros the highest commit time up to the slot
/// @param completeUntil the time up to which the log has every commit, if the clocks were right
/// @param isCutShort whether the archive shows that the log had more entries than it holds
record LogEnd(
    long group,
    @Nullable LogEnd parent,
    List<PartitionSnapshot> snapshots,
    long slot,
    long commitMicros,
    long completeUntil,
    boolean isCutShort) {

  /// Returns the end of the catalogue's log, which is never split. Blocks.
  static LogEnd ofCatalogue(ArchiveReader reader) throws IOException {
    return of(reader, ArchiveContext.SYSTEM).getFirst();
  }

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
        SnapshotChoice.of(reader, group, baseMicros, Long.MAX_VALUE).complete().snapshots();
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
    Coverage coverage = reader.coverage();
    // Only a later commit or a watermark proves that a time is complete.
    long until = slot == 0 ? 0 : Math.max(micros - 1, coverage.provenQuietUntil(group, slot));
    LogEnd end =
        new LogEnd(
            group,
            parent,
            snapshots,
            slot,
            micros,
            until,
            isCutShort(coverage, group, slot, micros));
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

  private static boolean isCutShort(Coverage coverage, long group, long slot, long commitMicros) {
    return slot == 0
        || slot < coverage.lastSlot(group)
        || coverage.gaps(group).stream()
            .anyMatch(gap -> gap.to() != Gap.OPEN && gap.slot() == slot && gap.to() > commitMicros);
  }

  /// Returns the end that is complete for the shortest time, of those without children.
  static LogEnd earliest(List<LogEnd> ends) {
    return Collections.min(leaves(ends), Comparator.comparingLong(LogEnd::completeUntil));
  }

  /// Names what the archive would need in order to reach further.
  ///
  /// @param subject what the group belongs to, such as `table orders`
  String missing(String subject) {
    String partition = subject + " (partition " + group + ")";
    return slot == 0
        ? "a complete snapshot or the start of the log of " + partition
        : "the log of " + partition + " after slot " + slot;
  }
}
