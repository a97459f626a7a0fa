package dev.evenkeel.node;

import dev.evenkeel.api.Arns;
import dev.evenkeel.archive.ArchivedRegions;
import dev.evenkeel.autoadmin.Autoadmin;
import dev.evenkeel.autoadmin.LedgerOpening;
import dev.evenkeel.catalogue.Backups;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.FormerSystem;
import dev.evenkeel.catalogue.Scalings;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.Derivation;
import dev.evenkeel.model.Expiry;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.ProvisionedUnits;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Scaling;
import dev.evenkeel.model.StreamSettings;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.model.TableStreams;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Brings the tables of another region back into this one, out of the archive that both use.
final class RegionRestoration {
  /// By how much the clocks of nodes may differ.
  private static final long CLOCKS_MICROS = 1_000_000;

  private final Environment environment;
  private final Catalogue catalogue;
  private final Autoadmin autoadmin;
  private final ArchivedRegions archive;
  private final Arns arns;

  /// This region's own id.
  private final String own;

  RegionRestoration(
      Environment environment,
      Catalogue catalogue,
      Autoadmin autoadmin,
      ArchivedRegions archive,
      Arns arns,
      String own) {
    this.environment = environment;
    this.catalogue = catalogue;
    this.autoadmin = autoadmin;
    this.archive = archive;
    this.arns = arns;
    this.own = own;
  }

  /// Begins with all tables that the region had; they become ACTIVE one after the other. Those that
  /// this region has by now are left alone, so this may be called again.
  ///
  /// @param region id of the other region; empty where there is only one
  /// @param atMillis when its tables were as they are to be, ms since 1970; null: as late as
  ///   possible
  /// @return what is done, or would be, for people
  String restore(String region, @Nullable Long atMillis, boolean isDry) throws IOException {
    ArchivedRegions.Found source = source(region);
    FormerSystem newest = system(source, source.latestMicros());
    long latest = latest(source, newest);
    long micros = atMillis == null ? latest : TimeUnit.MILLISECONDS.toMicros(atMillis);
    if (micros > latest) {
      throw ApiException.validation(
          "The archive has region " + source.id() + " up to " + time(latest) + " only");
    }
    FormerSystem system = system(source, micros);
    if (system.tables().isEmpty()) {
      throw ApiException.validation("Region " + source.id() + " had no tables at " + time(micros));
    }
    Partitioning ledger = LedgerOpening.decide(system, 1);
    requireLog(source, system, ledger, micros);
    Backup.Moment moment = new Backup.Moment(source.id(), ledger.begun(), micros);
    List<String> names = new ArrayList<>();
    for (Table table : system.tables()) {
      if (table.servesItems() && catalogue.find(table.name()) == null) {
        names.add(table.name());
        if (!isDry) {
          begin(table, moment, new Scalings(system));
        }
      }
    }
    if (!isDry) {
      inherit(newest);
    }
    return (isDry ? "would restore " : "restores ")
        + (names.size() == 1 ? "1 table" : names.size() + " tables")
        + " of region "
        + source.id()
        + " as of "
        + time(micros)
        + (names.isEmpty() ? "" : ": " + String.join(", ", names));
  }

  /// The backups that the region had at its end lie in the same archive.
  private void inherit(FormerSystem system) {
    for (Backup backup : new Backups(system).all()) {
      if (backup.moment() == null && backup.state() == Backup.State.AVAILABLE) {
        autoadmin.backups().add(backup.inherited());
      }
    }
  }

  private static void requireLog(
      ArchivedRegions.Found source, FormerSystem system, Partitioning ledger, long micros)
      throws IOException {
    for (Table table : system.tables()) {
      if (table.servesItems()
          && source.coverage().window(table.schema().partitioning(), ledger).lacks(micros)) {
        throw ApiException.validation(
            "The archive lacks the log of table "
                + table.name()
                + " at "
                + time(micros)
                + ": it was full or away for too long. Choose a time before or after that (--at)");
      }
    }
  }

  private FormerSystem system(ArchivedRegions.Found source, long micros) throws IOException {
    return new FormerSystem(archive.system(source, micros));
  }

  /// One time for all tables, at which the ledger can tell what became of every transaction. Of one
  /// that was made a moment before the end nothing may be there: then the time is before it.
  private static long latest(ArchivedRegions.Found source, FormerSystem system) throws IOException {
    Partitioning ledger = LedgerOpening.decide(system, 1);
    long latest = source.latestMicros();
    for (Table table : system.tables()) {
      if (table.servesItems()) {
        long known = source.coverage().window(table.schema().partitioning(), ledger).latest();
        long made = TimeUnit.MILLISECONDS.toMicros(table.identity().createdMillis());
        latest = Math.min(latest, known == 0 ? made - CLOCKS_MICROS : known);
      }
    }
    return latest;
  }

  private static Instant time(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
  }

  private ArchivedRegions.Found source(String region) throws IOException {
    List<ArchivedRegions.Found> others =
        archive.all().stream()
            .filter(each -> !each.id().equals(own))
            .sorted(Comparator.comparingLong(ArchivedRegions.Found::latestMicros).reversed())
            .toList();
    List<ArchivedRegions.Found> meant =
        region.isEmpty()
            ? used(others)
            : others.stream().filter(each -> each.id().equals(region)).toList();
    if (meant.size() == 1) {
      return meant.getFirst();
    }
    if (others.isEmpty()) {
      throw ApiException.validation(
          "The archive has no other region: was the lost one started with this --archive?");
    }
    throw ApiException.validation(
        "Which region? The archive has "
            + String.join(
                ", ",
                others.stream()
                    .map(each -> each.id() + " (up to " + time(each.latestMicros()) + ")")
                    .toList()));
  }

  /// Of several, those without tables are not meant: every start that came to nothing leaves one.
  private List<ArchivedRegions.Found> used(List<ArchivedRegions.Found> regions) throws IOException {
    List<ArchivedRegions.Found> used = new ArrayList<>();
    for (ArchivedRegions.Found each : regions) {
      if (regions.size() == 1 || !system(each, each.latestMicros()).tables().isEmpty()) {
        used.add(each);
      }
    }
    return used;
  }

  private void begin(Table source, Backup.Moment moment, Scalings former) {
    long now = environment.clock().wallMillis();
    Backup backup = Backup.asOf(moment, Backup.newId(now, source.id()), source, now);
    autoadmin.backups().add(backup);
    int count = Math.min(source.schema().partitioning().count(), Partitioning.COUNT_MAX);
    TableSchema schema =
        new TableSchema(
                catalogue.newTableId(count),
                source.name(),
                source.schema().keys(),
                source.schema().localIndexes())
            .divided(count);
    Table.Identity identity =
        new Table.Identity(
            schema,
            source.identity().uuid(),
            arns.table(source.name()),
            source.identity().createdMillis());
    Table table =
        new Table(
            identity,
            source.definitions(),
            source.settings().applied(now),
            derivation(source.derivation(), now),
            source.tags(),
            source.policy(),
            Table.Status.CREATING,
            Restoration.begun(backup, "", source.arn(), moment.micros() / 1_000));
    if (catalogue.create(table)) {
      ProvisionedUnits.of(table).forEach(units -> scale(units, source, former));
    }
  }

  /// As the same table, or its index of the same name, did.
  private void scale(ProvisionedUnits units, Table source, Scalings former) {
    @Nullable TableIndex index = units.index();
    ProvisionedUnits before =
        new ProvisionedUnits(
            source, index == null ? null : source.derivation().index(index.name()), units.writes());
    Scaling scaling = former.find(before);
    if (scaling.target() != null) {
      autoadmin.scalings().change(units, _ -> scaling);
    }
  }

  /// Indexes are filled anew, a stream begins anew, and what expires is looked for anew.
  private Derivation derivation(Derivation source, long now) {
    Derivation next = Derivation.NONE;
    for (TableIndex index : source.globalIndexes()) {
      if (index.status() != TableIndex.Status.DELETING) {
        int count = Math.min(index.definition().partitioning().count(), Partitioning.COUNT_MAX);
        next =
            next.plus(
                TableIndex.creating(
                    index.definition().numbered(catalogue.newTableId(count), count),
                    index.capacity()));
      }
    }
    @Nullable StreamSettings stream = source.streams().current();
    if (stream != null) {
      next = next.withStreams(TableStreams.NONE.with(stream.view(), now));
    }
    @Nullable String attribute = source.expiryAttribute();
    return attribute == null
        ? next
        : next.withExpiry(new Expiry(attribute, Expiry.Status.ENABLING));
  }
}
