package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.LedgerRecord;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.LogCut;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.replication.replica.ClockOffsets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A snapshot of the time ranges that the archive covers for a region's groups. Times are in µs
/// since the epoch.
public final class Coverage {
  /// Maximum difference between the region clocks of two nodes.
  static final long CLOCK_SKEW_MAX = 2 * TimeUnit.MICROSECONDS.convert(ClockOffsets.OFFSET_MAX);

  /// How much further the ledger is replayed than the tables. This margin guarantees that the
  /// ledger knows every transaction a partition has finished, despite clock skew. A transaction
  /// still undecided by then has not been applied anywhere and counts as not committed.
  public static final long LEDGER_LOOKAHEAD = 3 * CLOCK_SKEW_MAX;

  private final RegionArchive archive;
  private final ArchiveWatermarks watermarks = new ArchiveWatermarks();
  private final Map<Long, List<Gap>> gaps;
  private final List<JournalObject> journals;
  private final boolean hasDamagedWatermarks;

  /// Blocks. Reads the watermarks first, because a gap is always written before any watermark past
  /// it.
  public Coverage(RegionArchive archive) throws IOException {
    this(archive, JournalObject.list(archive, archive.layout().journals()));
  }

  private Coverage(RegionArchive archive, List<JournalObject> journals) throws IOException {
    this.archive = archive;
    this.journals = journals;
    watermarks.read(archive, journals);
    hasDamagedWatermarks = !watermarks.read(archive) && journals.isEmpty();
    gaps = Gap.all(archive).stream().collect(Collectors.groupingBy(Gap::group));
  }

  /// Reads the coverage of a timeline that this cluster does not write. Cluster version 2 has only
  /// one copy of a node's watermarks, so they are estimated if it is damaged.
  static Coverage ofLostRegion(RegionArchive archive) throws IOException {
    Coverage coverage = new Coverage(archive, UncompactedJournals.list(archive));
    if (coverage.hasDamagedWatermarks) {
      coverage.watermarks.addAll(EstimatedWatermarks.of(archive));
    }
    return coverage;
  }

  /// Whether the ends of the logs are estimated; see [#ofLostRegion].
  public boolean isEstimated() {
    return hasDamagedWatermarks;
  }

  List<JournalObject> journals() {
    return journals;
  }

  ArchiveWatermarks watermarks() {
    return watermarks;
  }

  /// Returns the highest slot that is known to have been archived.
  long lastSlot(long group) {
    return gaps(group).stream().mapToLong(Gap::slot).reduce(watermarks.of(group).slot(), Math::max);
  }

  /// Whether the group's archive starts with a snapshot instead of with its first entry.
  boolean startsWithGap(long group) {
    return gaps(group).stream().anyMatch(gap -> gap.slot() == 0);
  }

  /// Whether the group was split from one that this timeline has archived. Otherwise its first
  /// snapshot is where the timeline begins, whatever the time of the split suggests.
  boolean hasParent(Partitioning table, long group) {
    @Nullable Split origin = table.origin(group);
    return origin != null
        && lastSlot(origin.parent()) > 0
        && gaps(origin.parent()).stream().noneMatch(gap -> gap.slot() == 0 && gap.to() == Gap.OPEN);
  }

  RegionArchive archive() {
    return archive;
  }

  List<Gap> gaps(long group) {
    return gaps.getOrDefault(group, List.of());
  }

  /// Returns the time up to which the group is known to have committed nothing after the given
  /// slot.
  long quietUntil(long group, long slot) {
    ArchiveWatermarks.Watermark mark = watermarks.of(group);
    long until = mark.slot() <= slot ? mark.micros() : 0;
    for (Gap gap : gaps(group)) {
      until = gap.slot() > 0 && gap.slot() <= slot ? Math.max(until, gap.from()) : until;
    }
    return until;
  }

  /// Like [#quietUntil], but also consults the earlier watermarks. In a damaged archive or an
  /// unfinished copy, the latest one may name entries that are missing. Blocks.
  long provenQuietUntil(long group, long slot) throws IOException {
    long until = quietUntil(group, slot);
    ArchiveWatermarks.Watermark latest = watermarks.of(group);
    if (latest.slot() > slot) {
      for (List<JournalObject> journal : JournalObject.byNode(journals)) {
        long micros = ArchiveWatermarks.lastUpTo(archive, journal, group, slot).micros();
        // An earlier watermark with a later time comes from a clock that was ahead.
        until = micros <= latest.micros() ? Math.max(until, micros) : until;
      }
    }
    return until;
  }

  /// Returns the last slot that belongs to the given time according to the gaps, or
  /// `Long.MAX_VALUE` if no gap limits it. A table that is being deleted may still accept writes
  /// after the gap that ends its log, and their commit times may precede that gap.
  long lastSlotAt(long group, long micros) {
    return gaps(group).stream()
        .filter(gap -> gap.slot() > 0 && gap.from() >= micros)
        .mapToLong(Gap::slot)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /// Whether all partitions of a table are archived up to the end of their logs.
  boolean hasEnd(Partitioning table) {
    return table.groups().stream()
        .allMatch(group -> gaps(group).stream().anyMatch(gap -> gap.to() == Gap.OPEN));
  }

  /// Returns the time up to which all partitions of a table are archived, or 0 if one has nothing
  /// archived yet.
  public long latest(Partitioning table) {
    return table.groups().stream().mapToLong(group -> latest(table, group)).min().orElse(0);
  }

  /// Returns the time up to which one group is archived. A new split child with nothing archived is
  /// covered by its parent. A group that has since been split is covered by its children.
  private long latest(Partitioning table, long group) {
    @Nullable Split origin = table.origin(group);
    long known = quietUntil(group, Long.MAX_VALUE);
    return known == 0 && origin != null
        ? latest(table, origin.parent())
        : Math.max(known, latestOfChildren(table, group));
  }

  private long latestOfChildren(Partitioning table, long group) {
    @Nullable Split end = table.end(group);
    return end == null
        ? 0
        : end.children().stream()
            .mapToLong(child -> quietUntil(child, Long.MAX_VALUE))
            .min()
            .orElse(0);
  }

  /// Returns the times to which a table can be restored, including the outcomes of its
  /// transactions. Blocks.
  public RecoveryWindow window(Partitioning table, Partitioning ledger) throws IOException {
    List<RecoveryWindow.Span> spans = spans(table, 0);
    spans.addAll(spans(ledger, LEDGER_LOOKAHEAD));
    spans.addAll(ambiguousTimes());
    return new RecoveryWindow(
        Math.clamp(latest(ledger) - LEDGER_LOOKAHEAD, 0, latest(table)), spans);
  }

  List<RecoveryWindow.Span> ambiguousTimes() {
    return gaps(Gap.CLOCK).stream()
        .map(gap -> new RecoveryWindow.Span(gap.from(), gap.to()))
        .toList();
  }

  /// Whether a table's logs have been archived up to a moment.
  public boolean hasReached(Partitioning table, Backup.Moment moment) {
    @Nullable LogCut cut = moment.cut();
    return cut == null
        ? latest(table) >= moment.micros()
        : table.groups().stream()
            .filter(cut::endsIn)
            .allMatch(group -> lastSlot(group) >= cut.lastSlot(group));
  }

  /// Names a gap that prevents the rebuild of a table, or returns an empty string. Blocks.
  String loss(Partitioning table, Backup.Moment moment) throws IOException {
    @Nullable LogCut cut = moment.cut();
    if (cut == null) {
      return window(table, LedgerRecord.after(moment.ledger(), moment.ledgerSplits()))
              .isInGap(moment.micros())
          ? "the archive has no log for that time, or the cluster's clock was set back past it"
          : "";
    }
    for (long group : cut.slots().keySet()) {
      for (Gap gap : gaps(group)) {
        if (gap.slot() < cut.lastSlot(group) && endsAfter(gap, cut)) {
          return "the log of partition " + group + " after slot " + gap.slot() + " is lost";
        }
      }
    }
    return "";
  }

  private boolean endsAfter(Gap gap, LogCut cut) throws IOException {
    return gap.to() == Gap.OPEN
        || archive.group(gap.group()).snapshots().stream()
            .filter(each -> each.micros() >= gap.to() && each.slot() > gap.slot())
            .limit(1)
            .anyMatch(each ->
                each.slot() > cut.lastSlot(gap.group())
                    || (each.micros() > cut.commitMicros() && !ReservedGroups.has(gap.group())));
  }

  List<RecoveryWindow.Span> spans(Partitioning table, long earlier) throws IOException {
    List<RecoveryWindow.Span> spans = new ArrayList<>();
    for (long group : table.numbers()) {
      for (Gap gap : gaps(group)) {
        long to = gap.to() == Gap.OPEN ? archive.replacedFrom(table, group) : gap.to();
        spans.add(new RecoveryWindow.Span(gap.from() - earlier, to - earlier));
      }
    }
    return spans;
  }
}
