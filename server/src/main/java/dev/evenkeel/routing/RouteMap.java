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

/// Who leads which group, as far as this node knows: the routes that it has used or was told, and
/// all others where it keeps the region's map ([Directory]). Any thread.
public final class RouteMap {
  /// When there are more, all are forgotten: that costs nothing that a request would notice, since
  /// every request asks where its key is.
  private static final int KNOWN_MAX = 100_000;

  private final Map<Long, Route> known = new ConcurrentHashMap<>();
  private final AtomicLong changes = new AtomicLong();
  private volatile @Nullable Directory directory;

  /// What has taken the place of partitions that were split.
  private final Map<Long, List<Partition>> divided = new ConcurrentHashMap<>();

  /// From now on this node keeps the region's map.
  public void keep(Directory all) {
    known.values().forEach(all::learn);
    directory = all;
  }

  /// The region's map, where this node keeps it; null where it asks others.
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

  /// The newest that is known of a group, which does not count as used.
  public @Nullable Route peek(long group) {
    @Nullable Directory all = directory;
    return all == null ? known.get(group) : all.find(group);
  }

  /// Every route that is known, among them some of groups that are no more.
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

  /// A node that was taken for the group's leader says that it does not lead: whoever asks next is
  /// told anew.
  public void doubt(long group, long leader) {
    known.computeIfPresent(group, (_, route) -> route.leader() == leader ? null : route);
  }

  /// The group was dropped.
  public void forget(long group) {
    known.remove(group);
    @Nullable Directory all = directory;
    if (all != null) {
      all.forget(group);
    }
  }

  /// The groups whose routes are known.
  public Collection<Long> groups() {
    @Nullable Directory all = directory;
    return all == null ? Collections.unmodifiableCollection(known.keySet()) : all.groups();
  }

  /// How many routes are remembered since they were used.
  public int used() {
    return known.size();
  }

  /// Forgets every route that was used; the map that this node keeps stays.
  public void forgetAll() {
    known.clear();
  }

  /// The partitions that have taken the place of that group's; none where it was not split, as far
  /// as was heard.
  public List<Partition> children(long group) {
    return divided.getOrDefault(group, List.of());
  }

  public void learn(long group, List<Partition> children) {
    divided.put(group, children);
  }

  /// How often anything was learned.
  public long changes() {
    return changes.get();
  }
}
