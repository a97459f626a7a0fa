package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.task.Prefetch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Selects what to restore from a timeline in a [ForeignArchive]. Its cluster may still be writing,
/// and any object may not have arrived yet, so only an unbroken log counts. Times are in µs since
/// the epoch. Methods block.
public final class ForeignRegion implements AutoCloseable {
  private static final long SECOND = 1_000_000;

  private final ArchiveReader reader;
  private final ArchivedCatalogue catalogue;

  /// A time to which tables can be restored.
  ///
  /// @param missing what keeps them from a later time
  /// @param isBehind whether the archive shows that the missing part has existed
  public record Reach(long micros, String missing, boolean isBehind) {
    public String time() {
      return LostRegion.time(micros);
    }

    /// Returns the time, and the reason if the source should reach further.
    public String describe() {
      return "as of " + time() + (isBehind ? ", because the source is missing " + missing : "");
    }
  }

  ForeignRegion(ArchiveReader reader, ScratchStore.Opener stores) {
    this.reader = reader;
    this.catalogue = new ArchivedCatalogue(reader, stores);
  }

  /// Returns the catalogue at the end of its unbroken log.
  public SystemTableSnapshot newest() throws IOException {
    LogEnd end = LogEnd.ofCatalogue(reader);
    if (end.slot() == 0) {
      throw reader.damage("it is missing " + end.missing("the catalogue"));
    }
    return catalogue.at(end);
  }

  /// Returns nothing if the catalogue's history, which is kept for only a day, does not include the
  /// time.
  public Optional<SystemTableSnapshot> catalogueAt(long micros) throws IOException {
    return catalogueReach(micros).micros < micros
        ? Optional.empty()
        : Optional.of(catalogue.at(micros));
  }

  /// Returns the latest time, up to the given one, at which the catalogue is known.
  public Reach catalogueReach(long microsMax) throws IOException {
    return limit(new Reach(microsMax, "", false), "the catalogue", ArchiveContext.SYSTEM, 0);
  }

  /// Returns the latest time, up to the given one, to which all tables can be restored. It is 0 if
  /// there is none.
  public Reach reach(List<Table> tables, Partitioning ledger, long microsMax) throws IOException {
    Reach reach = new Reach(microsMax, "", false);
    // An earlier time may need an earlier snapshot, and with it a part of the log that has not been
    // checked.
    for (long before = -1; reach.micros != before && reach.micros > 0; ) {
      before = reach.micros;
      reach = limit(reach, "the transaction ledger", ledger, Coverage.LEDGER_LOOKAHEAD);
      for (Table table : tables) {
        Partitioning partitions = table.schema().partitioning();
        reach = limit(reach, "table " + table.name(), partitions, 0);
        reach =
            earlier(
                reach,
                new RecoveryWindow(0, reader.coverage().ambiguousTimes()).upTo(reach.micros),
                "the real times of later writes, since its clock was set back ('evenkeel restore region' and backups do not need them)",
                true);
        reach =
            earlier(
                reach,
                reader.coverage().window(partitions, ledger).upTo(reach.micros),
                "a part of the history of table "
                    + table.name()
                    + " that its cluster did not archive",
                true);
      }
    }
    return reach;
  }

  /// @param lookahead how much further this log must reach
  private Reach limit(Reach wanted, String subject, Partitioning table, long lookahead)
      throws IOException {
    LogEnd end = LogEnd.earliest(LogEnd.of(reader, table, wanted.micros + lookahead));
    return earlier(wanted, end.completeUntil() - lookahead, end.missing(subject), end.isCutShort());
  }

  private static Reach earlier(Reach reach, long micros, String missing, boolean isBehind) {
    return micros >= reach.micros || reach.micros == 0
        ? reach
        : new Reach(Math.max(0, micros) / SECOND * SECOND, missing, isBehind);
  }

  /// Whether the table's archived log has commits after the time.
  public boolean hasWritesAfter(Table table, long micros) throws IOException {
    return LogEnd.of(reader, table.schema().partitioning()).stream()
        .anyMatch(end -> end.commitMicros() > micros);
  }

  /// @throws IOException if the clock of the source makes the time ambiguous
  public void requireUnambiguous(Table table, Partitioning ledger, long micros) throws IOException {
    String error = reader.clockError(table.schema().partitioning(), ledger, micros);
    if (!error.isEmpty()) {
      throw new IOException(error);
    }
  }

  /// @throws IOException if the clock of the source has jumped over the time, and is still ahead
  public void requireNotSkipped(long micros, long nowMicros) throws IOException {
    String error = reader.uncorrectedJump(micros, nowMicros);
    if (!error.isEmpty()) {
      throw new IOException(error);
    }
  }

  /// Returns a warning for each snapshot that has been found incomplete or damaged so far.
  public List<String> skippedSnapshots() {
    return reader.skippedSnapshots();
  }

  /// Describes something for each of several tables or backups, a few at a time.
  public <K> List<String> describeEach(List<K> keys, Prefetch.Fetcher<K, String> description)
      throws IOException {
    return reader.each(keys, description);
  }

  /// @throws DamagedObjectException naming an object that is missing
  public void requireComplete(Backup backup) throws IOException {
    for (Backup.Part part : backup.parts()) {
      ChunkedObject.check(reader.archive().objects(), part.prefix(), part.chunks(), _ -> false);
    }
  }

  @Override
  public void close() {
    reader.close();
  }
}
