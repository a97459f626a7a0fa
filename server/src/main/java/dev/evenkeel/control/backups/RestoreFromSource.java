package dev.evenkeel.control.backups;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.control.autoadmin.table.LedgerBootstrap;
import dev.evenkeel.data.admin.RestoreReport;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.admin.AdminOperation;
import dev.evenkeel.frontend.api.backup.RestoredTables;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.service.archive.ArchivedRegions;
import dev.evenkeel.service.archive.ForeignRegion;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Restores tables from one of the `--restore-sources`, or lists what it has. It checks all tables
/// before it adds any. The source can also be the cluster's own archive, which has history that has
/// left the recovery window until the cleaner deletes it.
///
/// @param archives null if this cluster has no archive
public record RestoreFromSource(
    @Nullable ArchivedRegions archives,
    TableService tableService,
    SystemTable system,
    BackupStore backups,
    Clock time)
    implements AdminOperation {
  private static final String LATEST = "latest";
  private static final int TABLES_MAX = 100;
  private static final int LISTED_MAX = 1_000;

  /// Leaves room for the ledger's lookahead.
  private static final long MICROS_MAX = Long.MAX_VALUE / 2;

  private static final Structure.Builder INPUT = Structure.of("RestoreFromSourceInput");
  private static final Member<String> SOURCE = INPUT.required("Source", Shape.string(1, 2_048));

  /// The name of each new table, by the name in the source.
  private static final Member<SequencedMap<String, String>> TABLES =
      INPUT.optional("Tables", Shape.map(RestoredTables.NAME, RestoredTables.NAME, 0, TABLES_MAX));

  private static final Member<String> REGION = INPUT.optional("Region", Shape.string(0, 64));
  private static final Member<Long> AT = INPUT.optional("At", Shape.timestamp());
  private static final Member<String> BACKUP = INPUT.optional("Backup", Shape.string(1, 1_024));
  private static final Member<Boolean> DRY = INPUT.optional("DryRun", Shape.bool());
  private static final Structure SHAPE = INPUT.build();

  /// The latest catalogue of a timeline.
  ///
  /// @param recency its time, starting with "as of"
  private record Catalogued(SystemTableSnapshot newest, String timeline, String recency) {}

  /// @param record creates the temporary backup, given its ID
  private record Restore(
      Function<String, Backup> record, String backupArn, long millis, String description) {}

  @Override
  public Structure input() {
    return SHAPE;
  }

  /// The cluster's own archive has every table, whatever the caller's policies say about them.
  @Override
  public void needs(Members request, Needs needs) {
    needs.unscoped();
    if (archives != null && !archives.ownTimelineIn(request.need(SOURCE)).isEmpty()) {
      needs.withAction("evenkeel:RestoreRegion").unscoped();
    }
  }

  @Override
  public Response run(Members request) {
    if (archives == null) {
      throw ApiException.validation(
          "A multi-node cluster needs an --archive of its own to restore tables");
    }
    SequencedMap<String, String> tables = request.get(TABLES, new LinkedHashMap<>());
    if (request.has(AT) && request.has(BACKUP)) {
      throw ApiException.validation("Specify either a time or a backup, not both");
    }
    if (new HashSet<>(tables.values()).size() < tables.size()) {
      throw ApiException.validation("Two tables cannot be restored under the same name");
    }
    tables.values().forEach(this::checkTarget);
    String own = archives.ownTimelineIn(request.need(SOURCE));
    try {
      String wanted = request.get(REGION, "");
      ArchivedRegions.Found timeline =
          choose(archives.inSource(request.need(SOURCE)), wanted.isEmpty() ? own : wanted);
      try (ForeignRegion source = archives.openForeign(timeline)) {
        // An archive in the data directory has no catalogue.
        boolean isOwn = plainId(timeline).equals(own);
        SystemTableSnapshot newest =
            isOwn ? new SystemTableSnapshot(system.all()) : source.newest();
        // An incomplete copy may have later tables and backups, which its catalogue does not list.
        String recency =
            isOwn
                ? "as of " + instant(time.wallMillis())
                : source.catalogueReach(MICROS_MAX).describe();
        Catalogued listed = new Catalogued(newest, timeline.id(), recency);
        List<String> names = List.copyOf(tables.keySet());
        if (names.isEmpty()) {
          return Response.ok(message(describe(source, newest) + "\nlisted " + recency, source));
        }
        List<Restore> restores =
            request.has(BACKUP)
                ? fromBackups(source, listed, names, request.need(BACKUP))
                : fromLogs(source, listed, names, request.get(AT));
        @Nullable Long seconds = request.has(BACKUP) ? null : restores.getFirst().millis / 1_000;
        RestoreReport report =
            new RestoreReport(seconds, List.copyOf(tables.values()), Map.of(), false, false, null);
        return Response.ok(
            message(begin(restores, tables, request.get(DRY, false)), source).members(report));
      }
    } catch (IOException e) {
      throw ApiException.validation(
          "Cannot restore from " + request.need(SOURCE) + ": " + Bugs.describe(e));
    }
  }

  private static JsonOut message(String text, ForeignRegion source) {
    return JsonOut.start()
        .string(
            "message",
            source.skippedSnapshots().stream()
                .map(each -> "\n" + each)
                .collect(Collectors.joining("", text, "")));
  }

  private void checkTarget(String name) {
    if (InternalTable.isName(name)) {
      throw ApiException.validation("The table name " + name + " is reserved");
    }
    new RestoredTables(tableService).checkNew(name);
  }

  private static ArchivedRegions.Found choose(List<ArchivedRegions.Found> all, String id)
      throws IOException {
    List<ArchivedRegions.Found> chosen =
        all.stream().filter(each -> id.isEmpty() || plainId(each).equals(id)).toList();
    if (chosen.size() == 1) {
      return chosen.getFirst();
    }
    throw new IOException(
        all.isEmpty()
            ? "it is empty, or is not the --archive of a cluster"
            : all.stream()
                .sorted(Comparator.comparingLong(ArchivedRegions.Found::latestMicros).reversed())
                .map(each ->
                    plainId(each)
                        + " (last written at "
                        + instant(each.latestMicros() / 1_000)
                        + ")")
                .collect(Collectors.joining(", ", "choose a timeline with --region-id: ", "")));
  }

  private static String plainId(ArchivedRegions.Found timeline) {
    return timeline.id().substring(0, timeline.id().indexOf(Backup.Moment.SOURCE));
  }

  private static Instant instant(long millis) {
    return Instant.ofEpochSecond(millis / 1_000);
  }

  private static String describe(ForeignRegion source, SystemTableSnapshot catalogue)
      throws IOException {
    List<Table> tables = catalogue.tables().stream().filter(Table::servesClients).toList();
    List<Backup> backups = available(catalogue);
    Partitioning ledger = LedgerBootstrap.decide(catalogue, 1);
    List<String> lines =
        new ArrayList<>(
            source.describeEach(
                tables.stream().limit(LISTED_MAX).toList(),
                table -> "table " + table.name() + restorability(source, table, ledger)));
    lines.addAll(
        source.describeEach(
            backups.stream().limit((long) LISTED_MAX - lines.size()).toList(),
            backup ->
                describe(backup) + " of table " + backup.table().name() + damage(source, backup)));
    int omitted = tables.size() + backups.size() - lines.size();
    return lines.isEmpty()
        ? "the source has no tables or backups"
        : String.join("\n", lines) + (omitted > 0 ? "\nand " + omitted + " more" : "");
  }

  private static String restorability(ForeignRegion source, Table table, Partitioning ledger)
      throws IOException {
    ForeignRegion.Reach reach = source.reach(List.of(table), ledger, MICROS_MAX);
    return reach.micros() / 1_000 < table.identity().createdMillis()
        ? ": NOT RESTORABLE, because the source is missing " + reach.missing()
        : ": restorable " + reach.describe();
  }

  /// Reading every backup would take as long as restoring it, so a corrupt object shows only if the
  /// source's own audit has found it.
  private static String damage(ForeignRegion source, Backup backup) throws IOException {
    try {
      source.requireComplete(backup);
      return backup.isSuspect()
          ? ": DAMAGED, because " + backup.problem()
          : backup.isDamaged() ? ": DAMAGED in its cluster's last audit" : "";
    } catch (DamagedObjectException e) {
      return ": DAMAGED, because " + e.getMessage();
    }
  }

  private static String describe(Backup backup) {
    return "backup "
        + backup.name()
        + " ("
        + backup.id()
        + ", "
        + instant(backup.createdMillis())
        + ")";
  }

  /// Returns the latest first.
  private static List<Backup> available(SystemTableSnapshot catalogue) {
    return new BackupStore(catalogue)
        .inState(Backup.State.AVAILABLE).reversed().stream()
            .filter(backup -> backup.moment() == null)
            .toList();
  }

  private List<Restore> fromBackups(
      ForeignRegion source, Catalogued listed, List<String> names, String wanted)
      throws IOException {
    List<Backup> all = available(listed.newest);
    String recency = listed.recency;
    List<Restore> restores = new ArrayList<>();
    for (String name : names) {
      Backup backup =
          all.stream()
              .filter(each ->
                  each.table().name().equals(name)
                      && List.of(LATEST, each.name(), each.id(), each.arn()).contains(wanted))
              .findFirst()
              .orElseThrow(() ->
                  new IOException(
                      "its catalogue has no backup '"
                          + wanted
                          + "' of table "
                          + name
                          + " "
                          + recency
                          + "; omit the tables to list what it has"));
      source.requireComplete(backup);
      // Several backups can have the same name.
      boolean isUnique = wanted.equals(backup.id()) || wanted.equals(backup.arn());
      if (backup.isSuspect() && !isUnique) {
        throw new IOException(
            describe(backup)
                + " is damaged: "
                + backup.problem()
                + "; choose another, or restore it anyway with --backup "
                + backup.id());
      }
      restores.add(
          new Restore(
              id -> backup.borrowed(listed.timeline, id, time.wallMillis()),
              backup.arn(),
              time.wallMillis(),
              "from " + describe(backup) + (isUnique ? "" : ", the latest " + recency)));
    }
    return restores;
  }

  private List<Restore> fromLogs(
      ForeignRegion source, Catalogued listed, List<String> names, @Nullable Long atMillis)
      throws IOException {
    long wanted =
        Math.clamp(
            atMillis == null ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toMicros(atMillis),
            1,
            MICROS_MAX);
    Optional<SystemTableSnapshot> earlier =
        atMillis == null ? Optional.empty() : source.catalogueAt(wanted);
    List<Table> known = earlier.orElse(listed.newest).tables();
    List<Table> tables = new ArrayList<>();
    for (String name : names) {
      Optional<Table> table =
          known.stream()
              .filter(each -> each.name().equals(name) && each.servesClients())
              .findFirst();
      if (table.isEmpty()) {
        throw new IOException(
            "its catalogue has no table "
                + name
                + " "
                + (earlier.isPresent()
                    ? "at that time"
                    : listed.recency + "; omit the tables to list what it has"));
      }
      tables.add(table.get());
    }
    Partitioning ledger = LedgerBootstrap.decide(listed.newest, 1);
    ForeignRegion.Reach reach = source.reach(tables, ledger, wanted);
    if (reach.micros() == 0 || (atMillis != null && reach.micros() < wanted)) {
      throw new IOException("it is missing " + reach.missing() + advice(reach, atMillis != null));
    }
    if (atMillis != null) {
      source.requireNotSkipped(wanted, time.wallMicros());
    }
    List<Restore> restores = new ArrayList<>();
    for (Table table : tables) {
      if (reach.micros() / 1_000 < table.identity().createdMillis()) {
        throw new IOException(
            "table "
                + table.name()
                + " did not exist at "
                + reach.time()
                + (atMillis == null ? ", and the source is missing " + reach.missing() : ""));
      }
      source.requireUnambiguous(table, ledger, reach.micros());
      String omitted =
          atMillis == null && !reach.isBehind() && source.hasWritesAfter(table, reach.micros())
              ? ", WITHOUT its later writes; if the source has stopped, 'evenkeel restore region' includes them"
              : "";
      restores.add(
          new Restore(
              id ->
                  Backup.asOf(
                      Backup.Moment.of(listed.timeline, ledger, reach.micros()),
                      id,
                      table,
                      time.wallMillis()),
              "",
              reach.micros() / 1_000,
              reach.describe() + omitted));
    }
    return restores;
  }

  private static String advice(ForeignRegion.Reach reach, boolean hasTime) {
    if (reach.micros() > 0) {
      return "; the nearest earlier time is " + reach.time();
    }
    return hasTime ? "; the history of that time may have expired" : "";
  }

  private String begin(List<Restore> restores, Map<String, String> targets, boolean isDryRun) {
    RestoredTables tables = new RestoredTables(tableService);
    List<String> lines = new ArrayList<>();
    for (Restore restore : restores) {
      Backup backup = restore.record.apply(tableService.ids().backup(time.wallMillis()));
      Table source = backup.table();
      String target = Objects.requireNonNull(targets.get(source.name()));
      if (!isDryRun) {
        Table table =
            tables.of(
                target,
                source,
                RestoreState.started(backup, restore.backupArn, source.arn(), restore.millis));
        backups.add(backup);
        tables.add(table);
      }
      lines.add(
          (isDryRun ? "would restore " : "restoring ")
              + source.name()
              + (target.equals(source.name()) ? " " : " into " + target + " ")
              + restore.description);
    }
    return String.join("\n", lines);
  }
}
