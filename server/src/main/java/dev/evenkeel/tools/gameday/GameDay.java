package dev.evenkeel.tools.gameday;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.gameday.Result.Check;
import dev.evenkeel.tools.gameday.Result.Verdict;
import dev.evenkeel.tools.workload.ClientThreads;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs a scenario: injects each fault, undoes it and waits for the recovery, then verifies the
/// data.
public final class GameDay {
  private static final String TABLE_PREFIX = "evenkeel-gameday-";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration WATCH_INTERVAL = Duration.ofMillis(700);

  /// The time without faults before the first one and after each, unless the faults are shorter.
  private static final Duration CALM_MAX = Duration.ofSeconds(10);

  private final Site site;
  private final ClusterClient cluster;
  private final Scenario scenario;
  private final Timing timing;
  private final Consumer<String> log;
  private final String prefix = TABLE_PREFIX + UUID.randomUUID().toString().substring(0, 8) + "-";
  private final Timeline timeline;
  private final Watcher watcher;
  private final CheckedTraffic traffic;
  private final List<Result.Event> events = new ArrayList<>();

  /// Why no further fault is injected, or empty.
  private String stopReason = "";

  /// Why the cluster is considered broken, or empty.
  private String breakdown = "";

  private volatile boolean isInterrupted;

  public GameDay(
      Site site, Transport transport, Scenario scenario, Timing timing, Consumer<String> log) {
    this.site = site;
    this.cluster = new ClusterClient(transport, site.members().stream().map(Member::url).toList());
    this.scenario = scenario;
    this.timing = timing;
    this.log = log;
    this.timeline = new Timeline(timing);
    this.watcher = new Watcher(cluster, timeline, prefix);
    this.traffic = new CheckedTraffic(transport, site.members(), scenario, prefix, timeline);
  }

  /// Makes [#run] undo the current fault and return soon, without verifying the data. Thread-safe.
  public void interrupt() {
    isInterrupted = true;
  }

  /// Runs the scenario. Deletes its tables afterwards, unless they are evidence of a failure.
  ///
  /// @throws ClientException if the game day could not begin
  public Result run() throws ClientException, InterruptedException {
    OwnTables tables = new OwnTables(cluster, timing);
    @Nullable Result result = null;
    try {
      prepare(tables);
      result = runFaults();
      return result;
    } finally {
      if (site.hasOtherTables()) {
        cleanUp(tables, result != null && result.verdict() == Verdict.FAILED);
      }
    }
  }

  public String report(Result result) {
    return new HtmlReport(result, timeline).render();
  }

  private void prepare(OwnTables tables) throws ClientException, InterruptedException {
    Optional<String> problem = await(cluster::reasonNotHealthy);
    if (problem.isPresent()) {
      throw new ClientException("Unhealthy", "the game day cannot begin: " + problem.get());
    }
    log.accept("creating the tables " + prefix + "*");
    traffic.prepare(tables);
    if (scenario.faults().contains(Fault.Kind.OVERLOAD)) {
      Overload.createTable(tables, prefix + "overload");
    }
  }

  private Result runFaults() throws InterruptedException {
    Instant started = Instant.ofEpochMilli(timing.clock().wallMillis());
    timeline.restart();
    ClientThreads watching = new ClientThreads(WATCH_INTERVAL);
    watcher.poll();
    watching.repeat("watcher", watcher::poll);
    traffic.start();
    Random random = new Random(scenario.seed());
    Duration calm = Collections.min(List.of(CALM_MAX, scenario.hold()));
    hold(calm);
    for (int i = 0; i < scenario.faults().size() && awaitRecovery() && !mustStop(); i++) {
      Fault fault =
          Fault.draw(scenario.faults().get(i), site.members(), site.isDisposable(), random);
      log.accept("fault " + (i + 1) + " of " + scenario.faults().size() + ": " + fault);
      runFault(fault);
      hold(calm);
    }
    boolean isAvailable = awaitRecovery();
    Duration length = timeline.now();
    traffic.stop(isAvailable);
    watching.stop();
    return new Result(
        site.description(),
        scenario,
        started,
        length,
        List.copyOf(events),
        verify(isAvailable),
        stopReason);
  }

  private void runFault(Fault fault) throws InterruptedException {
    timeline.takeLongestStall();
    Duration from = timeline.now();
    String note;
    String evidence = "";
    try {
      Site.Undo undo =
          fault.kind() == Fault.Kind.OVERLOAD
              ? Overload.start(cluster.transport(), site.members(), prefix + "overload")
              : site.inject(fault, scenario.hold(fault));
      try {
        hold(scenario.hold(fault));
        if (fault.kind() == Fault.Kind.LOSE_QUORUM) {
          // Until the survivor has caught up, only the victims have some acknowledged writes.
          await(cluster::reasonNotCaughtUp).ifPresent(this::recordBreakdown);
        }
        evidence = fault.kind() == Fault.Kind.LOSE_ARCHIVE ? archiveState() : "";
      } finally {
        note = undo.undo() + evidence;
      }
    } catch (Site.RecoveryException e) {
      note = String.valueOf(e.getMessage());
      recordBreakdown(note);
    } catch (IOException e) {
      note = String.valueOf(e.getMessage());
      stopReason = fault + ": " + note;
      log.accept(stopReason);
      // Nobody will repair a disposable cluster, and its state now says nothing about the build.
      if (site.isDisposable()) {
        interrupt();
      }
    }
    Duration undone = timeline.now();
    boolean hasRecovered = awaitRecovery();
    Result.Event event =
        new Result.Event(
            fault, from, undone, timeline.now(), hasRecovered, timeline.takeLongestStall(), note);
    events.add(event);
    if (hasRecovered) {
      log.accept(
          "  recovered "
              + HtmlReport.seconds(event.ended().minus(undone))
              + " after the fault ended; writes stalled for up to "
              + HtmlReport.seconds(event.stall())
              + (note.isEmpty() ? "" : "; " + note));
    }
  }

  /// The archive is not part of the cluster's health, so this shows whether its loss was noticed.
  private String archiveState() throws InterruptedException {
    try {
      boolean isNoticed =
          !Responses.text(cluster.admin("DescribeArchive").get("problem")).isEmpty();
      return isNoticed
          ? "the cluster reported that the archive has a problem"
          : "the cluster had not reported an archive problem yet";
    } catch (ClientException e) {
      return "the archive's state is unknown: " + e.reason();
    }
  }

  private void hold(Duration time) throws InterruptedException {
    BooleanSupplier isOver = timing.timer(time);
    while (!isOver.getAsBoolean() && !mustStop()) {
      timing.sleep(POLL_INTERVAL);
    }
  }

  private boolean mustStop() {
    if (stopReason.isEmpty()) {
      Optional<String> reason =
          isInterrupted
              ? Optional.of("interrupted")
              : site.isDisposable() ? Optional.empty() : watcher.reasonToStop();
      reason.ifPresent(each -> log.accept("stopping: " + each));
      stopReason = reason.orElse("");
    }
    return !stopReason.isEmpty() || !breakdown.isEmpty() || traffic.hasViolation();
  }

  /// Waits until the cluster is healthy and accepts writes, and returns whether it does.
  private boolean awaitRecovery() throws InterruptedException {
    Duration since = timeline.now();
    if (breakdown.isEmpty()) {
      Optional<String> problem =
          await(() ->
              timeline.areAllWrittenSince(since) || traffic.hasViolation()
                  ? cluster.reasonNotHealthy()
                  : Optional.of("writes still fail"));
      problem.ifPresent(this::recordBreakdown);
    }
    mustStop();
    return breakdown.isEmpty() && !isInterrupted;
  }

  /// Keeps the first reason. Ctrl-C also reaches the nodes, so later failures do not count.
  private void recordBreakdown(String reason) {
    if (breakdown.isEmpty() && !isInterrupted) {
      breakdown = reason;
    }
  }

  private Optional<String> await(Timing.Obstacle<InterruptedException> obstacle)
      throws InterruptedException {
    Optional<String> remaining =
        timing.await(
            scenario.timeout(),
            () -> fatalEvent().isPresent() ? Optional.empty() : obstacle.find());
    return fatalEvent().or(() -> remaining);
  }

  private Optional<String> fatalEvent() {
    return isInterrupted ? Optional.of("interrupted") : site.unexpectedExit();
  }

  private List<Check> verify(boolean isAvailable) throws InterruptedException {
    if (isAvailable) {
      log.accept("verifying the history, and running a scrub");
    }
    List<Check> checks = new ArrayList<>(traffic.verify(isAvailable));
    checks.add(
        isAvailable
            ? new ScrubCheck(cluster, timing, scenario.timeout())
                .run(site.hasOtherTables() ? traffic.tables() : List.of())
            : new Check("Scrub", Verdict.INCOMPLETE, "no scrub was run"));
    checks.add(
        isAvailable
            ? new Check(
                "Recovery", Verdict.PASSED, "the cluster became healthy again after every fault")
            : new Check(
                "Recovery",
                breakdown.isEmpty() ? Verdict.INCOMPLETE : Verdict.FAILED,
                breakdown.isEmpty()
                    ? "the game day did not wait for the last recovery"
                    : "no recovery: " + breakdown));
    return checks;
  }

  /// A process that lags may not list every table yet.
  private List<String> tableNames() {
    return scenario.faults().contains(Fault.Kind.OVERLOAD)
        ? Stream.concat(traffic.tables().stream(), Stream.of(prefix + "overload")).toList()
        : traffic.tables();
  }

  private void cleanUp(OwnTables tables, boolean keepsTables) throws InterruptedException {
    try {
      for (String table : tableNames()) {
        if (keepsTables) {
          log.accept("keeping the table " + table + " as evidence");
        } else {
          tables.delete(table);
        }
      }
    } catch (ClientException e) {
      log.accept("cannot delete the tables " + prefix + "*: " + e.reason());
    }
  }
}
