package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Detects that a cluster is a copy of another, so that its triggers and schedules do not act for
/// the original. [#check] blocks; all methods are thread-safe.
///
/// A system item has the fingerprint of each node's data directory. A node whose fingerprint has
/// changed marks itself as *moved*, and does nothing. A node with an unchanged fingerprint clears
/// these marks, because its presence shows that this is the original cluster. If most nodes have
/// moved before that happens, the cluster is a copy. So is one whose archive timeline or cluster ID
/// has changed.
public final class CopyGuard {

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

  /// What identifies this process and its cluster.
  ///
  /// @param fingerprint changes when the data directory is copied
  public record Context(
      RegionView region,
      SystemTable system,
      RegionHistory history,
      String fingerprint,
      Clock clock) {}

  /// Stops what a copy must not do. It may be called repeatedly.
  public interface Listener {
    void onCopy(boolean isRecovered);
  }

  private final Context context;
  private final Listener listener;
  private final SystemRecord<Hosts> record;

  /// When this process may list itself, on the monotonic clock.
  private volatile long registerMillis;

  private volatile List<Host> known = List.of();

  /// @param key the system item, of which each feature has its own
  public CopyGuard(Context context, String key, Listener listener) {
    this.context = context;
    this.listener = listener;
    this.registerMillis = context.clock.monotonicMillis() + NEWCOMER_DELAY.toMillis();
    this.record = new SystemRecord<>(context.system(), key, CODEC);
  }

  /// Notes that this process is older than the first use of the feature, and so is not its copy.
  public void precedeUse() {
    registerMillis = context.clock.monotonicMillis();
  }

  /// Whether any process has registered. Blocks.
  public boolean isInUse() {
    return record.get() != null;
  }

  private long self() {
    return context.region.localNodes().self();
  }

  /// Whether a start of a node's process may still be running.
  public boolean isLive(long node, long run) {
    return (node == self() && run == context.history.run().id())
        || (known.stream().anyMatch(host -> host.node == node && host.run == run)
            && context.region.localNodes().first().isReachable(node));
  }

  /// Registers this process, notifies the listener in a copy, and returns whether this process may
  /// act.
  public boolean check() {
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
        listener.onCopy(isRecovered);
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

    String fingerprint = context.fingerprint;
    Set<Integer> numbers = context.region().zones().zones().keySet();
    SortedMap<Integer, Host> next = new TreeMap<>();
    hosts.forEach(host -> next.put(NodeIdentity.node(host.node), host));
    next.keySet().retainAll(numbers);
    boolean mayRegister =
        next.isEmpty()
            || hosts.stream().anyMatch(host -> host.node == self())
            || context.clock.monotonicMillis() >= registerMillis;
    if (mayRegister && numbers.contains(NodeIdentity.node(self()))) {
      boolean hasMoved =
          hosts.stream()
              .filter(host -> host.node == self())
              .anyMatch(host -> host.hasMoved || !host.fingerprint.equals(fingerprint));
      next.put(
          NodeIdentity.node(self()),
          new Host(self(), fingerprint, context.history.run().id(), hasMoved));
    }
    return List.copyOf(next.values());
  }

  /// Whether this process cannot vouch for the cluster.
  private boolean isMoved(List<Host> hosts) {
    return hosts.stream().noneMatch(host -> host.node == self() && !host.hasMoved);
  }
}
