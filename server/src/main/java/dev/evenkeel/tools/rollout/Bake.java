package dev.evenkeel.tools.rollout;

import dev.evenkeel.data.admin.CanaryResults;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.Sample;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Watches the cluster for some time, and compares the upgraded processes with the others.
///
/// Only like is compared with like: each operation separately, and probes that the leader receives
/// itself apart from those that another process forwards. A probe counts as upgraded if its
/// endpoint or its leader is.
final class Bake {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
  private static final Duration PROBE_PAUSE = Duration.ofMillis(20);

  /// Latencies are ignored for this long, or for half the bake time, while caches fill and code is
  /// compiled.
  private static final Duration WARM_UP_MAX = Duration.ofMinutes(1);

  /// After this time, the recent results of canaries no longer include the restart.
  private static final Duration CANARY_DELAY = Duration.ofSeconds(40);

  /// The number of processes on each side whose endpoints are probed.
  private static final int WATCHED_MAX = 10;

  private final Rollout.Context context;
  private final Probes probes;
  private final RegressionRules rules;
  private final TrafficRules trafficRules;
  private final SortedMap<String, Sample> earlier;
  private final Side upgraded;
  private final Side old;
  private final Map<Member, ProcessMetrics> lastMetrics = new HashMap<>();

  /// The combinations of endpoint and partition to probe, grouped by the samples that they add to.
  private List<List<Route>> routes = List.of();

  private int turn;
  private boolean hasProbedLeader;
  private long successfulProbes;
  private Traffic traffic = Traffic.NONE;

  /// The processes that run one version, and their measurements by kind of request.
  private static final class Side {
    private final List<Member> members;
    private final SortedMap<String, Sample> samples = new TreeMap<>();
    private Outcomes outcomes = Outcomes.NONE;

    Side(List<Member> members) {
      this.members = members;
    }

    List<Member> watched() {
      return members.subList(0, Math.min(members.size(), WATCHED_MAX));
    }

    List<Integer> nodes() {
      return members.stream().filter(each -> !each.isRouter()).map(Member::node).toList();
    }

    void add(String kind, Sample sample) {
      samples.merge(kind, sample, Sample::plus);
    }
  }

  private record Route(Member endpoint, Probes.Target target, boolean isUpgraded) {
    boolean isDirect() {
      return endpoint.node() == target.leader();
    }
  }

  /// Checks for anything else that ends the rollout.
  interface Checkpoint {
    void check() throws RolloutException, InterruptedException;
  }

  Bake(Rollout.Context context, Probes probes, RolloutPlan plan, Progress progress) {
    this.context = context;
    this.probes = probes;
    this.rules = new RegressionRules(plan.limits().slowdownMax());
    this.trafficRules = new TrafficRules(progress.baseline(), plan.limits().ignored());
    this.earlier = progress.reference();
    this.upgraded = new Side(progress.changed().reversed());
    this.old =
        new Side(
            plan.members().stream().filter(each -> !progress.changed().contains(each)).toList());
  }

  /// Returns the latest measurements of the old version.
  ///
  /// @throws RolloutException if the new version is worse, or there is too little evidence
  SortedMap<String, Sample> run(Duration length, Checkpoint checkpoint)
      throws RolloutException, InterruptedException {
    Timing timing = context.timing();
    Duration warmUp =
        upgraded.members.isEmpty()
            ? Duration.ZERO
            : Collections.min(List.of(WARM_UP_MAX, length.dividedBy(2)));
    BooleanSupplier isWarm = timing.timer(warmUp);
    BooleanSupplier isLatencyKnown = timing.timer(warmUp.multipliedBy(2));
    BooleanSupplier areCanariesCurrent = timing.timer(CANARY_DELAY);
    BooleanSupplier isOver = timing.timer(length);
    BooleanSupplier isLate = timing.timer(length.plus(WARM_UP_MAX));
    readMetrics();
    Supplier<Duration> elapsed = timing.stopwatch();
    for (boolean isLast = false; !isLast; ) {
      boolean wasWarm = isWarm.getAsBoolean();
      checkpoint.check();
      probe();
      readMetrics();
      Outcomes all = upgraded.outcomes.plus(old.outcomes);
      traffic =
          new Traffic(
              all, Math.max(0, all.dataSuccesses() - successfulProbes), elapsed.get().toMillis());
      if (!wasWarm) {
        Stream.of(upgraded, old)
            .forEach(side -> side.samples.replaceAll((_, each) -> each.withoutLatencies()));
      }
      isLast = (isOver.getAsBoolean() && hasEvidence()) || isLate.getAsBoolean();
      compare(isLast || isLatencyKnown.getAsBoolean());
      if (areCanariesCurrent.getAsBoolean()) {
        compareClientReports();
      }
    }
    if (!hasEvidence()) {
      throw RolloutException.rollBack(
          "too few of the rollout's own requests succeeded to evaluate the cluster");
    }
    SortedMap<String, Sample> reference = new TreeMap<>(earlier);
    old.samples.keySet().forEach(kind -> reference.put(kind, reference(kind)));
    return reference;
  }

  Traffic traffic() {
    return traffic;
  }

  private boolean hasEvidence() {
    Side side = upgraded.members.isEmpty() ? old : upgraded;
    return side.samples.entrySet().stream()
        .anyMatch(
            each -> each.getKey().endsWith("probes") && RegressionRules.isUsable(each.getValue()));
  }

  /// Describes the evidence for the new version.
  String summary() {
    Sample all =
        upgraded.samples.entrySet().stream()
            .filter(each -> !each.getKey().endsWith("probes"))
            .map(Map.Entry::getValue)
            .reduce(Sample.NONE, Sample::plus);
    String kind = kind("PutItem", hasProbedLeader);
    return String.format(
        Locale.ROOT,
        "%d of %d requests failed, and %d had a client error; %s; %s took %.1f ms, against %.1f ms with the old version%s",
        all.failures(),
        all.requests(),
        all.requests() - all.failures() - upgraded.outcomes.dataSuccesses(),
        trafficRules.describeRate(traffic),
        kind,
        upgraded.samples.getOrDefault(kind, Sample.NONE).millis(0.5),
        reference(kind).millis(0.5),
        hasProbedLeader ? "" : "; no upgraded node was probed as a leader");
  }

  private static String kind(String operation, boolean isDirect) {
    return (isDirect ? "direct " : "forwarded ") + operation + " probes";
  }

  private void probe() throws RolloutException, InterruptedException {
    findRoutes();
    BooleanSupplier isOver = context.timing().timer(POLL_INTERVAL);
    while (!isOver.getAsBoolean()) {
      if (!routes.isEmpty()) {
        List<Route> group = routes.get(turn % routes.size());
        Route route = group.get(turn++ / routes.size() % group.size());
        Side side = route.isUpgraded ? upgraded : old;
        hasProbedLeader |= route.isUpgraded && route.isDirect();
        probes.run(
            route.endpoint,
            route.target,
            (operation, sample) -> {
              side.add(kind(operation, route.isDirect()), sample);
              successfulProbes += sample.requests() - sample.failures();
            });
      }
      context.timing().sleep(PROBE_PAUSE);
    }
  }

  private void findRoutes() throws InterruptedException {
    try {
      List<Probes.Target> targets = probes.targets();
      List<Integer> upgradedNodes = upgraded.nodes();
      SortedMap<String, List<Route>> groups = new TreeMap<>();
      for (Probes.Target target : targets) {
        for (Member endpoint : watched()) {
          boolean isUpgraded =
              upgraded.members.contains(endpoint) || upgradedNodes.contains(target.leader());
          Route route = new Route(endpoint, target, isUpgraded);
          if (target.leader() != 0) {
            groups
                .computeIfAbsent(isUpgraded + " " + route.isDirect(), _ -> new ArrayList<>())
                .add(route);
          }
        }
      }
      routes = groups.isEmpty() ? routes : List.copyOf(groups.values());
      probes.requestLeader(targets, upgradedNodes);
    } catch (ClientException _) {
      // The probes continue on the known routes, and show whether the cluster works.
    }
  }

  private List<Member> watched() {
    return Stream.concat(upgraded.watched().stream(), old.watched().stream()).toList();
  }

  /// Adds the requests that each process has served since the last call.
  private void readMetrics() throws RolloutException, InterruptedException {
    for (Member member : Stream.concat(upgraded.members.stream(), old.members.stream()).toList()) {
      Side side = upgraded.members.contains(member) ? upgraded : old;
      @Nullable ProcessMetrics now = context.metrics(member);
      @Nullable ProcessMetrics before = now == null ? null : lastMetrics.put(member, now);
      if (now == null || before == null) {
        continue;
      }
      if (now.run().equals(before.run())) {
        side.outcomes = side.outcomes.plus(now.outcomes().minus(before.outcomes()));
        now.operations()
            .forEach((operation, sample) ->
                side.add(
                    operation + " requests",
                    sample.minus(before.operations().getOrDefault(operation, Sample.NONE))));
      } else if (upgraded.members.contains(member)) {
        throw RolloutException.rollBack(member + " restarted unexpectedly with the new version");
      }
    }
  }

  /// The last stage leaves no old process to compare with.
  private Sample reference(String kind) {
    Sample current = old.samples.getOrDefault(kind, Sample.NONE);
    return RegressionRules.isUsable(current) ? current : earlier.getOrDefault(kind, current);
  }

  /// Failures are also compared with the previous stage, because a faulty leader or follower fails
  /// the requests of old processes too.
  ///
  /// @param isSettled whether latencies and rates have been measured for long enough
  private void compare(boolean isSettled) throws RolloutException {
    double distance =
        lastMetrics.values().stream()
            .mapToDouble(ProcessMetrics::zoneRoundTripMillis)
            .max()
            .orElse(0);
    for (Map.Entry<String, Sample> each : upgraded.samples.entrySet()) {
      String kind = each.getKey();
      Sample reference = reference(kind);
      reject(rules.failures(kind, each.getValue(), reference));
      reject(rules.failures(kind, each.getValue(), earlier.getOrDefault(kind, reference)));
      if (isSettled) {
        reject(rules.latency(kind, each.getValue(), reference, distance));
      }
    }
    reject(trafficRules.errors(upgraded.outcomes, old.outcomes));
    if (isSettled) {
      reject(trafficRules.successRate(traffic));
    }
  }

  /// Compares what canaries and applications have recently reported about each endpoint.
  private void compareClientReports() throws RolloutException, InterruptedException {
    Fields response;
    try {
      response = context.cluster().read("DescribeCanaries");
    } catch (ClientException _) {
      return;
    }
    try {
      reject(
          rules.failures(
              "recent requests of canaries and applications",
              sum(response, upgraded),
              sum(response, old)));
    } catch (ClientException e) {
      throw RolloutException.rollBack(e.reason());
    }
  }

  private static Sample sum(Fields canaries, Side side) throws ClientException {
    Set<String> urls = side.members.stream().map(Member::url).collect(Collectors.toSet());
    return canaries.as(CanaryResults.class).paths().stream()
        .filter(path -> urls.contains(path.endpoint()))
        .map(path -> new Sample(path.requests(), path.failures(), Sample.NONE.latencies()))
        .reduce(Sample.NONE, Sample::plus);
  }

  private static void reject(Optional<String> regression) throws RolloutException {
    if (regression.isPresent()) {
      throw RolloutException.rollBack(regression.get());
    }
  }
}
