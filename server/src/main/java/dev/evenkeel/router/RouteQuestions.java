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

/// Asks MemDS with every request where its key is, whether or not the answer is known: so MemDS
/// always has the work that it would have if nobody knew anything, and a router that forgets
/// everything changes neither its load nor the region's. Any thread.
///
/// Questions are put down without a lock, and asked some at a time. Only a request that lacks its
/// route waits for the answer.
public final class RouteQuestions {
  /// Questions that wait at most. A power of two.
  static final int ROOM = 1 << 13;

  /// Asks for the group itself.
  static final byte[] NO_KEY = {};

  private static final int PLACES = ROOM - 1;
  private static final Duration TOGETHER = Duration.ofMillis(10);
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(1);

  /// What a question has of a key: the table and the hash of the partition key tell the partition,
  /// but for those that part the items of one partition key.
  private static final int KEY_BYTES_MAX = 32;

  private final Tasks tasks;
  private final Replicas replicas;
  private final AwaitedRoutes awaited;
  private final Counter asked;
  private final Counter lost;

  /// Keys of the questions that wait, in a ring; what is taken out is null again.
  private final AtomicReferenceArray<byte @Nullable []> keys = new AtomicReferenceArray<>(ROOM);

  /// The groups that should have them. Written before the key.
  private final long[] groups = new long[ROOM];

  /// Questions put down so far, and of those the ones taken out.
  private final AtomicLong begun = new AtomicLong();

  private volatile long taken;

  /// Whether somebody takes questions out, or will.
  private final AtomicBoolean planned = new AtomicBoolean();

  /// Which server is asked next. Of whoever takes questions out.
  private int turn;

  public RouteQuestions(Tasks tasks, Telemetry telemetry, Replicas replicas) {
    this.tasks = tasks;
    this.replicas = replicas;
    this.awaited = new AwaitedRoutes(tasks);
    this.asked =
        telemetry.counter("router.questions", "Requests with which MemDS was asked for a route.");
    this.lost =
        telemetry.counter(
            "router.questions.lost", "Of them those that nobody has answered, or heard.");
  }

  /// @param group that has the key, as far as is known
  /// @param key as it is stored; empty for the group itself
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

  /// Whether the route of a group is not known here, and others may know it.
  boolean lacks(long group) {
    RouteMap routes = replicas.routes();
    return routes.directory() == null
        && routes.find(group) == null
        && !replicas.mapServers().isEmpty();
  }

  /// Waits for the answer to a request's own question. To ask again, or sooner, would make a miss
  /// cost MemDS more than a hit.
  ///
  /// @param request run once, on any thread, when the route is known or cannot be found out soon
  void await(long group, Runnable request) {
    awaited.add(group, request);
    if (!lacks(group)) {
      // The answer came in between.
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
        // A key may lead to another group than the one that a request waits for.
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

  /// The answer to a question from before a route was forgotten does not bring that back.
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
