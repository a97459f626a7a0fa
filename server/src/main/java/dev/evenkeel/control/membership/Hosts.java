package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.catalogue.CachedRecord;
import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.ScheduleStore;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The directory and the process in which each storage node last ran. Thread-safe. Methods may
/// block.
///
/// Release 0.6.0 kept such a list for each feature that needed one. The list of the triggers stays
/// in use, because its nodes read it during an upgrade.
public final class Hosts {
  private static final String KEY = "trigger-hosts";

  private static final Codec<Listing> CODEC =
      new Codec<>(
          it ->
              new ItemFields()
                  .put("cluster", it.cluster)
                  .put("timeline", it.timeline)
                  .putList("hosts", it.hosts, Host::encode),
          item ->
              new Listing(
                  item.text("cluster"), item.text("timeline"), item.list("hosts", Host::decode)));

  /// @param fingerprint changes when the data directory is copied
  /// @param run the latest start of the node's process
  /// @param hasMoved whether the node waits to learn if its new directory is part of a copy
  public record Host(long node, String fingerprint, long run, boolean hasMoved) {
    private AttributeValue encode() {
      return new ItemFields()
          .put("node", node)
          .put("fingerprint", fingerprint)
          .put("run", run)
          .put("moved", hasMoved)
          .toValue();
    }

    private static Host decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new Host(
          item.number("node"), item.text("fingerprint"), item.number("run"), item.bool("moved"));
    }
  }

  private record Listing(String cluster, String timeline, List<Host> hosts) {
    static final Listing NONE = new Listing("", "", List.of());
  }

  private final RegionView region;
  private final SystemTable system;
  private final RegionHistory history;
  private final CachedRecord<Listing> record;

  public Hosts(RegionView region, SystemTable system, RegionHistory history) {
    this.region = region;
    this.system = system;
    this.history = history;
    this.record = new CachedRecord<>(system, region.catalogue(), KEY, CODEC, Listing.NONE);
  }

  /// Returns the latest list, without the nodes that have left the cluster.
  public List<Host> all() {
    return remaining(orEarlier(record.read()));
  }

  /// Returns the number of storage nodes. A node that is joining does not know them all yet.
  public int members() {
    return Math.max(region.zones().zones().size(), roster().nodes().size());
  }

  /// Whether release 0.6.0 has recovered the cluster, and has not reacted to that yet.
  public boolean precedesRecovery() {
    String listed = orEarlier(record.read()).cluster;
    return !listed.isEmpty() && !listed.equals(cluster());
  }

  /// Release 0.6.0 stopped updating the list of the schedules when the last one was deleted.
  private Listing orEarlier(Listing stored) {
    if (!stored.equals(Listing.NONE)) {
      return stored;
    }
    @Nullable Listing ofSchedules = new SystemRecord<>(system, "schedule-hosts", CODEC).get();
    return ofSchedules != null && !new ScheduleStore(system).all().isEmpty()
        ? ofSchedules
        : new SystemRecord<>(system, "bulk-put-hosts", CODEC).getOrElse(Listing.NONE);
  }

  /// Lists this process as one that waits in a new directory.
  public void markMoved(String fingerprint) {
    put(new Host(self(), fingerprint, history.run().id(), true), UnaryOperator.identity());
  }

  /// Lists this process as part of the running cluster, which settles the moves of all nodes.
  public void accept(String fingerprint) {
    put(
        new Host(self(), fingerprint, history.run().id(), false),
        host -> new Host(host.node, host.fingerprint, host.run, false));
  }

  private void put(Host own, UnaryOperator<Host> change) {
    String cluster = cluster();
    String timeline = history.timeline().id();
    record.update(stored -> {
      Listing before = orEarlier(stored);
      SortedMap<Integer, Host> next = new TreeMap<>();
      remaining(before).forEach(host -> next.put(NodeIdentity.node(host.node), change.apply(host)));
      next.put(NodeIdentity.node(own.node), own);
      return new Listing(
          own.hasMoved ? before.cluster : cluster, timeline, List.copyOf(next.values()));
    });
  }

  /// Whether a start of a node's process may still be running.
  public boolean isLive(long node, long run) {
    return node == self()
        ? run == history.run().id()
        : record.cached().hosts.stream().anyMatch(host -> host.node == node && host.run == run)
            && region.localNodes().first().isReachable(node);
  }

  private List<Host> remaining(Listing listing) {
    Set<Integer> removed = roster().removed();
    return listing.hosts.stream()
        .filter(host -> !removed.contains(NodeIdentity.node(host.node)))
        .toList();
  }

  private Roster roster() {
    return NodeRegistry.in(system).getOrElse(Roster.NONE);
  }

  private String cluster() {
    return RegionId.in(system).getOrElse("");
  }

  private long self() {
    return region.localNodes().self();
  }
}
