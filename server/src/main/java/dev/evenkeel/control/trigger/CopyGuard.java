package dev.evenkeel.control.trigger;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.TriggerStore;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Disables the triggers of a cluster that is a copy of another, so that it does not call the
/// original's functions. [#check] blocks; all methods are thread-safe.
///
/// The system item `trigger-hosts` has the fingerprint of each node's data directory. A node whose
/// fingerprint has changed marks itself as *moved*, and delivers nothing. A node with an unchanged
/// fingerprint clears these marks, because its presence shows that this is the original cluster. If
/// most nodes have moved before that happens, the cluster is a copy. So is one whose archive
/// timeline or cluster ID has changed.
final class CopyGuard {
  static final String KEY = "trigger-hosts";

  /// A node that is not listed yet cannot tell whether it is a copy. It leaves the listed nodes
  /// this much time after its start to find out.
  private static final Duration NEWCOMER_DELAY = Duration.ofSeconds(10);

  private static final Codec<Hosts> CODEC =
      new Codec<>(
          it ->
              new ItemFields()
                  .put("cluster", it.cluster)
                  .put("timeline", it.timeline)
                  .putList("hosts", it.hosts, Host::encode),
          item ->
              new Hosts(
                  item.text("cluster"), item.text("timeline"), item.list("hosts", Host::decode)));

  /// @param run the latest start of the node's process
  private record Host(long node, String fingerprint, long run, boolean hasMoved) {
    AttributeValue encode() {
      return new ItemFields()
          .put("node", node)
          .put("fingerprint", fingerprint)
          .put("run", run)
          .put("moved", hasMoved)
          .toValue();
    }

    static Host decode(AttributeValue value) {
      ItemFields item = ItemFields.of(value);
      return new Host(
          item.number("node"), item.text("fingerprint"), item.number("run"), item.bool("moved"));
    }

    Host accepted() {
      return new Host(node, fingerprint, run, false);
    }
  }

  private record Hosts(String cluster, String timeline, List<Host> hosts) {}

  private final TriggerContext context;
  private final TriggerStore store;
  private final SystemRecord<Hosts> record;

  /// When this process may list itself, on the monotonic clock.
  private volatile long registerMillis;

  private volatile List<Host> known = List.of();

  CopyGuard(TriggerContext context, TriggerStore store) {
    this.context = context;
    this.store = store;
    this.registerMillis = context.monotonicMillis() + NEWCOMER_DELAY.toMillis();
    this.record = new SystemRecord<>(context.system(), KEY, CODEC);
  }

  /// Notes that this process is older than the cluster's first trigger, and so is not its copy.
  void precedeTriggers() {
    registerMillis = context.monotonicMillis();
  }

  /// Returns the claim of this process's workers.
  ShardState.Claim ownClaim() {
    return new ShardState.Claim(context.region().localNodes().self(), context.history().run().id());
  }

  /// Whether a claim's process may still be running.
  boolean isLive(ShardState.Claim claim) {
    return claim.equals(ownClaim())
        || (known.stream().anyMatch(host -> host.node == claim.node() && host.run == claim.run())
            && context.region().localNodes().first().isReachable(claim.node()));
  }

  /// Registers this process, disables the triggers of a copy, and returns whether this process may
  /// deliver records.
  boolean check() {
    while (true) {
      SystemRecord.@Nullable Stored<Hosts> seen = record.read();
      String cluster = RegionId.in(context.system()).getOrElse("");
      String timeline = context.history().timeline().id();
      Hosts before = seen == null ? new Hosts(cluster, timeline, List.of()) : seen.value();
      List<Host> hosts = withOwn(before.hosts);
      boolean isRecovered = !before.cluster.equals(cluster);
      boolean isCopy =
          isRecovered
              || !before.timeline.equals(timeline)
              || 2 * hosts.stream().filter(Host::hasMoved).count() > hosts.size();
      if (isCopy) {
        store.all().forEach(trigger -> disable(trigger.uuid(), isRecovered));
      }
      if (isCopy || !isMoved(hosts)) {
        hosts = hosts.stream().map(Host::accepted).toList();
      }
      Hosts next = new Hosts(cluster, timeline, hosts);
      if ((seen != null && next.equals(before)) || record.replace(seen, next) != null) {
        known = hosts;
        return !isMoved(hosts);
      }
    }
  }

  /// Returns the hosts that are still in the cluster, with the current state of this one. A router
  /// has no directory, and is not listed.
  private List<Host> withOwn(List<Host> hosts) {
    ShardState.Claim own = ownClaim();
    String fingerprint = context.options().fingerprint();
    Set<Integer> numbers = context.region().zones().zones().keySet();
    SortedMap<Integer, Host> next = new TreeMap<>();
    hosts.forEach(host -> next.put(NodeIdentity.node(host.node), host));
    next.keySet().retainAll(numbers);
    boolean mayRegister =
        next.isEmpty()
            || hosts.stream().anyMatch(host -> host.node == own.node())
            || context.monotonicMillis() >= registerMillis;
    if (mayRegister && numbers.contains(NodeIdentity.node(own.node()))) {
      boolean hasMoved =
          hosts.stream()
              .filter(host -> host.node == own.node())
              .anyMatch(host -> host.hasMoved || !host.fingerprint.equals(fingerprint));
      next.put(
          NodeIdentity.node(own.node()), new Host(own.node(), fingerprint, own.run(), hasMoved));
    }
    return List.copyOf(next.values());
  }

  /// Whether this process cannot vouch for the cluster.
  private boolean isMoved(List<Host> hosts) {
    return hosts.stream().noneMatch(host -> host.node == ownClaim().node() && !host.hasMoved);
  }

  /// A recovery may have cut a partition's log below a checkpoint, so the trigger begins again.
  private void disable(String uuid, boolean isRecovered) {
    String reason =
        isRecovered
            ? "The cluster was recovered from the loss of a quorum"
            : "The cluster runs on copied data directories";
    store.change(
        uuid,
        trigger -> {
          Trigger next = isRecovered ? trigger.rewound(trigger.streamArn()) : trigger;
          return trigger.state() == Trigger.State.ENABLED
              ? next.with(Trigger.State.DISABLED, reason, context.nowMillis())
              : next;
        });
  }
}
