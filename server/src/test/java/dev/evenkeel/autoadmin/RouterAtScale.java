package dev.evenkeel.autoadmin;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Route;
import dev.evenkeel.model.Partition;
import dev.evenkeel.router.NoReplicas;
import dev.evenkeel.router.RouteQuestions;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.rpc.CallOutcome;
import dev.evenkeel.telemetry.Telemetry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Models one router of a large region, with a real route cache and lookups and synthetic client
/// requests.
final class RouterAtScale extends NoReplicas {
  /// Interval between requests.
  private static final long PAUSE = Duration.ofMillis(2).toNanos();

  /// Most requests go to a skewed working set of `USUAL` partitions. One in `STRAY_IN` goes to a
  /// random partition.
  private static final int USUAL = 2_000;

  private static final int STRAY_IN = 400;
  private static final int PREFIX_BYTES = Long.BYTES + 1;

  private final Region region;
  private final GroupsAtScale groups;
  private final VirtualTime time;
  private final SplittableRandom random;
  private final RouteQuestions questions;

  /// Index of the first partition in this router's working set.
  private final int first;

  /// For each group, when a request first found its cached route stale.
  private final Map<Long, Long> outdated = new HashMap<>();

  /// The router's view of the rest of the simulation.
  interface Region {
    /// Records a request.
    void requested(Request request);

    /// Records how long it took to correct a route after a request found it stale.
    void corrected(long nanos);

    List<Long> mapServers();

    void where(long server, NodeMessage.Where questions, Consumer<List<Route>> done);
  }

  /// The result of a request's cache lookup.
  enum Request {
    GOES_TO_ITS_LEADER,
    LACKS_A_ROUTE,
    GOES_ASTRAY
  }

  RouterAtScale(Region region, GroupsAtScale groups, VirtualTime time, SplittableRandom random) {
    super(new RouteMap());
    this.region = region;
    this.groups = groups;
    this.time = time;
    this.random = random;
    this.questions = new RouteQuestions(time, new Telemetry(), this);
    this.first = random.nextInt(groups.size());
    time.after(random.nextLong(PAUSE), this::request);
  }

  private void request() {
    int place =
        random.nextInt(STRAY_IN) == 0
            ? random.nextInt(groups.size())
            : (first + (int) (USUAL * Math.pow(random.nextDouble(), 2))) % groups.size();
    Route there = groups.route(place);
    questions.ask(there.group(), key(there.partition()));
    @Nullable Route known = routes().find(there.group());
    if (known == null) {
      region.requested(Request.LACKS_A_ROUTE);
    } else if (known.leader() == there.leader() && groups.isThere(known.leader())) {
      region.requested(Request.GOES_TO_ITS_LEADER);
    } else {
      region.requested(Request.GOES_ASTRAY);
      if (groups.isThere(there.leader())) {
        outdated.putIfAbsent(there.group(), time.now());
      }
      routes().doubt(there.group(), known.leader());
    }
    time.after(PAUSE, this::request);
  }

  private byte[] key(Partition partition) {
    byte[] from = partition.from().array();
    return ByteBuffer.allocate(PREFIX_BYTES + 2 * Long.BYTES)
        .putLong(partition.table())
        .put((byte) 1)
        .put(Arrays.copyOf(from, Long.BYTES))
        .putLong(random.nextLong())
        .array();
  }

  @Override
  public List<Long> mapServers() {
    return region.mapServers();
  }

  @Override
  public void ask(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    if (!(request instanceof NodeMessage.Where where)) {
      throw new IllegalStateException("nobody asks this here: " + request);
    }
    region.where(
        node,
        where,
        news -> {
          done.accept(new CallOutcome.Answered<>(new NodeMessage.Routes(news)));
          news.forEach(this::learned);
        });
  }

  private void learned(Route route) {
    @Nullable Long since = outdated.get(route.group());
    // A server that has not received the update yet returns the old route.
    if (since != null && groups.isThere(route.leader())) {
      outdated.remove(route.group());
      region.corrected(time.now() - since);
    }
  }
}
