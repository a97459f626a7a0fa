package dev.evenkeel.control.fleet;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.cluster.catalogue.SettingStore;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.cluster.catalogue.TriggerStore;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.autoadmin.table.LedgerBootstrap;
import dev.evenkeel.data.admin.RestoreReport;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupSchedule;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Scaling;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.admin.Fleet;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.service.archive.ArchivedRegions;
import dev.evenkeel.service.archive.LostRegion;
import dev.evenkeel.service.archive.RegionState;
import dev.evenkeel.service.stream.TableStream;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Restores the tables of another region into this one, from an archive that both share.
public final class RegionRestorer {
  private final Environment environment;
  private final Catalogue catalogue;
  private final Autoadmin autoadmin;
  private final ArchivedRegions archive;
  private final Arns arns;
  private final IamStore identities;
  private final RestoredKeys keys;
  private final DeletionMarks marks;
  private final BiConsumer<Trigger, String> triggers;
  private final Consumer<BackupSchedule> schedules;

  /// Returns the ID of this region's timeline.
  private final Supplier<String> ownId;

  /// @param triggers restores a trigger for the stream with the given ARN
  public RegionRestorer(
      Environment environment,
      Catalogue catalogue,
      Autoadmin autoadmin,
      ArchivedRegions archive,
      Arns arns,
      IamStore identities,
      RestoredKeys keys,
      DeletionMarks marks,
      BiConsumer<Trigger, String> triggers,
      Consumer<BackupSchedule> schedules,
      Supplier<String> ownId) {
    this.schedules = schedules;
    this.identities = identities;
    this.keys = keys;
    this.marks = marks;
    this.triggers = triggers;
    this.environment = environment;
    this.catalogue = catalogue;
    this.autoadmin = autoadmin;
    this.archive = archive;
    this.arns = arns;
    this.ownId = ownId;
  }

  /// Starts restoring all tables of the source region. They become ACTIVE one by one. Tables that
  /// exist here or were deleted here are skipped, so the call can be repeated.
  ///
  /// @param region the source region's ID; may be empty if there is only one
  /// @param atMillis the time to restore to, in ms since the epoch; null for the latest possible
  ///   time
  /// @param masterKey the content of a lost node's `master.key`, or empty
  /// @return what is, or would be, restored
  Fleet.Plan restore(String region, @Nullable Long atMillis, byte[] masterKey, boolean isDryRun)
      throws IOException {
    ArchivedRegions.Found source = source(region);
    SystemTableSnapshot newest;
    RegionState state;
    try (LostRegion lost = archive.open(source)) {
      newest = lost.newest();
      Partitioning ledger = LedgerBootstrap.decide(newest, 1);
      long now = environment.clock().wallMicros();
      state =
          atMillis == null
              ? lost.latest(ledger, now)
              : lost.at(TimeUnit.MILLISECONDS.toMicros(atMillis), ledger, now);
    }
    SystemTableSnapshot system = state.system();
    requireTables(source, state);
    RestoredResources resources =
        new RestoredResources(
            catalogue, identities, autoadmin.backups(), marks, atMillis, isDryRun);
    List<String> warnings = new ArrayList<>(state.warnings());
    SystemTableSnapshot access = afterRecoveries(source, newest, warnings);
    if (source.coverage().isEstimated()) {
      warnings.add(
          "a progress object is damaged, so the writes of the last seconds may be incomplete");
    }
    String keySummary = keys.restore(access, masterKey, isDryRun);
    resources.restoreIamAndBackups(newest, access, system.tables(), archive);
    resources.restoreSchedules(newest, schedules);
    ScalingStore scalings = new ScalingStore(system);
    List<Trigger> sourceTriggers = new TriggerStore(system).all();
    List<String> names = new ArrayList<>();
    Map<String, String> skipped = new LinkedHashMap<>();
    List<String> problems = new ArrayList<>(warnings);
    for (Table table : system.tables()) {
      Backup.@Nullable Moment moment = state.moments().get(table.id());
      @Nullable String reason =
          moment != null
              ? resources.restore(table, () -> begin(table, moment, scalings, sourceTriggers))
              : state.losses().getOrDefault(table.id(), "was " + table.visibleStatus());
      if (reason == null) {
        names.add(table.name());
      } else {
        skipped.put(table.name(), reason);
        if (resources.isMissing(table)) {
          problems.add("table " + table.name() + " is not restored: " + reason);
        }
      }
    }
    String summary =
        (isDryRun ? "would restore " : "restoring ")
            + (names.size() == 1 ? "1 table" : names.size() + " tables")
            + " of region "
            + source.id()
            + " as of "
            + state.description()
            + (names.isEmpty() ? "" : ": " + String.join(", ", names))
            + describe(skipped)
            + resources.summary()
            + keySummary
            + settings(newest)
            + renaming(system.tables().getFirst())
            + warnings.stream().map(each -> "; " + each).collect(Collectors.joining());
    return new Fleet.Plan(0, summary, report(state, names, skipped, problems));
  }

  private static RestoreReport report(
      RegionState state, List<String> names, Map<String, String> skipped, List<String> problems) {
    @Nullable Long micros = state.micros();
    return new RestoreReport(
        micros == null ? null : TimeUnit.MICROSECONDS.toSeconds(micros),
        names,
        skipped,
        state.isTimeDoubtful(),
        !state.isCutProven(),
        problems.isEmpty() ? null : problems);
  }

  private static String describe(Map<String, String> skipped) {
    return skipped.isEmpty()
        ? ""
        : skipped.entrySet().stream()
            .map(each -> each.getKey() + " (" + each.getValue() + ")")
            .collect(Collectors.joining(", ", "; skipped: ", ""));
  }

  /// The source's values may not suit this cluster's zones and machines, so they are only named.
  private static String settings(SystemTable source) {
    Map<String, String> stored = SettingStore.in(source);
    return stored.isEmpty()
        ? ""
        : stored.entrySet().stream()
            .map(each ->
                each.getKey() + "=" + SettingStore.withoutSecrets(each.getKey(), each.getValue()))
            .collect(
                Collectors.joining(
                    " ",
                    "; cluster settings, which are not restored (see 'evenkeel config set'): ",
                    ""));
  }

  private String renaming(Table source) {
    return arns.isInOtherRegion(source.arn())
        ? "; warning: the lost cluster had --region "
            + source.arn().split(":", -1)[3]
            + ", so its clients and policies must change to "
            + arns.region()
        : "";
  }

  /// Returns the latest state of the source's cluster. Each recovery has begun another timeline,
  /// which stays in the archive if the recovery is undone.
  private SystemTableSnapshot afterRecoveries(
      ArchivedRegions.Found source, SystemTableSnapshot newest, List<String> warnings)
      throws IOException {
    SystemTableSnapshot latest = newest;
    for (ArchivedRegions.Found other : others()) {
      if (!other.id().equals(source.id())) {
        try (LostRegion lost = archive.open(other)) {
          SystemTableSnapshot state = lost.newest();
          ClusterId cluster = cluster(state);
          if (!cluster.region().equals(cluster(newest).region())) {
            continue;
          }
          Predicate<ClusterId> isGivenUp = archive.givenUp(cluster.region());
          if (isGivenUp.test(cluster)) {
            // A replica of the bucket may have received the timeline before its fence.
            warnings.add(
                "region "
                    + other.id()
                    + " is from an undone recovery, so repeat any revocations made there");
          } else if (cluster.replaces(cluster(latest)) || isGivenUp.test(cluster(latest))) {
            latest = state;
          }
        } catch (IOException | ApiException _) {
          warnings.add(
              "region " + other.id() + " cannot be read, so repeat any revocations made there");
        }
      }
    }
    return latest;
  }

  private static ClusterId cluster(SystemTable system) {
    return ClusterId.parse(RegionId.in(system).getOrElse(""));
  }

  private static void requireTables(ArchivedRegions.Found source, RegionState state) {
    List<Table> tables = state.system().tables();
    if (tables.isEmpty()) {
      throw ApiException.validation(
          "Region " + source.id() + " had no tables at " + state.description());
    }
    if (state.moments().isEmpty() && !state.losses().isEmpty()) {
      throw ApiException.validation(
          "No table can be restored: "
              + tables.stream()
                  .filter(Table::servesClients)
                  .map(table -> loss(table, state))
                  .collect(Collectors.joining(", ")));
    }
  }

  private static String loss(Table table, RegionState state) {
    return table.name() + " (" + state.losses().get(table.id()) + ")";
  }

  private boolean hasTables(ArchivedRegions.Found region) throws IOException {
    try (LostRegion lost = archive.open(region)) {
      return !lost.newest().tables().isEmpty();
    }
  }

  private static Instant time(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
  }

  /// Returns the other regions in the archive, the latest first.
  private List<ArchivedRegions.Found> others() throws IOException {
    String own = ownId.get();
    return archive.all().stream()
        .filter(each -> !each.id().equals(own))
        .sorted(Comparator.comparingLong(ArchivedRegions.Found::latestMicros).reversed())
        .toList();
  }

  private ArchivedRegions.Found source(String region) throws IOException {
    List<ArchivedRegions.Found> others = others();
    List<ArchivedRegions.Found> candidates =
        region.isEmpty()
            ? withTables(others)
            : others.stream().filter(each -> each.id().equals(region)).toList();
    if (candidates.size() == 1) {
      return candidates.getFirst();
    }
    if (others.isEmpty()) {
      throw ApiException.validation(
          "The archive contains no other region; pass the --archive that the lost cluster used");
    }
    throw ApiException.validation(
        "Specify the region to restore with --region-id. The archive has "
            + String.join(
                ", ",
                others.stream()
                    .map(each -> each.id() + " (last written at " + time(each.latestMicros()) + ")")
                    .toList()));
  }

  /// If there are several regions, drops those without tables. Every abandoned start leaves such a
  /// region behind.
  private List<ArchivedRegions.Found> withTables(List<ArchivedRegions.Found> regions)
      throws IOException {
    List<ArchivedRegions.Found> withTables = new ArrayList<>();
    for (ArchivedRegions.Found each : regions) {
      if (regions.size() == 1 || hasTables(each)) {
        withTables.add(each);
      }
    }
    return withTables;
  }

  private void begin(
      Table source,
      Backup.Moment moment,
      ScalingStore sourceScalings,
      List<Trigger> sourceTriggers) {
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
            .withPartitionCount(count);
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
            derivedState(source.derivedState(), now),
            source.tags(),
            source.policy(),
            Table.Status.CREATING,
            RestoreState.started(backup, "", source.arn(), moment.micros() / 1_000));
    // The table comes last, because a repeated restore skips the tables that exist.
    ProvisionedUnits.of(table).forEach(units -> scale(units, source, sourceScalings));
    for (Trigger trigger : sourceTriggers) {
      if (trigger.state() != Trigger.State.DELETING && trigger.streamArn().equals(stream(source))) {
        triggers.accept(trigger, stream(table));
      }
    }
    catalogue.create(table);
  }

  /// Returns the ARN of the table's current stream, or an empty string.
  private static String stream(Table table) {
    @Nullable StreamSettings stream = table.derivedState().streams().current();
    return stream == null ? "" : TableStream.arn(table.arn(), stream.label());
  }

  /// Copies the auto scaling settings of the source table, or of its index with the same name.
  private void scale(ProvisionedUnits units, Table source, ScalingStore sourceScalings) {
    @Nullable TableIndex index = units.index();
    ProvisionedUnits before =
        new ProvisionedUnits(
            source,
            index == null ? null : source.derivedState().index(index.name()),
            units.writes());
    Scaling scaling = sourceScalings.find(before);
    if (scaling.target() != null) {
      autoadmin.scalingStore().change(units, _ -> scaling);
    }
  }

  /// Returns the derived state of a restored table. Indexes and TTL entries are backfilled again,
  /// and the stream starts afresh.
  private DerivedState derivedState(DerivedState source, long now) {
    DerivedState next = DerivedState.NONE;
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
    // This cluster must not send to the original's data stream until an operator asks for it.
    @Nullable KinesisDestination destination = source.streams().destination();
    if (destination != null) {
      next =
          next.withDestination(
              destination.with(
                  KinesisDestination.Status.DISABLED,
                  "The cluster was restored from an archive",
                  now));
    }
    @Nullable String attribute = source.expiryAttribute();
    return attribute == null
        ? next
        : next.withExpiry(new Expiry(attribute, Expiry.Status.ENABLING));
  }
}
