package dev.evenkeel.service.archive;

import dev.evenkeel.platform.encryption.MissingKeyException;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The snapshots from which one group can be rebuilt up to some point. Every reader of the archive
/// chooses its starting point here. Methods block.
///
/// A snapshot only shortens the replay: an earlier one and the log in between give the same state.
/// One damaged object must therefore not stop a restore, and [#use] falls back to the snapshot
/// before it, and finally to the beginning of the group's log.
///
/// @param snapshots oldest first
record SnapshotChoice(ArchiveReader reader, long group, List<PartitionSnapshot> snapshots) {

  /// Reads a snapshot.
  interface Use {
    /// @throws DamagedObjectException if one of its objects is missing or corrupt
    void of(PartitionSnapshot snapshot) throws IOException;
  }

  /// Lists the snapshots that have no commit after a time, and no entry after a slot.
  static SnapshotChoice of(ArchiveReader reader, long group, long micros, long slot)
      throws IOException {
    return new SnapshotChoice(reader, group, reader.archive().group(group).snapshots())
        .only(each -> each.micros() <= micros && each.slot() <= slot);
  }

  static SnapshotChoice ofAll(ArchiveReader reader, long group) throws IOException {
    return of(reader, group, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  SnapshotChoice only(Predicate<PartitionSnapshot> condition) {
    return new SnapshotChoice(reader, group, snapshots.stream().filter(condition).toList());
  }

  /// Returns the choice whose latest snapshot is the given one, or which has none for null.
  SnapshotChoice endingWith(@Nullable PartitionSnapshot last) {
    return new SnapshotChoice(
        reader,
        group,
        last == null ? List.of() : snapshots.subList(0, snapshots.indexOf(last) + 1));
  }

  /// Returns the snapshot that [#use] tries first, or null if there is none.
  @Nullable PartitionSnapshot latest() {
    return snapshots.isEmpty() ? null : snapshots.getLast();
  }

  /// Drops the latest snapshots while an object of them is missing, without reading their data. A
  /// copy of an archive receives objects in any order, so a manifest does not prove that the rest
  /// has arrived.
  SnapshotChoice complete() throws IOException {
    return endingWith(
        use(each -> reader.history(group).check(each, _ -> false), reader::noteSkipped));
  }

  /// Reads the latest snapshot that is intact.
  ///
  /// @param onSkipped receives the damage of each later snapshot
  /// @return null if the rebuild must start at the beginning of the group's log
  @Nullable PartitionSnapshot use(Use use, Consumer<String> onSkipped) throws IOException {
    @Nullable PartitionSnapshot damaged = null;
    for (PartitionSnapshot snapshot : snapshots.reversed()) {
      if (damaged == null || leadsTo(snapshot.slot(), damaged)) {
        try {
          use.of(snapshot);
          return snapshot;
        } catch (DamagedObjectException | MissingKeyException e) {
          // A copy that receives no deletions also has snapshots whose key has been retired.
          if (damaged == null && e instanceof MissingKeyException) {
            throw e;
          }
          onSkipped.accept(String.valueOf(e.getMessage()));
          damaged = Objects.requireNonNullElse(damaged, snapshot);
        }
      }
    }
    return null;
  }

  /// Whether the log from a slot can replace a snapshot. Scrub records a gap where it has found the
  /// archive to differ from the replicas. The log may well continue through such a gap, but a
  /// replay would bring the difference back.
  boolean leadsTo(long slot, PartitionSnapshot snapshot) {
    return reader.coverage().gaps(group).stream()
        .noneMatch(gap -> gap.slot() > 0 && slot <= gap.slot() && gap.to() <= snapshot.micros());
  }
}
