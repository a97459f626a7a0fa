package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Checks that a table's archived snapshots and logs can restore every time that its recovery
/// window promises. Changes nothing. Blocks. Not thread-safe.
final class TableAudit {
  private final ArchiveReader reader;
  private final Partitioning table;
  private final long sinceMicros;
  private final long settledMicros;
  private final Sample sample;
  private final RecoveryWindow window;
  private final List<Damage> found = new ArrayList<>();

  /// Selects the objects whose contents are read. The others are checked by name.
  interface Sample {
    /// @param micros the time of the object's data
    boolean includes(String name, long micros);
  }

  /// Times that depend on a damaged object, and that no gap records yet.
  ///
  /// @param gap ends at [Gap#OPEN] if no snapshot follows
  /// @param isReplaced whether only a snapshot is damaged, and those times can still be restored
  ///   from an earlier one
  record Damage(Gap gap, String cause, boolean isReplaced) {}

  /// The last slot of an intact log, and the last time that it covers.
  private record End(long slot, long micros) {}

  /// @param sinceMicros the earliest time that must be restorable
  /// @param settledMicros the children of later splits are skipped, because their parent's last
  ///   entries may not be archived yet
  TableAudit(
      ArchiveReader reader, Partitioning table, long sinceMicros, long settledMicros, Sample sample)
      throws IOException {
    this.reader = reader;
    this.table = table;
    this.sinceMicros = sinceMicros;
    this.settledMicros = settledMicros;
    this.sample = sample;
    this.window =
        new RecoveryWindow(reader.coverage().latest(table), reader.coverage().spans(table, 0));
  }

  List<Damage> run() throws IOException {
    if (window.latest() > 0) {
      for (long group : new Partitioning(table.table(), table.initialCount()).groups()) {
        audit(group, new End(0, 0));
      }
    }
    return found;
  }

  /// Audits a group and its descendants.
  ///
  /// @param start where its log begins, or null if its parent cannot provide its initial state
  private void audit(long group, @Nullable End start) throws IOException {
    @Nullable Split split = table.end(group);
    long until = reader.archive().replacedFrom(table, group);
    @Nullable End end =
        until <= sinceMicros || (split != null && predatesArchive(split))
            ? null
            : walk(group, start, until);
    if (split != null
        && split.state() != Split.State.PLANNED
        && TimeUnit.MILLISECONDS.toMicros(split.millis()) <= settledMicros) {
      for (long child : split.children()) {
        audit(child, end);
      }
    }
  }

  /// Whether archiving began with the snapshots of a split's descendants.
  private boolean predatesArchive(Split split) {
    return split.children().stream()
        .anyMatch(child -> {
          @Nullable Split next = table.end(child);
          return reader.coverage().startsWithGap(child) || (next != null && predatesArchive(next));
        });
  }

  /// Checks one group's restorable times, from snapshot to snapshot.
  ///
  /// @param until the time from which the group's children no longer need it
  /// @return null if the log does not reach its end
  private @Nullable End walk(long group, @Nullable End start, long until) throws IOException {
    SnapshotChoice choice = SnapshotChoice.ofAll(reader, group);
    List<PartitionSnapshot> snapshots = choice.snapshots();
    if (start == null && snapshots.isEmpty()) {
      if (table.has(group) && reader.coverage().lastSlot(group) > 0) {
        long absentUntil = new ArchiveRequirement(table, 0, false).absentUntil(group);
        found.add(
            new Damage(new Gap(group, 0, absentUntil, Gap.OPEN), "it has no snapshot", false));
      }
      return null;
    }
    long time =
        window.from(
            start == null ? Math.max(sinceMicros, snapshots.getFirst().micros()) : sinceMicros);
    while (time < until) {
      long at = time;
      int earlier = (int) snapshots.stream().filter(each -> each.micros() <= at).count();
      @Nullable PartitionSnapshot next = earlier < snapshots.size() ? snapshots.get(earlier) : null;
      Segment segment = new Segment(group, next);
      boolean isIntact =
          earlier == 0
              ? segment.check(Objects.requireNonNull(start), null)
              : segment.check(choice.endingWith(snapshots.get(earlier - 1)), start);
      long firstLost = Math.max(segment.end.micros, time) + 1;
      if (!isIntact && window.isInGap(firstLost)) {
        time = window.from(firstLost);
        continue;
      }
      // A snapshot can be newer than the reader's view of the log, and so than the window.
      if (!isIntact
          && (next == null || (next.micros() > firstLost && firstLost <= window.latest()))) {
        found.add(
            new Damage(
                new Gap(
                    group,
                    segment.end.slot,
                    segment.end.micros,
                    next == null ? Gap.OPEN : next.micros()),
                segment.problem,
                false));
      }
      if (next == null) {
        return isIntact ? segment.end : null;
      }
      time = window.from(next.micros());
    }
    return null;
  }

  /// A snapshot or the start of a log, and the entries up to the next snapshot.
  private final class Segment {
    private final ArchivedHistory history;
    private final @Nullable PartitionSnapshot next;

    /// How far the segment is intact.
    private End end = new End(0, 0);

    private String problem = "";

    Segment(long group, @Nullable PartitionSnapshot next) {
      this.history = reader.history(group);
      this.next = next;
    }

    /// Checks the latest snapshot of a choice, or what a restore would use in its place.
    ///
    /// @param start where the group's log begins, or null if a restore cannot start there
    boolean check(SnapshotChoice choice, @Nullable End start) throws IOException {
      PartitionSnapshot latest = Objects.requireNonNull(choice.latest());
      List<String> damage = new ArrayList<>();
      @Nullable PartitionSnapshot base =
          choice.use(
              each -> history.check(each, name -> sample.includes(name, each.micros())),
              damage::add);
      boolean isIntact =
          base != null
              ? check(new End(base.slot(), base.micros()), base.chain())
              : start != null && choice.leadsTo(0, latest) && check(start, null);
      if (damage.isEmpty()) {
        return isIntact;
      }
      if (end.slot < latest.slot() || (base == null && start == null)) {
        end = new End(0, Math.max(0, latest.micros() - 1));
        problem = damage.getFirst();
        return false;
      }
      Gap times =
          new Gap(history.group(), 0, latest.micros(), next == null ? Gap.OPEN : next.micros());
      found.add(new Damage(times, damage.getFirst(), true));
      return isIntact;
    }

    boolean check(End from, @Nullable HashChain chainAtStart) throws IOException {
      long group = history.group();
      long last = next == null ? reader.coverage().lastSlot(group) : next.slot();
      ChainCheck chain = new ChainCheck(group, from.slot, chainAtStart);
      end = from;
      try {
        for (LogBatch batch :
            history.plan(from.slot, each -> next != null && each.last() >= last)) {
          if (sample.includes(batch.name(history.directory()), batch.micros())) {
            chain.advance(history.read(batch));
          } else {
            chain.advance(batch);
          }
          end = new End(batch.last(), Math.max(end.micros, batch.micros()));
        }
      } catch (DamagedObjectException e) {
        problem = String.valueOf(e.getMessage());
      }
      boolean isIntact = end.slot >= last;
      if (!isIntact && problem.isEmpty()) {
        problem = "its log is missing after slot " + end.slot;
      }
      end = new End(end.slot, Math.max(end.micros, reader.coverage().quietUntil(group, end.slot)));
      return isIntact;
    }
  }
}
