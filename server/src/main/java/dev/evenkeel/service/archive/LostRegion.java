package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Table;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the state to restore from a timeline that nobody writes any more. Times are in µs since
/// the epoch. Methods block. Not thread-safe.
public final class LostRegion implements AutoCloseable {
  private final ArchiveReader reader;
  private final Coverage coverage;
  private final ArchivedCatalogue catalogue;
  private @Nullable SystemTableSnapshot newest;

  LostRegion(ArchiveReader reader, ScratchStore.Opener stores) {
    this.reader = reader;
    this.coverage = reader.coverage();
    this.catalogue = new ArchivedCatalogue(reader, stores);
  }

  /// An archive in a data directory has none, and neither has a timeline that was abandoned at
  /// once.
  boolean hasCatalogue() {
    return coverage.latest(ArchiveContext.SYSTEM) > 0 || coverage.lastSlot(SystemPartition.ID) > 0;
  }

  /// Returns the catalogue at the end of its archived log.
  ///
  /// @throws IOException if that log has a hole, because an earlier state could revive revoked
  ///   access
  public SystemTableSnapshot newest() throws IOException {
    if (newest == null) {
      LogEnd end = LogEnd.ofCatalogue(reader);
      if (end.slot() < coverage.lastSlot(end.group())) {
        throw reader.damage(describeHole(end.slot()));
      }
      newest = catalogue.at(end);
    }
    return newest;
  }

  private String describeHole(long slot) {
    String region = reader.archive().region();
    return "region "
        + region
        + " is missing the log of its catalogue after slot "
        + slot
        + damagedJournal().map(each -> ", and " + each).orElse("")
        + ". Repair the archive from a copy"
        + (slot == 0
            ? ""
            : ", or restore the older tables into a new cluster with 'evenkeel restore from SOURCE --region-id "
                + region
                + "'");
  }

  private Optional<String> damagedJournal() {
    return reader.unreadableJournals().stream()
        .findFirst()
        .map(name -> "archive object " + name + " is damaged");
  }

  /// Selects the state at a time.
  ///
  /// @param ledger with all its splits, because it is replayed beyond the time
  /// @throws ApiException if no table can be restored to that time
  public RegionState at(long micros, Partitioning ledger, long now) throws IOException {
    RecoveryWindow window = coverage.window(ArchiveContext.SYSTEM, ledger);
    if (micros > window.latest()) {
      throw ApiException.validation(
          "The archive covers region "
              + reader.archive().region()
              + " only up to "
              + time(window.latest()));
    }
    if (window.isInGap(micros)) {
      throw ApiException.validation(
          "The archive is missing the log of the catalogue or the ledger at "
              + time(micros)
              + ", or the cluster's clock was set back past it. Choose another time with --at, or omit --at");
    }
    String jump = reader.uncorrectedJump(micros, now);
    String clockError =
        jump.isEmpty() ? reader.clockError(ArchiveContext.SYSTEM, ledger, micros) : jump;
    if (!clockError.isEmpty()) {
      throw ApiException.validation("Cannot restore to " + time(micros) + ": " + clockError);
    }
    SystemTableSnapshot system = catalogue.at(micros);
    Map<Long, Backup.Moment> moments = new TreeMap<>();
    Map<Long, String> losses = new TreeMap<>();
    Map<Long, Partitioning> later = new HashMap<>();
    newest().tables().forEach(table -> later.put(table.id(), table.schema().partitioning()));
    for (Table table : served(system)) {
      Partitioning partitions = later.getOrDefault(table.id(), table.schema().partitioning());
      String loss = loss(partitions, ledger, micros);
      if (loss.isEmpty()) {
        moments.put(table.id(), Backup.Moment.of(reader.archive().region(), ledger, micros));
      } else {
        losses.put(table.id(), loss);
      }
    }
    List<String> warnings = new ArrayList<>(clockWarnings(window, micros, now));
    boolean isTimeDoubtful = !warnings.isEmpty();
    warnings.addAll(reader.skippedSnapshots());
    return new RegionState(
        system, moments, losses, time(micros), micros, isTimeDoubtful, true, warnings);
  }

  /// Explains why a table cannot be restored to a time, or returns an empty string.
  private String loss(Partitioning table, Partitioning ledger, long micros) throws IOException {
    if (coverage.window(table, ledger).isInGap(micros)) {
      return "the archive is missing its log at that time";
    }
    long until =
        coverage.latest(table) >= micros
            ? micros
            : LogEnd.earliest(LogEnd.of(reader, table)).completeUntil();
    return until < micros
        ? "the archive has its log only up to " + time(until)
        : FrozenCommits.find(reader, table, micros);
  }

  /// The region may have been lost before it could archive the correction of its clock.
  private List<String> clockWarnings(RecoveryWindow window, long micros, long now) {
    if (window.latest() - now > RecoveryWindow.CLOCK_STEP_MAX && !window.isInGap(now)) {
      return List.of("the region's clock was ahead, so writes before that time may be missing");
    }
    return Gap.merged(coverage.gaps(Gap.SKIPPED)).stream()
        .filter(gap -> gap.contains(micros))
        .map(gap ->
            "the region's clock skipped from "
                + time(gap.from())
                + " to "
                + time(gap.to())
                + ", so unless the region was down then, writes before that time may be missing")
        .toList();
  }

  /// Selects the state at the end of the archived logs.
  public RegionState latest(Partitioning ledger, long now) throws IOException {
    List<Table> tables = served(newest());
    List<LogEnd> ofLedger = LogEnd.of(reader, ledger);
    List<List<LogEnd>> found =
        reader.each(tables, table -> LogEnd.of(reader, table.schema().partitioning()));
    List<LogEnd> all = new ArrayList<>(ofLedger);
    Map<Long, List<LogEnd>> intact = new TreeMap<>();
    Map<Long, String> losses = new TreeMap<>();
    Set<Long> needed = new HashSet<>();
    for (int i = 0; i < tables.size(); i++) {
      Table table = tables.get(i);
      List<LogEnd> ends = found.get(i);
      Optional<LogEnd> broken = LogEnd.leaves(ends).stream().filter(LogEnd::isCutShort).findFirst();
      if (broken.isPresent()) {
        losses.put(
            table.id(),
            "the archive is missing the log of partition "
                + broken.get().group()
                + " after slot "
                + broken.get().slot()
                + "; try --at");
      } else {
        intact.put(table.id(), ends);
        all.addAll(ends);
        needed.addAll(table.schema().partitioning().numbers());
      }
    }
    long complete =
        Math.min(
            now,
            Math.min(coverage.latest(ArchiveContext.SYSTEM), LogEnd.earliest(all).completeUntil()));
    long settled =
        new RecoveryWindow(complete, coverage.ambiguousTimes())
            .upTo(complete - Coverage.LEDGER_LOOKAHEAD);
    FinalCut cut = new FinalCut(reader, all, group -> !needed.contains(group), settled);
    Backup.Moment moment = Backup.Moment.of(reader.archive().region(), ledger, complete);
    Map<Long, Backup.Moment> moments = new TreeMap<>();
    intact.forEach((id, ends) ->
        moments.put(
            id, moment.with(cut.of(Stream.concat(ends.stream(), ofLedger.stream()).toList()))));
    @Nullable Long known = complete < now && settled > 0 ? settled : null;
    return new RegionState(
        newest(),
        moments,
        losses,
        "the end of its archived log" + (known == null ? "" : " (" + time(known) + " or later)"),
        known,
        false,
        cut.isProven(),
        damageWarnings(cut, ofLedger));
  }

  private List<String> damageWarnings(FinalCut cut, List<LogEnd> ofLedger) {
    List<String> warnings = new ArrayList<>();
    if (!cut.isProven()) {
      warnings.add(
          "a recent part of the log is missing, so the last transactions may be incomplete");
    }
    if (LogEnd.leaves(ofLedger).stream()
        .anyMatch(end -> end.slot() < coverage.lastSlot(end.group()))) {
      warnings.add(
          "a part of the transaction ledger's log is missing, so the last writes may be left out");
    }
    damagedJournal().ifPresent(each -> warnings.add(each + ", so the last writes may be left out"));
    warnings.addAll(reader.skippedSnapshots());
    return warnings;
  }

  private static List<Table> served(SystemTableSnapshot system) {
    return system.tables().stream().filter(Table::servesClients).toList();
  }

  static String time(long micros) {
    return Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(micros)).toString();
  }

  @Override
  public void close() {
    reader.close();
  }
}
