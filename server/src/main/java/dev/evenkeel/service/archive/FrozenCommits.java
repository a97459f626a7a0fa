package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.Replay;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Finds a clock error in the archived log that no [Gap] records, such as one under release 0.3.0.
/// Times are in µs since the epoch. Methods block.
///
/// A clock that is ahead makes a group's commit times skip a period. After the correction, they are
/// *frozen*: they advance by [Command#FROZEN_STEP] until the clock has caught up. A replay to a
/// skipped time would omit those writes. Release 0.3.0 also takes that step under mere clock skew,
/// which cannot be told apart, so such a time is rejected too.
final class FrozenCommits {

  private final ArchiveReader reader;
  private final Partitioning table;
  private final long micros;

  /// The last commit time up to `micros`, and the first after it. Each is 0 if there is none.
  private long before;

  private long after;

  /// The last entry that has been examined, and the highest commit time up to it.
  private long slot;

  private long previous;

  private boolean isFound;

  private FrozenCommits(ArchiveReader reader, Partitioning table, long micros) {
    this.reader = reader;
    this.table = table;
    this.micros = micros;
  }

  /// Explains why a table cannot be replayed to a time, or returns an empty string.
  static String find(ArchiveReader reader, Partitioning table, long micros) throws IOException {
    return reader
        .each(List.copyOf(table.numbers()), group -> find(reader, table, group, micros))
        .stream()
        .filter(reason -> !reason.isEmpty())
        .findFirst()
        .orElse("");
  }

  /// Like the other `find`, for one group and its descendants.
  static String find(ArchiveReader reader, Partitioning table, long group, long micros)
      throws IOException {
    FrozenCommits search = new FrozenCommits(reader, table, micros);
    if (search.begin(group)) {
      search.scan(group);
    }
    return search.isFound
        ? "the log of partition "
            + group
            + " skips from "
            + time(search.before)
            + " to "
            + time(search.after)
            + ", and then shows that a clock was set back; choose a time outside that period"
        : "";
  }

  private static Instant time(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }

  /// Moves to the group's last snapshot before the time, or to the start of its log. Returns false
  /// if the group did not exist yet.
  private boolean begin(long group) throws IOException {
    @Nullable PartitionSnapshot base =
        SnapshotChoice.of(reader, group, micros, Long.MAX_VALUE).latest();
    @Nullable Split origin = table.origin(group);
    if (base != null) {
      slot = base.slot();
      before = base.micros();
    } else if (origin != null) {
      slot =
          reader.history(group).batches(0).batches().stream()
                  .mapToLong(LogBatch::first)
                  .min()
                  .orElse(1)
              - 1;
      before = TimeUnit.MILLISECONDS.toMicros(origin.millis());
    }
    previous = base == null ? 0 : before;
    return before <= micros;
  }

  private void scan(long group) throws IOException {
    @Nullable Split end = table.end(group);
    if (scanLog(group) && end != null && after > 0) {
      long splitSlot = slot;
      long lastCommit = previous;
      for (long child : end.children()) {
        slot = splitSlot;
        previous = lastCommit;
        scan(child);
      }
    }
  }

  /// Where entries are missing, as at the start of a child's log, continues from the next snapshot.
  /// Returns whether the search has reached the end.
  private boolean scanLog(long group) throws IOException {
    ArchivedHistory history = reader.history(group);
    while (!history.list(slot, batch -> examine(history, batch))) {
      Optional<PartitionSnapshot> next =
          reader.archive().group(group).snapshots().stream()
              .filter(each -> each.slot() > slot)
              .findFirst();
      if (next.isEmpty()) {
        return true;
      }
      advance(next.get().micros(), next.get().slot() - slot);
      slot = next.get().slot();
    }
    return false;
  }

  /// Returns whether the search continues.
  private boolean examine(ArchivedHistory history, LogBatch batch) throws IOException {
    // A header shows frozen times only if no other commit is in its batch.
    List<Entry> entries = batch.micros() > micros ? history.entriesIfIntact(batch) : List.of();
    if (entries.isEmpty()) {
      advance(batch.micros(), batch.last() - slot);
    } else {
      entries.stream().filter(entry -> entry.slot() > slot).forEach(this::examine);
    }
    slot = batch.last();
    return !isFound && (after == 0 || mayHideTheTime());
  }

  private void examine(Entry entry) {
    long time = Replay.latestCommitMicros(List.of(entry));
    if (entry.value() instanceof Value.Command) {
      advance(time, 1);
    } else if (after == 0 && time > micros) {
      // A replay stops at this split, but the children's commit times may be lower.
      after = time;
    }
  }

  /// @param commands how many commands have led from the previous commit time to this one
  private void advance(long commit, long commands) {
    if (commit <= previous) {
      return;
    }
    if (after > 0) {
      isFound |=
          (commit <= micros || commit - previous <= commands * Command.FROZEN_STEP)
              && mayHideTheTime()
              && reader.coverage().gaps(Gap.CLOCK).stream().noneMatch(gap -> gap.contains(commit));
    } else if (commit > micros) {
      after = commit;
    } else {
      before = Math.max(before, commit);
    }
    previous = commit;
  }

  /// Whether a correction at this point could have set the clock back past the time. The clock was
  /// ahead by at most the skipped period.
  private boolean mayHideTheTime() {
    return after - micros > RecoveryWindow.CLOCK_STEP_MAX && previous - (after - before) < micros;
  }
}
