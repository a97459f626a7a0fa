package dev.evenkeel.cluster.routing;

import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.data.model.Partition;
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
  private static final int CACHED_MAX = 100_000;

  private final Map<Long, Route> cache = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();
  private volatile @Nullable Directory directory;

  /// The children of split partitions, by parent group.
  private final Map<Long, List<Partition>> splitChildren = new ConcurrentHashMap<>();

  /// Makes this node hold the full partition map from now on.
  public void useDirectory(Directory all) {
    cache.values().forEach(all::learn);
    directory = all;
  }

  /// Returns the full partition map, or null if this node queries MemDS servers instead.
  public @Nullable Directory directory() {
    return directory;
  }

  public @Nullable Route find(long group) {
    @Nullable Route route = cache.get(group);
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
    return all == null ? cache.get(group) : all.find(group);
  }

  /// Returns all known routes, which may include some for groups that no longer exist.
  public List<Route> all() {
    @Nullable Directory all = directory;
    return all == null ? List.copyOf(cache.values()) : all.all();
  }

  public void learn(Route received) {
    @Nullable Directory all = directory;
    boolean isNew = all != null && all.learn(received);
    @Nullable Route before = cache.get(received.group());
    if (before == null ? all == null : received.isNewerThan(before)) {
      remember(received);
      isNew = true;
    }
    if (isNew) {
      changes.incrementAndGet();
    }
  }

  private void remember(Route route) {
    if (cache.size() >= CACHED_MAX) {
      cache.clear();
    }
    cache.merge(route.group(), route, (one, other) -> one.isNewerThan(other) ? one : other);
  }

  /// Evicts the cached route if it names `leader`, which has reported that it does not lead the
  /// group. The next lookup fetches the route again.
  public void invalidate(long group, long leader) {
    cache.computeIfPresent(group, (_, route) -> route.leader() == leader ? null : route);
  }

  /// Removes the route of a dropped group.
  public void forget(long group) {
    cache.remove(group);
    @Nullable Directory all = directory;
    if (all != null) {
      all.forget(group);
    }
  }

  /// Returns the groups whose routes are known.
  public Collection<Long> groups() {
    @Nullable Directory all = directory;
    return all == null ? Collections.unmodifiableCollection(cache.keySet()) : all.groups();
  }

  /// Returns the number of cached routes.
  public int cachedCount() {
    return cache.size();
  }

  /// Clears the cache. The full map, if this node holds one, is unaffected.
  public void forgetAll() {
    cache.clear();
  }

  /// Returns the known children of the group's partition, or an empty list if it is not known to
  /// have been split.
  public List<Partition> children(long group) {
    return splitChildren.getOrDefault(group, List.of());
  }

  public void learn(long group, List<Partition> children) {
    splitChildren.put(group, children);
  }

  /// Returns how many times a new route has been learned.
  public long changes() {
    return changes.get();
  }
}
