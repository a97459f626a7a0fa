package dev.evenkeel.replication.storagenode;

import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Opens the replicas of a split's children, whose states are already in the store.
final class SplitChildOpener {
  private static final System.Logger LOGGER = System.getLogger(SplitChildOpener.class.getName());
  private static final Duration RETRY_DELAY = Duration.ofMillis(100);

  private final ReplicaContext context;
  private final Consumer<StorageReplica> register;

  /// The children that are about to be opened, by group.
  private final Map<Long, ReplicaState> pending = new ConcurrentHashMap<>();

  /// The first child's group ID for each split whose children this node may lead without an
  /// election.
  private final Set<Long> expected = ConcurrentHashMap.newKeySet();

  /// @param register registers a replica before it sends any message
  SplitChildOpener(ReplicaContext context, Consumer<StorageReplica> register) {
    this.context = context;
    this.register = register;
  }

  /// Whether the group's replica is about to be opened by this class, so that no other caller may
  /// open it.
  boolean isPending(long group) {
    return pending.containsKey(group);
  }

  /// See [ReplicaContext.ReplicaHost#expectChildren].
  void expect(long first, boolean mayLead) {
    if (mayLead) {
      expected.add(first);
    } else {
      expected.remove(first);
    }
  }

  /// Whether this node may still lead the group under its own ballot, although it has no replica of
  /// it yet.
  boolean mayLead(long group) {
    // A child becomes pending before it stops being expected, so this order cannot miss it.
    return expected.contains(group) || expected.contains(group - 1) || isPending(group);
  }

  /// @param lead whether the children's replicas become leaders immediately
  void open(List<ReplicaState> children, boolean lead) {
    children.forEach(child -> pending.put(child.partition().group(), child));
    expected.remove(children.getFirst().partition().group());
    children.forEach(child -> open(child, lead));
  }

  private void open(ReplicaState child, boolean leads) {
    try {
      StorageReplica replica = StorageReplica.ofSplitChild(context, child);
      replica.beginAsChild();
      register.accept(replica);
      pending.remove(replica.group());
      replica.start(leads);
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING, "cannot open a split child, will retry: " + e.getMessage());
      context
          .environment()
          .tasks()
          .after(
              RETRY_DELAY,
              () -> context.environment().tasks().reads().execute(() -> open(child, leads)));
    }
  }
}
