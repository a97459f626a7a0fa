package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.RemovedKeys;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.cluster.catalogue.Timeline;
import dev.evenkeel.cluster.catalogue.TriggerStore;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.service.archive.ArchiveReaders;
import dev.evenkeel.service.archive.ArchivedCopies;
import dev.evenkeel.service.archive.FencedArchive;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Plans the recovery of a cluster, and builds one survivor's new store. Methods block.
///
/// @param archive is only read; null if it is not used
public record Recovery(
    Environment environment,
    Reports reports,
    @Nullable ObjectStore archive,
    ScratchStore.Opener scratch) {
  private static final Partitioning SYSTEM = new Partitioning(SystemPartition.ID, 1);

  /// More changes of the node list than the surviving catalogue can have missed.
  private static final long SKIPPED_ROSTERS = 1_000_000;

  /// What a recovery does. It is the same on every survivor, except for the identity.
  ///
  /// @param cluster the ID of the recovered cluster, which includes that of the plan
  /// @param identity this node's new identity
  /// @param rows a heading, and a row for each group
  /// @param lacksLog whether an archive was given that has no log of the cluster
  public record Plan(
      ClusterId cluster,
      long identity,
      List<List<String>> rows,
      List<String> summary,
      List<String> notes,
      Effects effects,
      boolean lacksLog) {}

  /// @param rebuiltIndexes as `TABLE/INDEX`
  /// @param disabledTriggers their UUIDs, or the names of Kinesis destinations
  /// @param removedKeys see [RemovedKeys]
  /// @param bytes the approximate size of each survivor's new store
  /// @param completeMicros for each table that may lose writes, the time before which it loses
  ///   none, or 0
  /// @param partialMillis when each transaction began that may be applied only in part
  public record Effects(
      List<Integer> lostNodes,
      List<String> rebuiltIndexes,
      List<String> disabledTriggers,
      Map<String, Long> removedKeys,
      Map<Integer, Long> bytes,
      Map<String, Long> completeMicros,
      List<Long> partialMillis) {}

  public Plan plan() throws IOException {
    try (ScratchStore store = scratch.open()) {
      return run(store.store(), false);
    }
  }

  /// Fills an empty store with this node's replicas, durably.
  public Plan build(ItemStore store) throws IOException {
    Plan plan = run(store, true);
    store.flush();
    return plan;
  }

  private Plan run(ItemStore store, boolean builds) throws IOException {
    Survivors survivors = new Survivors(reports);
    List<String> clusters =
        reports.sources().stream()
            .map(each -> each.cluster)
            .filter(id -> !id.isEmpty())
            .distinct()
            .toList();
    if (clusters.size() > 1) {
      throw new IOException("the reports come from different clusters: " + listed(clusters));
    }
    try (@Nullable ArchivedCopies copies =
        archive == null ? null : openTimeline(archive, survivors, clusters)) {
      return run(new Workspace(survivors, copies, scratch, store, builds, new ArrayList<>()));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /// Opens the timeline that the surviving catalogue names, or else the cluster's latest one.
  private @Nullable ArchivedCopies openTimeline(
      ObjectStore objects, Survivors survivors, List<String> clusters) throws IOException {
    ArchiveReaders readers =
        new ArchiveReaders(environment, objects, scratch, () -> "", new TreeMap<>(), _ -> {});
    @Nullable String named = timeline(catalogue(survivors, null));
    if (named != null) {
      return new ArchivedCopies(readers.open(named));
    }
    for (String timeline : ArchivedCopies.timelines(objects, readers)) {
      try (ArchivedCopies copies = new ArchivedCopies(readers.open(timeline))) {
        if (clusters.contains(RegionId.in(catalogue(survivors, copies)).getOrElse(""))) {
          return new ArchivedCopies(readers.open(timeline));
        }
      }
    }
    return null;
  }

  /// Returns the ID of the current timeline, or null if the system table is empty.
  static @Nullable String timeline(SystemTable system) {
    @Nullable Timeline timeline = RegionHistory.timelineIn(system).get();
    return timeline == null ? RegionId.in(system).get() : timeline.id();
  }

  private SystemTable catalogue(Survivors survivors, @Nullable ArchivedCopies copies)
      throws IOException {
    try (ScratchStore store = scratch.open()) {
      var _ =
          new SalvagedPartitions(
              new Workspace(survivors, copies, scratch, store.store(), false, new ArrayList<>()),
              SYSTEM);
      return new SystemTableSnapshot(new StoredSystemTable(store.store()).all());
    }
  }

  private Plan run(Workspace work) throws IOException {
    SalvagedPartitions ofSystem = new SalvagedPartitions(work, SYSTEM);
    SystemTable system = new StoredSystemTable(work.store());
    @Nullable String id = RegionId.in(system).get();
    if (id == null) {
      throw new IOException(
          "no copy of the catalogue has survived; pass the report of a node that has one, or the cluster's --archive. 'evenkeel dump' rescues tables without a catalogue");
    }
    List<Integer> lost = lostNodes(system);
    noteInputs(work, ofSystem.isComplete());
    finalizeUpgrade(system, work.notes());
    TableSalvage salvage = new TableSalvage(work, system);
    SalvagedPartitions ledger = salvage.ledger();
    List<TableSalvage.Salvaged> all = new ArrayList<>(salvage.tables());
    Settlement settlement = new Settlement(work, ledger, all, salvage::isDropped);
    settlement.run();
    all.addFirst(new TableSalvage.Salvaged("(transaction ledger)", ledger));
    all.addFirst(new TableSalvage.Salvaged("(catalogue)", ofSystem));
    boolean isSecond = reports.sources().stream().anyMatch(each -> each.isContested);
    PlanText text = new PlanText(work.survivors(), all, isSecond);
    work.notes().addAll(text.losses());
    noteEpoch(system, isSecond, ofSystem.isComplete(), work.notes());

    List<List<String>> rows = text.rows();
    @Nullable ArchivedCopies copies = work.archive();
    List<String> triggers =
        new TriggerStore(system)
            .all().stream()
                .filter(each -> each.state() == Trigger.State.ENABLED)
                .map(each -> each.isDestination() ? each.name() : each.uuid())
                .toList();
    Effects effects =
        new Effects(
            lost,
            salvage.rebuiltIndexes,
            triggers,
            new RemovedKeys(system).all(),
            bytes(all),
            completeMicros(all),
            settlement.partialMillis());
    List<String> summary = text.summary(effects);
    boolean lacksLog = archive != null && (copies == null || copies.newestMicros() == 0);
    // No plan can be confirmed while the cluster still runs somewhere and writes to the archive.
    long fingerprint =
        reports.fingerprint(
            rows
                + " "
                + summary
                + " "
                + work.notes()
                + " "
                + (copies == null ? 0 : copies.newestMicros()));
    ClusterId planned =
        ClusterId.parse(id).recoveredBy(HexFormat.of().toHexDigits(fingerprint), isSecond ? 1 : 0);
    ClusterId cluster =
        archive == null ? planned : FencedArchive.following(archive, planned, isSecond);
    beginEpoch(system, cluster);
    NewGroups groups =
        new NewGroups(
            work, reports, cluster, settlement, ofSystem.groups.getFirst().state().newestCommit());
    for (TableSalvage.Salvaged table : all) {
      groups.form(table);
    }
    return new Plan(
        cluster, groups.identity(reports.self()), rows, summary, work.notes(), effects, lacksLog);
  }

  private static Map<String, Long> completeMicros(List<TableSalvage.Salvaged> tables) {
    Map<String, Long> times = new TreeMap<>();
    for (TableSalvage.Salvaged table : tables) {
      table.partitions().groups.stream()
          .filter(group -> !group.isComplete())
          .forEach(group ->
              times.merge(
                  table.name(),
                  group.remnants().isEmpty() ? group.completeMicros() : 0,
                  Math::min));
    }
    return times;
  }

  private List<Integer> lostNodes(SystemTable system) throws IOException {
    Roster roster = NodeRegistry.in(system).getOrElse(Roster.NONE);
    for (int node : reports.nodes()) {
      if (roster.removed().contains(node)) {
        throw new IOException("node " + node + " was decommissioned, so it cannot take part");
      }
    }
    return roster.nodes().keySet().stream()
        .filter(node -> !reports.nodes().contains(node))
        .toList();
  }

  private Map<Integer, Long> bytes(List<TableSalvage.Salvaged> all) {
    Map<Integer, Long> bytes = new TreeMap<>();
    reports.nodes().forEach(node -> bytes.put(node, 0L));
    all.stream()
        .flatMap(table -> table.partitions().groups.stream())
        .forEach(
            group -> group.members().forEach(node -> bytes.merge(node, group.bytes(), Long::sum)));
    return bytes;
  }

  private void noteInputs(Workspace work, boolean isCatalogueComplete) throws IOException {
    List<String> notes = work.notes();
    reports.sources().stream()
        .filter(each -> !each.problem.isEmpty())
        .forEach(each -> notes.add("On " + each.name + ", " + each.problem + "."));
    @Nullable ArchivedCopies copies = work.archive();
    if (copies != null && copies.newestMicros() > 0) {
      notes.add(
          "The archive was still being written at "
              + PlanText.time(copies.newestMicros())
              + ". A new timeline starts, and the old one stays.");
    } else if (archive == null) {
      notes.add("No archive is used.");
    }
    if (copies != null) {
      copies.reader().skippedSnapshots().forEach(each -> notes.add("The recovery " + each + "."));
    }
    if (!isCatalogueComplete) {
      notes.add(
          "The last changes to tables, backups, users and keys may be undone. Repeat recent deletions and revocations.");
    }
  }

  private void finalizeUpgrade(SystemTable system, List<String> notes) {
    ClusterVersion version = new ClusterVersion(system);
    ClusterVersion.State state = version.refresh();
    int required = Feature.OLDEST;
    if (state.current() < required) {
      version.raise(ClusterVersion.State.at(required));
      notes.add(
          "The cluster version rises to " + required + ", so earlier releases can no longer join.");
    }
  }

  /// A minority that was left out of a recovery must not replace the cluster with older data.
  private static void noteEpoch(
      SystemTable system, boolean isSecond, boolean hasQuorum, List<String> notes)
      throws IOException {
    if (isSecond && !hasQuorum) {
      throw new IOException(
          "another recovery has replaced this cluster, and these nodes do not have a quorum of its"
              + " catalogue; pass the reports of all former members, or rescue the tables with 'evenkeel dump'");
    }
    if (isSecond) {
      notes.add(
          "WARNING: this replaces the cluster of another recovery, WITHOUT the writes that it has"
              + " accepted, unless another region has them. Rescue those with 'evenkeel dump', and start its nodes only with empty directories.");
    }
    List<String> global =
        Catalogue.open(system).tables().stream()
            .filter(table -> table.global() != null)
            .map(Table::name)
            .toList();
    if (!global.isEmpty()) {
      notes.add(
          "These global replicas reject writes until you run 'evenkeel replicas rejoin': "
              + listed(global)
              + ".");
    }
  }

  /// The first start makes the epoch's other changes.
  private void beginEpoch(SystemTable system, ClusterId cluster) {
    long now = environment.clock().wallMicros();
    RegionId.in(system).update("", _ -> cluster.toString());
    Epoch.in(system)
        .update(
            Epoch.FIRST,
            it ->
                it.next(
                    cluster.plan(), Epoch.Reason.RECOVERY, TimeUnit.MICROSECONDS.toMillis(now)));
    SystemRecord<Timeline> timeline = RegionHistory.timelineIn(system);
    timeline.replace(timeline.read(), new Timeline(cluster.plan(), now, List.of()));
    NodeRegistry.in(system)
        .update(
            Roster.NONE,
            it ->
                new Roster(it.version() + SKIPPED_ROSTERS, it.nodes(), it.leaving(), it.removed()));
  }

  static String listed(Collection<?> values) {
    return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
