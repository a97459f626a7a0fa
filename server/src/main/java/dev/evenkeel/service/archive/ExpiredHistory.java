package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.Candidate;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the log batches, snapshots and gaps that no restorable time depends on. Times are in µs
/// since the epoch. Methods block. Not thread-safe.
///
/// A table is one candidate, whose boundary is a time. A group that is no longer archived is a
/// candidate of its own, because the catalogue may not know its table any more.
final class ExpiredHistory {
  private final ArchiveContext context;
  private final LongSupplier referenceMicros;
  private final BooleanSupplier isStopped;

  /// The damage for which an audit was last requested.
  private String reported = "";

  /// @param referenceMicros supplies the time from which scrub needs the history of every partition
  ExpiredHistory(ArchiveContext context, LongSupplier referenceMicros, BooleanSupplier isStopped) {
    this.context = context;
    this.referenceMicros = referenceMicros;
    this.isStopped = isStopped;
  }

  /// @param isAnyKept whether an operator has kept some history; may block
  void sweep(DeferredDeletion deletion, RegionArchive archive, BooleanSupplier isAnyKept)
      throws IOException {
    HistoryNeeds needs = needs(archive);
    Map<Long, List<Gap>> gaps =
        Gap.all(archive).stream().collect(Collectors.groupingBy(needs::groupOf));
    SortedSet<Long> groups = new TreeSet<>(gaps.keySet());
    for (String root : List.of(archive.layout().logs(), archive.layout().pairs())) {
      groups.addAll(Listing.numberedDirectories(archive.objects(), root));
    }
    SortedMap<Long, List<Long>> byTable = new TreeMap<>();
    SortedSet<Long> unneeded = new TreeSet<>();
    for (long group : groups) {
      HistoryNeeds.@Nullable Need need = needs.of(group);
      if (need == null) {
        unneeded.add(group);
      } else {
        byTable.computeIfAbsent(need.table().table(), _ -> new ArrayList<>()).add(group);
      }
    }
    Sweep sweep = new Sweep(archive, gaps, isAnyKept);
    List<Candidate> candidates = new ArrayList<>();
    for (List<Long> ofTable : byTable.values()) {
      sweep.ofTable(needs, ofTable).ifPresent(candidates::add);
    }
    ended(archive, unneeded, needs.retainedFrom())
        .forEach((group, since) -> sweep.ofGroup(group, since).ifPresent(candidates::add));
    try {
      deletion.sweep(id -> !DeletionMarks.isBackup(id), candidates, _ -> true);
    } finally {
      // Write last, so that a full archive does not prevent the deletions.
      for (long group : unneeded) {
        String name = ArchiveLayout.joined(group, context.time().wallMicros());
        archive.objects().put(archive.layout().unneeded() + name, new byte[0]);
      }
    }
  }

  private HistoryNeeds needs(RegionArchive archive) {
    return new HistoryNeeds(context, archive.region(), referenceMicros.getAsLong());
  }

  /// Tracks groups whose table was deleted or is no longer archived. Their retention period starts
  /// when this is first detected, because their last change may be long ago.
  ///
  /// @param unneeded these groups; those whose start the archive has recorded are removed
  /// @return the groups whose retention period has ended, each with the start of that period
  private static SortedMap<Long, Long> ended(RegionArchive archive, Set<Long> unneeded, long cutoff)
      throws IOException {
    String directory = archive.layout().unneeded();
    SortedMap<Long, Long> ended = new TreeMap<>();
    for (long[] start : Listing.numbers(archive.objects(), directory, 2)) {
      if (!unneeded.remove(start[0])) {
        archive.objects().delete(List.of(directory + ArchiveLayout.joined(start)));
      } else if (start[1] < cutoff) {
        ended.put(start[0], start[1]);
      }
    }
    return ended;
  }

  /// The candidates of one sweep.
  private final class Sweep {
    private final RegionArchive archive;
    private final Map<Long, List<Gap>> gaps;

    /// Restoring kept history needs the ledger and the catalogue of its time, and its table may be
    /// deleted later. So while any history is kept, only that of other archived tables is deleted.
    private final BooleanSupplier isAnyKept;

    private final boolean wasAnyKept;

    Sweep(RegionArchive archive, Map<Long, List<Gap>> gaps, BooleanSupplier isAnyKept) {
      this.archive = archive;
      this.gaps = gaps;
      this.isAnyKept = isAnyKept;
      this.wasAnyKept = isAnyKept.getAsBoolean();
    }

    Optional<Candidate> ofTable(HistoryNeeds needs, List<Long> groups) throws IOException {
      HistoryNeeds.Need any = Objects.requireNonNull(needs.of(groups.getFirst()));
      boolean isShared = ReservedGroups.has(any.table().table());
      if (isShared && wasAnyKept) {
        return Optional.empty();
      }
      long boundary = -1;
      for (long group : groups) {
        requireRunning();
        @Nullable Trim trim = find(needs, group, Long.MAX_VALUE);
        boundary = Math.max(boundary, trim == null ? -1 : trim.micros());
        for (Gap gap : gapsBefore(group, cutoff(needs, group, Long.MAX_VALUE))) {
          boundary = Math.max(boundary, gap.to() + 1);
        }
      }
      return boundary < 0
          ? Optional.empty()
          : Optional.of(
              new Candidate(
                  "history-" + any.table().table(),
                  "the history of " + any.name(),
                  boundary,
                  due -> {
                    if (!isShared || !isAnyKept.getAsBoolean()) {
                      trim(groups, due);
                    }
                  }));
    }

    Optional<Candidate> ofGroup(long group, long sinceMicros) {
      @Nullable Table owner = context.catalogue().owner(group);
      return wasAnyKept
          ? Optional.empty()
          : Optional.of(
              new Candidate(
                  "partition-" + group,
                  "all history of a partition of "
                      + (owner == null
                          ? "a table that was deleted"
                          : "table " + owner.name() + ", whose archiving ended")
                      + " by "
                      + LostRegion.time(sinceMicros),
                  Candidate.WHOLE,
                  _ -> {
                    List<String> objects = archive.group(group).objects();
                    if (needs(archive).of(group) == null && !isAnyKept.getAsBoolean()) {
                      archive.objects().delete(objects);
                      deleteGaps(gaps.getOrDefault(group, List.of()));
                    }
                  }));
    }

    /// Deletes what a table's groups need only for times before the given one. A damaged snapshot
    /// holds up only its own group.
    private void trim(List<Long> groups, long micros) throws IOException {
      HistoryNeeds before = needs(archive);
      SortedMap<Long, Optional<Trim>> verified = new TreeMap<>();
      @Nullable String damage = null;
      for (long group : groups) {
        requireRunning();
        @Nullable Trim trim = find(before, group, micros);
        try {
          if (trim != null) {
            trim.readBack();
          }
          verified.put(group, Optional.ofNullable(trim));
        } catch (DamagedObjectException e) {
          damage = e.getMessage();
        }
      }
      // Reading the snapshots can take hours, during which a restore may have begun.
      HistoryNeeds after = needs(archive);
      for (Map.Entry<Long, Optional<Trim>> each : verified.entrySet()) {
        long group = each.getKey();
        long cutoff = cutoff(after, group, cutoff(before, group, micros));
        @Nullable Trim trim = each.getValue().orElse(null);
        if (trim != null && trim.micros() <= cutoff) {
          trim.delete();
        }
        deleteGaps(gapsBefore(group, cutoff));
      }
      if (damage != null) {
        onDamage(damage);
      }
    }

    private @Nullable Trim find(HistoryNeeds needs, long group, long microsMax) throws IOException {
      HistoryNeeds.@Nullable Need need = needs.of(group);
      return need == null
          ? null
          : Trim.find(archive, need.table(), group, cutoff(needs, group, microsMax));
    }

    /// A group that is no longer archived keeps everything until it expires as a whole.
    private static long cutoff(HistoryNeeds needs, long group, long microsMax) {
      HistoryNeeds.@Nullable Need need = needs.of(group);
      return need == null ? Long.MIN_VALUE : Math.min(microsMax, need.micros());
    }

    /// The audit raises the alarm and has a new snapshot taken, which will be the successor.
    private void onDamage(String damage) throws IOException {
      if (!reported.equals(damage)) {
        context.records().requestAudit();
        reported = damage;
      }
      throw new DamagedObjectException("older history is kept, because " + damage);
    }

    private List<Gap> gapsBefore(long group, long micros) {
      return gaps.getOrDefault(group, List.of()).stream().filter(gap -> gap.to() < micros).toList();
    }

    private void deleteGaps(List<Gap> ended) throws IOException {
      if (!ended.isEmpty()) {
        archive.objects().delete(ended.stream().map(gap -> gap.name(archive.layout())).toList());
      }
    }

    private void requireRunning() throws IOException {
      if (isStopped.getAsBoolean()) {
        throw new IOException("the node is shutting down");
      }
    }
  }
}
