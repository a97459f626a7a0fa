package dev.evenkeel.cluster.memds;

import dev.evenkeel.cluster.message.MerkleRange;
import dev.evenkeel.cluster.message.ReplicaDistribution;
import dev.evenkeel.cluster.message.ReplicaDistribution.Share;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.routing.Directory;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// One MemDS server's view of the routes of all partitions: a [PerkleTree] in key order, plus an
/// index from group to entry.
public final class PartitionMap implements Directory {
  private static final byte[] EVERYTHING = {};

  /// If a differing subtree has at most this many routes, all of them are sent.
  private static final int FULL_SYNC_ROUTES_MAX = 64;

  private final RouteCodec codec = new RouteCodec();
  private final ReentrantLock writeLock = new ReentrantLock();

  /// This field and `byGroup` are written only while holding `writeLock`.
  private volatile PerkleTree tree = empty(codec);

  private final Map<Long, byte[]> byGroup = new ConcurrentHashMap<>();
  private volatile CachedDistribution cached =
      new CachedDistribution(tree, ReplicaDistribution.NONE);

  /// @param tree the tree that the distribution was computed from
  private record CachedDistribution(PerkleTree tree, ReplicaDistribution spread) {}

  private static PerkleTree empty(RouteCodec codec) {
    return new PerkleTree(entry -> codec.route(entry).hash());
  }

  PerkleTree tree() {
    return tree;
  }

  /// Returns the number of partitions, including retained split parents.
  public int size() {
    return tree.size();
  }

  /// Adds a route unless a newer one is known. An older partition that started at the same key is
  /// retained under its group ID, because its change records may still be read.
  @Override
  public boolean learn(Route received) {
    writeLock.lock();
    try {
      byte[] known = byGroup.get(received.group());
      if (known != null && !received.isNewerThan(codec.route(known))) {
        return false;
      }
      put(received);
      return true;
    } finally {
      writeLock.unlock();
    }
  }

  /// Replaces an incorrect route with the one reported by the group's leader, regardless of
  /// generation.
  ///
  /// @param wrong the route that the map held when the leader was queried
  /// @return whether the map still held that route
  boolean correct(Route wrong, Route right) {
    writeLock.lock();
    try {
      boolean isSame = wrong.equals(find(right.group()));
      if (isSame) {
        put(right);
      }
      return isSame;
    } finally {
      writeLock.unlock();
    }
  }

  private void put(Route route) {
    byte[] key = RouteCodec.key(route.partition());
    byte[] existing = tree.find(key);
    long before = existing == null ? route.group() : RouteCodec.group(existing);
    if (before > route.group()) {
      // Group IDs are sequential, so the existing entry was split from this route's partition.
      put(RouteCodec.splitParentKey(route.group()), withoutItems(route));
      return;
    }
    if (existing != null && before < route.group()) {
      put(RouteCodec.splitParentKey(before), withoutItems(codec.route(existing)));
    }
    put(key, route);
  }

  private void put(byte[] key, Route route) {
    byte[] former = byGroup.get(route.group());
    if (former != null && !Arrays.equals(PerkleTree.key(former), key)) {
      remove(PerkleTree.key(former), route.group());
    }
    PerkleTree next = tree.with(key, codec.encode(route));
    byte[] entry = next.find(key);
    if (entry == null) {
      throw new IllegalStateException("entry not found after insertion");
    }
    tree = next;
    byGroup.put(route.group(), entry);
  }

  /// Removes the entry at `key` unless another group has replaced it.
  private void remove(byte[] key, long group) {
    byte[] entry = tree.find(key);
    if (entry != null && RouteCodec.group(entry) == group) {
      tree = tree.without(key);
    }
  }

  private static Route withoutItems(Route route) {
    return new Route(
        route.partition().withoutItems(),
        route.leader(),
        route.generation(),
        route.configuration());
  }

  @Override
  public void forget(long group) {
    writeLock.lock();
    try {
      byte[] entry = byGroup.remove(group);
      if (entry != null) {
        remove(PerkleTree.key(entry), group);
      }
    } finally {
      writeLock.unlock();
    }
  }

  @Override
  public Collection<Long> groups() {
    return Collections.unmodifiableCollection(byGroup.keySet());
  }

  @Override
  public @Nullable Route find(long group) {
    byte[] entry = byGroup.get(group);
    return entry == null ? null : codec.route(entry);
  }

  /// Returns the route of the partition that contains the stored key, or null if it is unknown.
  public @Nullable Route find(byte[] key) {
    byte[] entry = entry(key);
    return entry == null ? null : codec.route(entry);
  }

  private byte @Nullable [] entry(byte[] key) {
    byte[] entry = tree.floor(key);
    return entry != null && RouteCodec.covers(entry, key) ? entry : null;
  }

  @Override
  public @Nullable Route lookUp(long group, byte[] key, long stamp) {
    byte[] entry = key.length == 0 ? null : entry(key);
    if (entry == null) {
      entry = byGroup.get(group);
    }
    return entry == null || codec.stamp(entry) == stamp ? null : codec.route(entry);
  }

  @Override
  public RoutingMessage.Compared compare(byte[] prefix, long hash) {
    PerkleTree now = tree;
    MerkleRange part = now.part(prefix);
    if (part.hash() == hash) {
      return RoutingMessage.Compared.SAME;
    }
    List<Route> routes = new ArrayList<>();
    if (part.size() <= FULL_SYNC_ROUTES_MAX) {
      now.forEach(prefix, entry -> routes.add(codec.route(entry)));
      return new RoutingMessage.Compared(List.of(), routes);
    }
    PerkleTree.Division division = now.divide(prefix);
    if (division.own() != null) {
      routes.add(codec.route(division.own()));
    }
    return new RoutingMessage.Compared(division.parts(), routes);
  }

  @Override
  public List<Route> all() {
    List<Route> all = new ArrayList<>();
    tree.forEach(EVERYTHING, entry -> all.add(codec.route(entry)));
    return all;
  }

  /// Returns the replica distribution, recomputing it if the map has changed.
  @Override
  public ReplicaDistribution spread() {
    CachedDistribution last = cached;
    PerkleTree now = tree;
    if (last.tree != now) {
      last = new CachedDistribution(now, count(now));
      cached = last;
    }
    return last.spread;
  }

  private ReplicaDistribution count(PerkleTree now) {
    SortedMap<Integer, Share> nodes = new TreeMap<>();
    now.forEach(
        EVERYTHING,
        entry -> {
          Route route = codec.route(entry);
          for (Member member : route.configuration().members()) {
            nodes.merge(NodeIdentity.node(member.node()), new Share(1, 0), Share::plus);
          }
          nodes.merge(NodeIdentity.node(route.leader()), new Share(0, 1), Share::plus);
        });
    return new ReplicaDistribution(now.size(), nodes);
  }
}
