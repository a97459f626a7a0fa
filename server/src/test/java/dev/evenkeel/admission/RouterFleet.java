package dev.evenkeel.admission;

import dev.evenkeel.message.Grant;
import dev.evenkeel.message.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/// Simulates routers and global admission control servers in virtual time. A report's round trip
/// takes a few milliseconds, and routers report at staggered times.
final class RouterFleet {
  static final long SECOND = 1_000_000_000L;
  static final long STEP = SECOND / 100;

  private static final int STEPS_A_REPORT = 100;
  private static final int STEPS_UNDER_WAY = 2;

  private final Random random;
  private final List<RouterBuckets> routers = new ArrayList<>();
  private final List<GlobalAdmission> servers = new ArrayList<>();
  private final HashRing ring;

  /// A grant in transit, with the step and router at which it arrives.
  private record Arrival(long step, int router, Grant grant) {}

  private final List<Arrival> arrivals = new ArrayList<>();
  private long steps;
  private boolean isAway;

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
  void away(boolean away) {
    isAway = away;
  }

  /// Replaces all servers with new ones that have no state.
  void forget() {
    servers.replaceAll(_ -> new GlobalAdmission());
  }

  int any() {
    return random.nextInt(routers.size());
  }

  RouterBuckets router(int number) {
    return routers.get(number);
  }

  void step() {
    steps++;
    for (int i = 0; i < routers.size(); i++) {
      if ((steps + i * 37L) % STEPS_A_REPORT == 0) {
        report(i);
      }
    }
    arrivals.removeIf(arrival -> {
      boolean isThere = arrival.step <= steps;
      if (isThere) {
        routers.get(arrival.router).granted(arrival.grant);
      }
      return isThere;
    });
  }

  private void report(int router) {
    List<Use> uses = routers.get(router).uses(_ -> now() / SECOND);
    if (isAway) {
      return;
    }
    for (Use use : uses) {
      GlobalAdmission server =
          servers.get(Math.toIntExact(Objects.requireNonNull(ring.server(use.meter()))));
      for (Grant grant : server.heard(router, List.of(use), now())) {
        arrivals.add(new Arrival(steps + STEPS_UNDER_WAY, router, grant));
      }
    }
  }
}
