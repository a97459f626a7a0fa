package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.SystemTableSnapshot;
import dev.evenkeel.cluster.catalogue.Timeline;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.service.archive.ArchiveReaders;
import dev.evenkeel.service.archive.ArchivedCopies;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.service.globaltable.peer.Fences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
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
  public record Plan(
      ClusterId cluster, long identity, List<List<String>> rows, List<String> notes) {}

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
    ArchiveReaders readers = new ArchiveReaders(environment, objects, scratch, () -> "");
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
          "no copy of the catalogue has survived; pass the report of a node that has one, or the cluster's --archive");
    }
    noteInputs(work, system, ofSystem.isComplete());
    finalizeUpgrade(system, work.notes());
    TableSalvage salvage = new TableSalvage(work, system);
    SalvagedPartitions ledger = salvage.ledger();
    List<TableSalvage.Salvaged> all = new ArrayList<>(salvage.tables());
    Settlement settlement = new Settlement(work, ledger, all, salvage::isDropped);
    settlement.run();
    all.addFirst(new TableSalvage.Salvaged("(transaction ledger)", ledger, null));
    all.addFirst(new TableSalvage.Salvaged("(catalogue)", ofSystem, null));
    noteLosses(all, work.notes());
    fenceReplicas(system, work.notes());

    List<List<String>> rows = rows(all);
    @Nullable ArchivedCopies copies = work.archive();
    // No plan can be confirmed while the cluster still runs somewhere and writes to the archive.
    long fingerprint =
        reports.fingerprint(
            rows + " " + work.notes() + " " + (copies == null ? 0 : copies.newestMicros()));
    ClusterId cluster = ClusterId.parse(id).recoveredBy(HexFormat.of().toHexDigits(fingerprint));
    if (archive != null) {
      FencedArchive.requireNoRival(archive, cluster);
    }
    beginHistory(system, cluster);
    NewGroups groups =
        new NewGroups(
            work, reports, cluster, settlement, ofSystem.groups.getFirst().state().newestCommit());
    for (TableSalvage.Salvaged table : all) {
      groups.form(table);
    }
    return new Plan(cluster, groups.identity(reports.self()), rows, work.notes());
  }

  private void noteInputs(Workspace work, SystemTable system, boolean isCatalogueComplete)
      throws IOException {
    Roster roster = NodeRegistry.in(system).getOrElse(Roster.NONE);
    for (int node : reports.nodes()) {
      if (roster.removed().contains(node)) {
        throw new IOException("node " + node + " was decommissioned, so it cannot take part");
      }
    }
    List<Integer> lost =
        roster.nodes().keySet().stream().filter(node -> !reports.nodes().contains(node)).toList();
    List<String> notes = work.notes();
    notes.add(
        "Surviving nodes: "
            + listed(reports.nodes())
            + ". Nodes that are given up with their data: "
            + (lost.isEmpty() ? "none" : listed(lost))
            + ".");
    reports.sources().stream()
        .filter(each -> !each.problem.isEmpty())
        .forEach(each -> notes.add("On " + each.name + ", " + each.problem + "."));
    @Nullable ArchivedCopies copies = work.archive();
    notes.add(
        copies == null
            ? "No archive is used."
            : copies.newestMicros() == 0
                ? "The archive has no log of this cluster."
                : "The archive was last written at "
                    + time(copies.newestMicros())
                    + ". A new timeline starts, and the old one stays.");
    if (!isCatalogueComplete) {
      notes.add(
          "The last changes to tables, backups, users and keys may be undone. Repeat recent deletions and revocations.");
    }
  }

  private void finalizeUpgrade(SystemTable system, List<String> notes) {
    ClusterVersion version = new ClusterVersion(system);
    ClusterVersion.State state = version.refresh();
    int required = Feature.QUORUM_RECOVERY.version();
    if (state.current() < required) {
      version.raise(state.withTarget(required).completed(environment.clock().wallMillis()));
      notes.add(
          "The cluster version rises to " + required + ", so earlier releases can no longer join.");
    }
  }

  private static void noteLosses(List<TableSalvage.Salvaged> all, List<String> notes) {
    for (TableSalvage.Salvaged table : all) {
      List<Long> empty =
          table
              .partitions()
              .active()
              .filter(SalvagedGroup::isEmpty)
              .map(SalvagedGroup::group)
              .toList();
      if (!empty.isEmpty()) {
        notes.add(
            "WARNING: these partitions of "
                + table.name()
                + " start EMPTY, because no copy has survived: "
                + listed(empty)
                + ".");
      }
    }
    if (all.stream().allMatch(table -> table.partitions().isComplete())) {
      notes.add(
          "Every group still has a quorum. Start the surviving nodes instead, unless that has failed.");
    }
  }

  /// The peers would reveal the new history too, but not if they are paired again first.
  private void fenceReplicas(SystemTable system, List<String> notes) {
    List<Table> global =
        Catalogue.open(system).tables().stream().filter(table -> table.global() != null).toList();
    if (!global.isEmpty()) {
      new Fences(system).add(global, environment.clock().wallMicros());
      notes.add(
          "These global tables are refilled from their other regions: "
              + listed(global.stream().map(Table::name).toList())
              + ".");
    }
  }

  private void beginHistory(SystemTable system, ClusterId cluster) {
    RegionId.in(system).update("", _ -> cluster.toString());
    RegionHistory.begin(
        system, new Timeline(cluster.plan(), environment.clock().wallMicros(), List.of()));
    NodeRegistry.in(system)
        .update(
            Roster.NONE,
            it ->
                new Roster(it.version() + SKIPPED_ROSTERS, it.nodes(), it.leaving(), it.removed()));
  }

  private static List<List<String>> rows(List<TableSalvage.Salvaged> all) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("TABLE", "PARTITION", "BEST STATE", "SLOT", "NEW MEMBERS", "MAY BE LOST"));
    for (TableSalvage.Salvaged table : all) {
      for (SalvagedGroup group : table.partitions().groups) {
        rows.add(
            List.of(
                table.name(),
                group.group() + (group.state().isSplit() ? " (split)" : ""),
                group.isEmpty() ? "none" : group.origin(),
                Long.toString(group.state().appliedSlot()),
                listed(group.members()),
                loss(group)));
      }
    }
    return rows;
  }

  private static String loss(SalvagedGroup group) {
    if (group.isComplete()) {
      return "nothing";
    }
    return group.isEmpty()
        ? "everything"
        : group.completeMicros() == 0
            ? "any writes"
            : "writes after " + time(group.completeMicros());
  }

  private static Instant time(long micros) {
    return Instant.ofEpochMilli(TimeUnit.MICROSECONDS.toMillis(micros));
  }

  static String listed(Collection<?> values) {
    return values.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
