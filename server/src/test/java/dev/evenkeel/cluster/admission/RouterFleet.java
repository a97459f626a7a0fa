package dev.evenkeel.cluster.admission;

import dev.evenkeel.cluster.message.Grant;
import dev.evenkeel.cluster.message.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/// Simulates routers and global admission control servers in virtual time. A report's round trip
/// takes a few milliseconds, and routers report at staggered times.
final class RouterFleet {
  static final long SECOND = 1_000_000_000L;
  static final long STEP = SECOND / 100;

  private static final int STEPS_PER_REPORT = 100;
  private static final int STEPS_IN_TRANSIT = 2;

  private final Random random;
  private final List<RouterBuckets> routers = new ArrayList<>();
  private final List<GlobalAdmission> servers = new ArrayList<>();
  private final HashRing ring;

  /// A grant in transit, with the step and router at which it arrives.
  private record Arrival(long step, int router, Grant grant) {}

  private final List<Arrival> arrivals = new ArrayList<>();
  private long steps;
  private boolean isUnreachable;

  RouterFleet(int count, long seed) {
    random = new Random(seed);
    List<Long> identities = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      routers.add(new RouterBuckets());
    }
    for (long server = 0; server < 3; server++) {
      servers.add(new GlobalAdmission());
      identities.add(server);
    }
    ring = new HashRing(identities);
  }

  long now() {
    return steps * STEP;
  }

  /// Makes all servers unreachable, or reachable again.
  void setUnreachable(boolean unreachable) {
    isUnreachable = unreachable;
  }

  /// Replaces all servers with new ones that have no state.
  void restartServers() {
    servers.replaceAll(_ -> new GlobalAdmission());
  }

  int randomRouter() {
    return random.nextInt(routers.size());
  }

  RouterBuckets router(int number) {
    return routers.get(number);
  }

  void step() {
    steps++;
    for (int i = 0; i < routers.size(); i++) {
      if ((steps + i * 37L) % STEPS_PER_REPORT == 0) {
        report(i);
      }
    }
    arrivals.removeIf(arrival -> {
      boolean hasArrived = arrival.step <= steps;
      if (hasArrived) {
        routers.get(arrival.router).onGrant(arrival.grant);
      }
      return hasArrived;
    });
  }

  private void report(int router) {
    List<Usage> usages = routers.get(router).collectUsage(_ -> now() / SECOND);
    if (isUnreachable) {
      return;
    }
    for (Usage usage : usages) {
      GlobalAdmission server =
          servers.get(Math.toIntExact(Objects.requireNonNull(ring.server(usage.meter()))));
      for (Grant grant : server.onReport(router, List.of(usage), now())) {
        arrivals.add(new Arrival(steps + STEPS_IN_TRANSIT, router, grant));
      }
    }
  }
}
