package dev.evenkeel.routing;

import dev.evenkeel.message.Route;
import dev.evenkeel.model.Partition;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// This node's view of which node leads each group. Caches the routes that the node has used or
/// received, and falls back to the full map ([Directory]) if the node holds one. Thread-safe.
public final class RouteMap {
  /// The cache is cleared when it reaches this size. Requests barely notice, because each of them
  /// looks up its route anyway.
  private static final int KNOWN_MAX = 100_000;

  private final Map<Long, Route> known = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();
  private volatile @Nullable Directory directory;

  /// The children of split partitions, by parent group.
  private final Map<Long, List<Partition>> divided = new ConcurrentHashMap<>();

  /// Makes this node hold the full partition map from now on.
  public void keep(Directory all) {
    known.values().forEach(all::learn);
    directory = all;
  }

  /// Returns the full partition map, or null if this node queries MemDS servers instead.
  public @Nullable Directory directory() {
    return directory;
  }

  public @Nullable Route find(long group) {
    @Nullable Route route = known.get(group);
    @Nullable Directory all = directory;
    if (route == null && all != null) {
      route = all.find(group);
      if (route != null) {
        remember(route);
      }
    }
    return route;
  }

  /// Returns the group's latest known route without adding it to the cache.
  public @Nullable Route peek(long group) {
    @Nullable Directory all = directory;
    return all == null ? known.get(group) : all.find(group);
  }

  /// Returns all known routes, which may include some for groups that no longer exist.
  public List<Route> all() {
    @Nullable Directory all = directory;
    return all == null ? List.copyOf(known.values()) : all.all();
  }

  public void learn(Route heard) {
    @Nullable Directory all = directory;
    boolean isNews = all != null && all.learn(heard);
    @Nullable Route before = known.get(heard.group());
    if (before == null ? all == null : heard.isNewerThan(before)) {
      remember(heard);
      isNews = true;
    }
    if (isNews) {
      changes.incrementAndGet();
    }
  }

  private void remember(Route route) {
    if (known.size() >= KNOWN_MAX) {
      known.clear();
    }
    known.merge(route.group(), route, (one, other) -> one.isNewerThan(other) ? one : other);
  }

  /// Evicts the cached route if it names `leader`, which has reported that it does not lead the
  /// group. The next lookup fetches the route again.
  public void doubt(long group, long leader) {
    known.computeIfPresent(group, (_, route) -> route.leader() == leader ? null : route);
  }

  /// Removes the route of a dropped group.
  public void forget(long group) {
    known.remove(group);
    @Nullable Directory all = directory;
    if (all != null) {
      all.forget(group);
    }
  }

  /// Returns the groups whose routes are known.
  public Collection<Long> groups() {
    @Nullable Directory all = directory;
    return all == null ? Collections.unmodifiableCollection(known.keySet()) : all.groups();
  }

  /// Returns the number of cached routes.
  public int used() {
    return known.size();
  }

  /// Clears the cache. The full map, if this node holds one, is unaffected.
  public void forgetAll() {
    known.clear();
  }

  /// Returns the known children of the group's partition, or an empty list if it is not known to
  /// have been split.
  public List<Partition> children(long group) {
    return divided.getOrDefault(group, List.of());
  }

  public void learn(long group, List<Partition> children) {
    divided.put(group, children);
  }

  /// Returns how many times a new route has been learned.
  public long changes() {
    return changes.get();
  }
}
