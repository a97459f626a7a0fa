package dev.evenkeel.simulation.invariant;

import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks that in a quiescent cluster every group has three storage replicas with byte-identical
/// data.
public final class ReplicasAgree {
  private static final int REPLICAS = 3;

  private final ZonedRegion region;

  public ReplicasAgree(ZonedRegion region) {
    this.region = region;
  }

  /// Whether every known group is fully replicated, has a leader, and has applied the same slot on
  /// all replicas.
  public boolean isQuiescent() {
    return problem().isEmpty();
  }

  /// Whether every group has three serving storage replicas, regardless of lag. A split parent must
  /// also still have three replicas.
  public boolean isFullyReplicated() {
    return problem(Long.MAX_VALUE).isEmpty()
        && endedReplicas().values().stream().allMatch(n -> n > 2);
  }

  /// Returns the number of replicas of each split parent, by group.
  private Map<Long, Integer> endedReplicas() {
    Map<Long, Integer> replicas = new TreeMap<>();
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage != null) {
        storage.replicas().stream()
            .filter(replica -> replica.state().isSplit())
            .forEach(replica -> replicas.merge(replica.group(), 1, Integer::sum));
      }
    }
    return replicas;
  }

  /// Describes why [#isQuiescent] is false, or returns an empty string if it is true.
  public String problem() {
    return problem(0);
  }

  /// @param lag the number of slots by which a replica may lag
  private String problem(long lag) {
    Map<Long, StorageReplica> leaders = new TreeMap<>();
    Map<Long, StorageReplica> groups = new TreeMap<>();
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage == null) {
        return "node " + node.number() + " is down";
      }
      for (StorageReplica replica : storage.replicas()) {
        // A split parent has no serving leader. Its children are checked instead.
        if (!replica.state().isSplit()) {
          groups.put(replica.group(), replica);
        }
        if (replica.serves()) {
          leaders.put(replica.group(), replica);
        }
      }
    }
    for (Map.Entry<Long, StorageReplica> group : groups.entrySet()) {
      StorageReplica leader = leaders.get(group.getKey());
      String problem =
          leader == null ? "no leader of " + replicas(group.getKey()) : problem(leader, lag);
      if (!problem.isEmpty()) {
        return "group " + group.getKey() + ": " + problem;
      }
    }
    return "";
  }

  private String problem(StorageReplica leader, long lag) {
    Configuration configuration = leader.configuration();
    if (configuration.members().size() != REPLICAS) {
      return "members " + configuration;
    }
    for (Member member : configuration.members()) {
      StorageReplica replica = find(member.node(), leader.group());
      if (replica == null || member.kind() != Member.Kind.STORAGE) {
        return member + " is no storage replica that is there: " + replica;
      }
      if (!replica.state().isServing()
          || Math.abs(leader.state().appliedSlot() - replica.state().appliedSlot()) > lag) {
        return "%s has applied %d of %d, %s"
            .formatted(
                member,
                replica.state().appliedSlot(),
                leader.state().appliedSlot(),
                replica.state().phase());
      }
      if (lag == 0 && storedSlot(replica) != replica.state().appliedSlot()) {
        return member + " is writing to its store";
      }
    }
    return "";
  }

  /// The store has an entry before the replica reports it as applied.
  private static long storedSlot(StorageReplica replica) {
    try {
      byte[] state = replica.store().get(StoredKeys.replicaState(replica.group()));
      return state == null ? -1 : ReplicaState.decode(replica.group(), state).appliedSlot();
    } catch (IOException _) {
      return -1;
    }
  }

  private List<StorageReplica> replicas(long group) {
    return region.nodes().stream()
        .map(ZonedNode::storage)
        .filter(Objects::nonNull)
        .map(storage -> storage.replica(group))
        .filter(Objects::nonNull)
        .toList();
  }

  private @Nullable StorageReplica find(long identity, long group) {
    StorageNode storage = storage(identity);
    return storage == null ? null : storage.replica(group);
  }

  private @Nullable StorageNode storage(long identity) {
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage != null && storage.self() == identity) {
        return storage;
      }
    }
    return null;
  }

  /// @throws AssertionError if two replicas of a group differ
  public void check() {
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      if (storage == null) {
        continue;
      }
      for (StorageReplica replica : storage.replicas()) {
        if (replica.serves()) {
          for (Member member : replica.configuration().members()) {
            StorageNode other = storage(member.node());
            if (other != null) {
              for (StoredKeys.Range range : PartitionKeys.everything(replica.partition())) {
                compare(replica.group(), range, storage, other);
              }
              compare(replica, other.replica(replica.group()));
            }
          }
        }
      }
    }
  }

  /// Compares the replicas' totals, which are stored separately from their items.
  private static void compare(StorageReplica one, @Nullable StorageReplica other) {
    if (other != null && !totals(one.state()).equals(totals(other.state()))) {
      throw new AssertionError(
          "replicas of group %d have counted %s and %s"
              .formatted(one.group(), totals(one.state()), totals(other.state())));
    }
  }

  private static List<Total> totals(ReplicaState state) {
    return List.of(state.items(), state.entries(1));
  }

  private static void compare(
      long group, StoredKeys.Range all, StorageNode one, StorageNode other) {
    try (Cursor left = one.store().scan(all.from(), all.to(), false);
        Cursor right = other.store().scan(all.from(), all.to(), false)) {
      boolean more = true;
      while (more) {
        more = left.next();
        boolean same = more == right.next();
        if (!same
            || (more
                && !(Arrays.equals(left.key(), right.key())
                    && Arrays.equals(left.value(), right.value())))) {
          throw new AssertionError(
              "replicas of group %d differ between %d and %d, at %s"
                  .formatted(
                      group,
                      one.self(),
                      other.self(),
                      more ? HexFormat.of().formatHex(left.key()) : "the end"));
        }
      }
    } catch (IOException e) {
      throw new AssertionError("a healed store cannot be read", e);
    }
  }
}
