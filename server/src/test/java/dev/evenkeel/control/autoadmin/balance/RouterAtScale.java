package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.cluster.message.RoutingMessage;
import dev.evenkeel.cluster.router.NoReplicas;
import dev.evenkeel.cluster.router.RouteLookups;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.platform.telemetry.Telemetry;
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
  private final RouteLookups lookups;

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

    void where(long server, RoutingMessage.GetRoutes lookups, Consumer<List<Route>> done);
  }

  /// The result of a request's cache lookup.
  enum Request {
    CACHE_HIT,
    CACHE_MISS,
    STALE_ROUTE
  }

  RouterAtScale(Region region, GroupsAtScale groups, VirtualTime time, SplittableRandom random) {
    super(new RouteMap());
    this.region = region;
    this.groups = groups;
    this.time = time;
    this.random = random;
    this.lookups = new RouteLookups(time, new Telemetry(), this);
    this.first = random.nextInt(groups.size());
    time.after(random.nextLong(PAUSE), this::request);
  }

  private void request() {
    int index =
        random.nextInt(STRAY_IN) == 0
            ? random.nextInt(groups.size())
            : (first + (int) (USUAL * Math.pow(random.nextDouble(), 2))) % groups.size();
    Route actual = groups.route(index);
    lookups.lookUp(actual.group(), key(actual.partition()));
    @Nullable Route known = routes().find(actual.group());
    if (known == null) {
      region.requested(Request.CACHE_MISS);
    } else if (known.leader() == actual.leader() && groups.isUp(known.leader())) {
      region.requested(Request.CACHE_HIT);
    } else {
      region.requested(Request.STALE_ROUTE);
      if (groups.isUp(actual.leader())) {
        outdated.putIfAbsent(actual.group(), time.now());
      }
      routes().invalidate(actual.group(), known.leader());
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
  public void call(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    if (!(request instanceof RoutingMessage.GetRoutes where)) {
      throw new IllegalStateException("nobody asks this here: " + request);
    }
    region.where(
        node,
        where,
        updates -> {
          done.accept(new CallOutcome.Responded<>(new RoutingMessage.Routes(updates)));
          updates.forEach(this::learned);
        });
  }

  private void learned(Route route) {
    @Nullable Long since = outdated.get(route.group());
    // A server that has not received the update yet returns the old route.
    if (since != null && groups.isUp(route.leader())) {
      outdated.remove(route.group());
      region.corrected(time.now() - since);
    }
  }
}
