package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RouteQuery;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.routing.Directory;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Sends MemDS a route lookup for every request, even if the route is cached. MemDS therefore
/// always carries the load it would have with empty caches, and a router that loses its cache adds
/// no load to MemDS or the cluster. Thread-safe.
///
/// Lookups are queued without locking and sent in batches. A request waits for the response only if
/// its route is not cached.
public final class RouteLookups {
  /// Maximum number of queued lookups. Must be a power of two.
  static final int CAPACITY = 1 << 13;

  /// Looks up the group itself rather than a key.
  static final byte[] NO_KEY = {};

  private static final int INDEX_MASK = CAPACITY - 1;
  private static final Duration BATCH_DELAY = Duration.ofMillis(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

  /// Keys are truncated to this length. The table ID and partition key hash identify the partition,
  /// unless a split has divided the items of one partition key.
  private static final int KEY_BYTES_MAX = 32;

  private final Tasks tasks;
  private final ReplicaLocator replicas;
  private final AwaitedRoutes awaited;
  private final Counter requested;
  private final Counter lost;

  /// Ring buffer of the keys of queued lookups. A slot is reset to null when it is dequeued.
  private final AtomicReferenceArray<byte @Nullable []> keys = new AtomicReferenceArray<>(CAPACITY);

  /// The expected group of each key. Written before the key.
  private final long[] groups = new long[CAPACITY];

  /// The total numbers of lookups enqueued and, in the next field, dequeued.
  private final AtomicLong enqueued = new AtomicLong();

  private volatile long dequeued;

  /// Whether a drain of the queue is running or scheduled.
  private final AtomicBoolean drainScheduled = new AtomicBoolean();

  /// Round-robin counter that selects the next server. Accessed only by the draining task.
  private int nextServer;

  public RouteLookups(Tasks tasks, Telemetry telemetry, ReplicaLocator replicas) {
    this.tasks = tasks;
    this.replicas = replicas;
    this.awaited = new AwaitedRoutes(tasks, replicas.zoneRoundTrip());
    this.requested = telemetry.counter("router.questions", "Route lookups made for requests.");
    this.lost =
        telemetry.counter(
            "router.questions.lost", "Route lookups that were dropped or received no response.");
  }

  /// @param group the group that is expected to store the key
  /// @param key the stored key, or empty to look up the group itself
  public void lookUp(long group, byte[] key) {
    requested.increment();
    long position;
    do {
      position = enqueued.get();
      if (position - dequeued >= CAPACITY) {
        lost.increment();
        return;
      }
    } while (!enqueued.compareAndSet(position, position + 1));
    int at = (int) position & INDEX_MASK;
    groups[at] = group;
    keys.setRelease(at, key);
    scheduleDrain();
  }

  /// Whether the group's route is unknown locally and a MemDS server could provide it.
  boolean isMissing(long group) {
    RouteMap routes = replicas.routes();
    return routes.directory() == null
        && routes.find(group) == null
        && !replicas.mapServers().isEmpty();
  }

  /// Waits for the response to a request's own lookup. Sending another lookup, or sending it
  /// sooner, would make a cache miss cost MemDS more than a hit.
  ///
  /// @param request runs once, on any thread, when the route is known or the wait times out
  void await(long group, Runnable request) {
    awaited.add(group, request);
    if (!isMissing(group)) {
      // The response arrived in the meantime.
      awaited.release(group);
    }
  }

  private void scheduleDrain() {
    if (!drainScheduled.get() && drainScheduled.compareAndSet(false, true)) {
      tasks.after(BATCH_DELAY, this::drain);
    }
  }

  private void drain() {
    RouteMap routes = replicas.routes();
    @Nullable Directory directory = routes.directory();
    List<RouteQuery> remote = new ArrayList<>(0);
    long next = dequeued;
    int at = (int) next & INDEX_MASK;
    for (byte[] key = keys.getAcquire(at); key != null; key = keys.getAcquire(at)) {
      @Nullable Route known = routes.find(groups[at]);
      long stamp = known == null ? 0 : known.stamp();
      if (directory == null) {
        // A lookup by key could return a different group than the one a request is waiting for.
        byte[] sentKey = awaited.contains(groups[at]) ? NO_KEY : shortened(key);
        remote.add(new RouteQuery(groups[at], sentKey, stamp));
      } else {
        @Nullable Route updated = directory.lookUp(groups[at], key, stamp);
        if (updated != null) {
          routes.learn(updated);
        }
      }
      keys.setPlain(at, null);
      dequeued = ++next;
      at = (int) next & INDEX_MASK;
    }
    if (!remote.isEmpty()) {
      lookUp(remote, routes);
    }
    drainScheduled.set(false);
    if (enqueued.get() != next) {
      scheduleDrain();
    }
  }

  private void lookUp(List<RouteQuery> queries, RouteMap routes) {
    List<Long> servers = replicas.mapServers();
    if (servers.isEmpty()) {
      lost.add(queries.size());
      release(queries);
      return;
    }
    replicas.call(
        servers.get(Math.floorMod(nextServer++, servers.size())),
        new RoutingMessage.GetRoutes(queries),
        RESPONSE_TIMEOUT,
        outcome -> {
          if (!learnRoutes(outcome, routes)) {
            lost.add(queries.size());
          }
          release(queries);
        });
  }

  /// A lookup sent before its route was evicted does not restore the route, so it releases no
  /// waiters.
  private void release(List<RouteQuery> completed) {
    for (RouteQuery query : completed) {
      long group = query.group();
      if (awaited.contains(group) && (query.stamp() == 0 || !isMissing(group))) {
        awaited.release(group);
      }
    }
  }

  private static byte[] shortened(byte[] key) {
    return key.length <= KEY_BYTES_MAX ? key : Arrays.copyOf(key, KEY_BYTES_MAX);
  }

  private static boolean learnRoutes(CallOutcome<NodeMessage> outcome, RouteMap routes) {
    if (outcome instanceof CallOutcome.Responded<NodeMessage>(var response)
        && response instanceof RoutingMessage.Routes(var updated)) {
      updated.forEach(routes::learn);
      return true;
    }
    return false;
  }
}
