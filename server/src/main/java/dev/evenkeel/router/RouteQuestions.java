package dev.evenkeel.router;

import dev.evenkeel.environment.Tasks;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Question;
import dev.evenkeel.message.Route;
import dev.evenkeel.routing.Directory;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.rpc.CallOutcome;
import dev.evenkeel.telemetry.Counter;
import dev.evenkeel.telemetry.Telemetry;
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
public final class RouteQuestions {
  /// Maximum number of queued lookups. Must be a power of two.
  static final int ROOM = 1 << 13;

  /// Looks up the group itself rather than a key.
  static final byte[] NO_KEY = {};

  private static final int PLACES = ROOM - 1;
  private static final Duration TOGETHER = Duration.ofMillis(10);
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  /// Keys are truncated to this length. The table ID and partition key hash identify the partition,
  /// unless a split has divided the items of one partition key.
  private static final int KEY_BYTES_MAX = 32;

  private final Tasks tasks;
  private final Replicas replicas;
  private final AwaitedRoutes awaited;
  private final Counter asked;
  private final Counter lost;

  /// Ring buffer of the keys of queued lookups. A slot is reset to null when it is dequeued.
  private final AtomicReferenceArray<byte @Nullable []> keys = new AtomicReferenceArray<>(ROOM);

  /// The expected group of each key. Written before the key.
  private final long[] groups = new long[ROOM];

  /// The total numbers of lookups enqueued and, in the next field, dequeued.
  private final AtomicLong begun = new AtomicLong();

  private volatile long taken;

  /// Whether a drain of the queue is running or scheduled.
  private final AtomicBoolean planned = new AtomicBoolean();

  /// Round-robin counter that selects the next server. Accessed only by the draining task.
  private int turn;

  public RouteQuestions(Tasks tasks, Telemetry telemetry, Replicas replicas) {
    this.tasks = tasks;
    this.replicas = replicas;
    this.awaited = new AwaitedRoutes(tasks);
    this.asked =
        telemetry.counter("router.questions", "Route lookups made for requests.");
    this.lost =
        telemetry.counter(
            "router.questions.lost", "Route lookups that were dropped or received no response.");
  }

  /// @param group the group that is expected to store the key
  /// @param key the stored key, or empty to look up the group itself
  public void ask(long group, byte[] key) {
    asked.increment();
    long place;
    do {
      place = begun.get();
      if (place - taken >= ROOM) {
        lost.increment();
        return;
      }
    } while (!begun.compareAndSet(place, place + 1));
    int at = (int) place & PLACES;
    groups[at] = group;
    keys.setRelease(at, key);
    plan();
  }

  /// Whether the group's route is unknown locally and a MemDS server could provide it.
  boolean lacks(long group) {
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
    if (!lacks(group)) {
      // The response arrived in the meantime.
      awaited.release(group);
    }
  }

  private void plan() {
    if (!planned.get() && planned.compareAndSet(false, true)) {
      tasks.after(TOGETHER, this::takeOut);
    }
  }

  private void takeOut() {
    RouteMap routes = replicas.routes();
    @Nullable Directory here = routes.directory();
    List<Question> others = new ArrayList<>(0);
    long next = taken;
    int at = (int) next & PLACES;
    for (byte[] key = keys.getAcquire(at); key != null; key = keys.getAcquire(at)) {
      @Nullable Route known = routes.find(groups[at]);
      long stamp = known == null ? 0 : known.stamp();
      if (here == null) {
        // A lookup by key could return a different group than the one a request is waiting for.
        byte[] told = awaited.contains(groups[at]) ? NO_KEY : shortened(key);
        others.add(new Question(groups[at], told, stamp));
      } else {
        @Nullable Route news = here.answer(groups[at], key, stamp);
        if (news != null) {
          routes.learn(news);
        }
      }
      keys.setPlain(at, null);
      taken = ++next;
      at = (int) next & PLACES;
    }
    if (!others.isEmpty()) {
      ask(others, routes);
    }
    planned.set(false);
    if (begun.get() != next) {
      plan();
    }
  }

  private void ask(List<Question> questions, RouteMap routes) {
    List<Long> servers = replicas.mapServers();
    if (servers.isEmpty()) {
      lost.add(questions.size());
      release(questions);
      return;
    }
    replicas.ask(
        servers.get(Math.floorMod(turn++, servers.size())),
        new NodeMessage.Where(questions),
        ANSWER_WITHIN,
        outcome -> {
          if (!isHeard(outcome, routes)) {
            lost.add(questions.size());
          }
          release(questions);
        });
  }

  /// A lookup sent before its route was evicted does not restore the route, so it releases no
  /// waiters.
  private void release(List<Question> answered) {
    for (Question question : answered) {
      long group = question.group();
      if (awaited.contains(group) && (question.stamp() == 0 || !lacks(group))) {
        awaited.release(group);
      }
    }
  }

  private static byte[] shortened(byte[] key) {
    return key.length <= KEY_BYTES_MAX ? key : Arrays.copyOf(key, KEY_BYTES_MAX);
  }

  private static boolean isHeard(CallOutcome<NodeMessage> outcome, RouteMap routes) {
    if (outcome instanceof CallOutcome.Answered<NodeMessage>(var answer)
        && answer instanceof NodeMessage.Routes(var news)) {
      news.forEach(routes::learn);
      return true;
    }
    return false;
  }
}
