package dev.evenkeel.memds;

import dev.evenkeel.message.MapPart;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Route;
import dev.evenkeel.message.Spread;
import dev.evenkeel.message.Spread.Share;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.routing.Directory;
import dev.evenkeel.rpc.NodeIdentity;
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
  private static final int TOLD_WHOLE_MAX = 64;

  private final RouteForm form = new RouteForm();
  private final ReentrantLock changing = new ReentrantLock();

  /// This field and `byGroup` are written only while holding `writeLock`.
  private volatile PerkleTree tree = empty(form);

  private final Map<Long, byte[]> byGroup = new ConcurrentHashMap<>();
  private volatile Counted counted = new Counted(tree, Spread.NONE);

  /// @param tree the tree that the distribution was computed from
  private record Counted(PerkleTree tree, Spread spread) {}

  private static PerkleTree empty(RouteForm form) {
    return new PerkleTree(entry -> form.route(entry).hash());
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
  public boolean learn(Route heard) {
    changing.lock();
    try {
      byte[] known = byGroup.get(heard.group());
      if (known != null && !heard.isNewerThan(form.route(known))) {
        return false;
      }
      put(heard);
      return true;
    } finally {
      changing.unlock();
    }
  }

  /// Replaces an incorrect route with the one reported by the group's leader, regardless of
  /// generation.
  ///
  /// @param wrong the route that the map held when the leader was queried
  /// @return whether the map still held that route
  boolean correct(Route wrong, Route right) {
    changing.lock();
    try {
      boolean isSame = wrong.equals(find(right.group()));
      if (isSame) {
        put(right);
      }
      return isSame;
    } finally {
      changing.unlock();
    }
  }

  private void put(Route route) {
    byte[] key = RouteForm.key(route.partition());
    byte[] there = tree.find(key);
    long before = there == null ? route.group() : RouteForm.group(there);
    if (before > route.group()) {
      // Group IDs are sequential, so the existing entry was split from this route's partition.
      put(RouteForm.former(route.group()), withoutItems(route));
      return;
    }
    if (there != null && before < route.group()) {
      put(RouteForm.former(before), withoutItems(form.route(there)));
    }
    put(key, route);
  }

  private void put(byte[] key, Route route) {
    byte[] former = byGroup.get(route.group());
    if (former != null && !Arrays.equals(PerkleTree.key(former), key)) {
      cut(PerkleTree.key(former), route.group());
    }
    PerkleTree next = tree.with(key, form.says(route));
    byte[] entry = next.find(key);
    if (entry == null) {
      throw new IllegalStateException("entry not found after insertion");
    }
    tree = next;
    byGroup.put(route.group(), entry);
  }

  /// Removes the entry at `key` unless another group has replaced it.
  private void cut(byte[] key, long group) {
    byte[] entry = tree.find(key);
    if (entry != null && RouteForm.group(entry) == group) {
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
    changing.lock();
    try {
      byte[] entry = byGroup.remove(group);
      if (entry != null) {
        cut(PerkleTree.key(entry), group);
      }
    } finally {
      changing.unlock();
    }
  }

  @Override
  public Collection<Long> groups() {
    return Collections.unmodifiableCollection(byGroup.keySet());
  }

  @Override
  public @Nullable Route find(long group) {
    byte[] entry = byGroup.get(group);
    return entry == null ? null : form.route(entry);
  }

  /// Returns the route of the partition that contains the stored key, or null if it is unknown.
  public @Nullable Route find(byte[] key) {
    byte[] entry = entry(key);
    return entry == null ? null : form.route(entry);
  }

  private byte @Nullable [] entry(byte[] key) {
    byte[] entry = tree.floor(key);
    return entry != null && RouteForm.reaches(entry, key) ? entry : null;
  }

  @Override
  public @Nullable Route answer(long group, byte[] key, long stamp) {
    byte[] entry = key.length == 0 ? null : entry(key);
    if (entry == null) {
      entry = byGroup.get(group);
    }
    return entry == null || form.stamp(entry) == stamp ? null : form.route(entry);
  }

  @Override
  public NodeMessage.Compared compare(byte[] prefix, long hash) {
    PerkleTree now = tree;
    MapPart part = now.part(prefix);
    if (part.hash() == hash) {
      return NodeMessage.Compared.SAME;
    }
    List<Route> routes = new ArrayList<>();
    if (part.size() <= TOLD_WHOLE_MAX) {
      now.forEach(prefix, entry -> routes.add(form.route(entry)));
      return new NodeMessage.Compared(List.of(), routes);
    }
    PerkleTree.Division division = now.divide(prefix);
    if (division.own() != null) {
      routes.add(form.route(division.own()));
    }
    return new NodeMessage.Compared(division.parts(), routes);
  }

  @Override
  public List<Route> all() {
    List<Route> all = new ArrayList<>();
    tree.forEach(EVERYTHING, entry -> all.add(form.route(entry)));
    return all;
  }

  /// Returns the replica distribution, recomputing it if the map has changed.
  @Override
  public Spread spread() {
    Counted last = counted;
    PerkleTree now = tree;
    if (last.tree != now) {
      last = new Counted(now, count(now));
      counted = last;
    }
    return last.spread;
  }

  private Spread count(PerkleTree now) {
    SortedMap<Integer, Share> nodes = new TreeMap<>();
    now.forEach(
        EVERYTHING,
        entry -> {
          Route route = form.route(entry);
          for (Member member : route.configuration().members()) {
            nodes.merge(NodeIdentity.node(member.node()), new Share(1, 0), Share::plus);
          }
          nodes.merge(NodeIdentity.node(route.leader()), new Share(0, 1), Share::plus);
        });
    return new Spread(now.size(), nodes);
  }
}
