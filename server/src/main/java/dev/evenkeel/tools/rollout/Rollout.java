package dev.evenkeel.tools.rollout;

import dev.evenkeel.data.admin.NodeList;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.OwnTables;
import dev.evenkeel.tools.cluster.Sample;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.rollout.Progress.Phase;
import dev.evenkeel.tools.rollout.Progress.Restart;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Restarts the processes of a plan with the new version, and rolls them back if it is worse.
public final class Rollout {

  private static final Duration BASELINE_MAX = Duration.ofMinutes(1);
  private static final Duration PERMIT_MAX = Duration.ofDays(1);

  private final Context context;
  private final RolloutPlan plan;
  private final Probes probes;
  private Progress progress;

  /// The machine on which the rollout runs.
  public interface Machine {
    /// Runs the operator's restart command, and waits until it has ended.
    ///
    /// @throws IOException if the command fails or times out
    void restart(Member member, String version) throws IOException, InterruptedException;

    /// Returns the process's `/metrics` page.
    String metrics(Member member) throws IOException, InterruptedException;

    /// Stores the progress durably.
    ///
    /// @throws UncheckedIOException if that fails, which ends the rollout like a crash
    void save(Progress progress);

    /// @throws RolloutException if the operator has requested a pause or a rollback
    void checkRequests() throws RolloutException;

    void log(String message);
  }

  /// A rollout's access to the outside.
  public record Context(ClusterClient cluster, Timing timing, Machine machine) {
    /// Returns null if the process does not respond.
    @Nullable ProcessMetrics metrics(Member member) throws InterruptedException {
      try {
        ProcessMetrics metrics = ProcessMetrics.parse(machine.metrics(member));
        return metrics.run().isEmpty() ? null : metrics;
      } catch (IOException _) {
        return null;
      }
    }

    Optional<String> reasonUnsafeToStop(Member member) throws InterruptedException {
      if (member.isRouter()) {
        return Optional.empty();
      }
      try {
        Map<String, AttributeValue> response =
            cluster.admin("DescribeSafeToStop", "Node", member.node());
        return Responses.isTrue(response.get("safe"))
            ? Optional.empty()
            : Optional.of(Responses.text(response.get("message")));
      } catch (ClientException e) {
        return Optional.of("cannot check whether " + member + " is safe to stop: " + e.reason());
      }
    }
  }

  public Rollout(Context context, RolloutPlan plan, Progress progress) {
    this.context = context;
    this.plan = plan;
    this.probes = new Probes(context.cluster, context.timing, plan);
    this.progress = progress;
  }

  /// Runs until the rollout has ended or needs the operator, and returns its state.
  ///
  /// @throws RolloutException if a rollback cannot continue
  public Progress run() throws RolloutException, InterruptedException {
    if (progress.phase() == Phase.UPGRADING || progress.phase() == Phase.PAUSED) {
      try {
        save(progress.in(Phase.UPGRADING, ""));
        upgrade();
        finish(Phase.COMPLETE, omissions());
      } catch (RolloutException e) {
        save(progress.in(e.rollsBack() ? Phase.ROLLING_BACK : Phase.PAUSED, e.reason()));
      }
    }
    if (progress.phase() == Phase.ROLLING_BACK) {
      log("rolling back: " + progress.reason());
      rollBack();
      finish(Phase.ROLLED_BACK, progress.reason());
    }
    return progress;
  }

  private void upgrade() throws RolloutException, InterruptedException {
    context.machine.checkRequests();
    @Nullable Restart interrupted = progress.restart();
    if (interrupted != null) {
      upgrade(interrupted.member());
    }
    createProbeTable();
    if (progress.reference().isEmpty()) {
      log("measuring the cluster with " + plan.from());
      Duration length = Collections.min(List.of(BASELINE_MAX, plan.limits().bake().dividedBy(2)));
      Bake bake = new Bake(context, probes, plan, progress);
      save(progress.measured(0, bake.run(length, this::checkpoint), bake.traffic()));
    }
    for (int stage = progress.baked(); stage < plan.stages().size(); stage++) {
      log(plan.describe(stage));
      for (Member member : plan.members().subList(progress.changed().size(), plan.endOf(stage))) {
        upgrade(member);
      }
      bake(stage);
    }
  }

  private void createProbeTable() throws RolloutException, InterruptedException {
    try {
      probes.createTable();
      // Two rollouts may have passed their preflight checks at the same time.
      List<String> others = probes.foreignTables();
      if (!others.isEmpty()) {
        throw RolloutException.pause(Preflight.otherRollout(others.getFirst()));
      }
    } catch (ClientException e) {
      throw RolloutException.rollBack(
          "cannot create the table for the rollout's own requests: " + e.reason());
    }
  }

  private void checkpoint() throws RolloutException, InterruptedException {
    context.machine.checkRequests();
    failIf(context.cluster.page());
  }

  private void upgrade(Member member) throws RolloutException, InterruptedException {
    @Nullable Restart interrupted = progress.restart();
    Optional<String> unsafe =
        await(() -> {
          if (interrupted == null) {
            checkpoint();
          }
          return reasonNotToRestart(member);
        });
    if (unsafe.isPresent()) {
      for (Member changed : progress.changed()) {
        failIf(context.cluster.reasonNotServing(changed));
      }
      // The new version is not to blame, and a rollback would not be safe either.
      throw RolloutException.pause(unsafe.get());
    }
    Restart restart =
        interrupted != null ? interrupted : new Restart(member, plan.to(), run(member));
    List<Member> changed = plan.members().subList(0, plan.members().indexOf(member) + 1);
    save(progress.with(changed, restart));
    execute(restart);
    failIf(await(() -> reasonNotRestarted(restart)));
    failIf(await(context.cluster::reasonNotHealthy));
    cancelStop(member);
    save(progress.with(changed, null));
  }

  private void bake(int stage) throws RolloutException, InterruptedException {
    log("watching the cluster for " + plan.limits().bake().toSeconds() + " s");
    Bake bake = new Bake(context, probes, plan, progress);
    SortedMap<String, Sample> reference = bake.run(plan.limits().bake(), this::checkpoint);
    failIf(await(context.cluster::reasonNotHealthy));
    checkpoint();
    log(
        "stage "
            + (stage + 1)
            + " passed: "
            + bake.summary()
            + (context.cluster.alarms().isPresent()
                ? "; no page is firing"
                : "; alarms could not be checked"));
    save(progress.measured(stage + 1, reference, bake.traffic()));
  }

  /// Restores the old version, on the latest process first. A process that is down goes before it,
  /// because no other may be safe to stop until then.
  private void rollBack() throws RolloutException, InterruptedException {
    requireSameClusterVersion();
    while (!progress.changed().isEmpty()) {
      AtomicReference<Member> chosen = new AtomicReference<>();
      haltIf(await(() -> chooseToRollBack(chosen::set)));
      rollBack(Objects.requireNonNull(chosen.get()));
    }
    haltIf(await(context.cluster::reasonNotHealthy));
  }

  /// Passes on the next process to roll back, or returns the reason why none can be stopped.
  private Optional<String> chooseToRollBack(Consumer<Member> choice) throws InterruptedException {
    Optional<Member> down = latestDown(progress.changed());
    if (down.isPresent()) {
      choice.accept(down.get());
      return Optional.empty();
    }
    Optional<String> reason = Optional.empty();
    for (Member member : progress.changed().reversed()) {
      reason = reserveStop(member);
      if (reason.isEmpty()) {
        choice.accept(member);
        break;
      }
    }
    return reason;
  }

  private void rollBack(Member member) throws RolloutException, InterruptedException {
    @Nullable Restart pending = progress.restart();
    String run = run(member);
    Restart restart = new Restart(member, plan.from(), run);
    if (pending != null && pending.member().equals(member)) {
      // If the upgrade never replaced the process, the command may find nothing to do.
      boolean isOriginal = pending.run().equals(run);
      restart =
          pending.version().equals(plan.from())
              ? pending
              : isOriginal ? new Restart(member, plan.from(), "") : restart;
    }
    Restart started = restart;
    save(progress.with(progress.changed(), started));
    try {
      execute(started);
    } catch (RolloutException e) {
      haltIf(Optional.of(e.reason()));
    }
    List<Member> remaining =
        progress.changed().stream().filter(each -> !each.equals(member)).toList();
    haltIf(await(() -> reasonNotReplaced(started)));
    // To serve requests, the process may need another one that is down.
    if (latestDown(remaining).isEmpty()) {
      haltIf(await(() -> reasonNotRestarted(started)));
    }
    cancelStop(member);
    save(progress.with(remaining, null));
  }

  /// Returns the latest of the processes that is down.
  private Optional<Member> latestDown(List<Member> members) throws InterruptedException {
    for (Member member : members.reversed()) {
      if (isDown(member)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  private void requireSameClusterVersion() throws RolloutException, InterruptedException {
    try {
      if (!progress.changed().isEmpty()
          && context.cluster.identity().version() != plan.cluster().version()) {
        throw RolloutException.pause(
            "the upgrade was finalized during the rollout, so "
                + plan.from()
                + " can no longer run in this cluster");
      }
    } catch (ClientException _) {
      // A cluster that does not respond needs the rollback most. An older release that cannot run
      // in it exits without changing any data.
    }
  }

  private void execute(Restart restart) throws RolloutException, InterruptedException {
    log("restarting " + restart.member() + " with " + restart.version());
    try {
      context.machine.restart(restart.member(), restart.version());
    } catch (IOException e) {
      throw RolloutException.rollBack(
          "the restart command for " + restart.member() + " " + e.getMessage());
    }
  }

  /// Names the storage nodes that the plan has missed, or returns an empty string.
  private String omissions() throws RolloutException, InterruptedException {
    Set<Integer> planned = plan.members().stream().map(Member::node).collect(Collectors.toSet());
    try {
      return context.cluster.nodes(Map.of()).stream()
          .filter(node -> !planned.contains(node.node()))
          .map(node -> node + " joined after the rollout was planned, and was not restarted")
          .collect(Collectors.joining("; "));
    } catch (ClientException e) {
      throw RolloutException.pause("cannot list the nodes: " + e.reason());
    }
  }

  private void finish(Phase phase, String reason) throws InterruptedException {
    try {
      probes.deleteTable();
    } catch (ClientException e) {
      log("cannot delete the table " + OwnTables.ROLLOUT_PREFIX + plan.id() + ": " + e.reason());
    }
    save(progress.in(phase, reason));
  }

  /// Returns an empty string if the process does not respond.
  private String run(Member member) throws InterruptedException {
    @Nullable ProcessMetrics metrics = context.metrics(member);
    return metrics == null ? "" : metrics.run();
  }

  /// Whether neither this machine nor the cluster can use the process, so a restart takes nothing
  /// away.
  private boolean isDown(Member member) throws InterruptedException {
    if (context.cluster.reasonNotServing(member).isEmpty()) {
      return false;
    }
    try {
      return context.cluster.listNodes().stream()
          .filter(node -> node.node() == member.node())
          .allMatch(NodeList.Node::isUnreachable);
    } catch (ClientException e) {
      return e.isServerFailure() && !mayBeCutOff();
    }
  }

  /// Whether this machine's connection to the cluster may have failed, rather than the cluster. If
  /// every process has the new version, all of them may have crashed. The rollback then restarts
  /// one, and continues only if that one responds.
  private boolean mayBeCutOff() throws InterruptedException {
    for (Member member : plan.members()) {
      if (!run(member).isEmpty()) {
        return false;
      }
    }
    return !progress.changed().equals(plan.members());
  }

  private Optional<String> reasonNotToRestart(Member member) throws InterruptedException {
    if (progress.restart() != null) {
      return isDown(member) ? Optional.empty() : reserveStop(member);
    }
    // Without the current process's start time, the restart could not be verified.
    return run(member).isEmpty()
        ? Optional.of(member + " does not respond at " + member.url())
        : reserveStop(member);
  }

  /// Obtains the exclusive permission to stop the process, or returns the reason why it is denied.
  private Optional<String> reserveStop(Member member) throws InterruptedException {
    if (member.isRouter()) {
      return Optional.empty();
    }
    try {
      long seconds = Math.min(plan.limits().timeout().toSeconds(), PERMIT_MAX.toSeconds());
      Fields response =
          context.cluster.read("ReserveStop", "Node", member.node(), "Seconds", seconds);
      return response.bool("safe") ? Optional.empty() : Optional.of(response.text("message"));
    } catch (ClientException e) {
      if (progress.phase() != Phase.ROLLING_BACK) {
        return Optional.of("cannot check whether " + member + " is safe to stop: " + e.reason());
      }
      // The new version may have broken the operation, and a rollback must not depend on it.
      Optional<String> reason = context.reasonUnsafeToStop(member);
      if (reason.isEmpty()) {
        log(
            "the permission to stop "
                + member
                + " is not exclusive, so stop no other node: "
                + e.reason());
      }
      return reason;
    }
  }

  /// Ends a permission, which would delay the next restart. A restart does not end it if the
  /// process was not connected when it was granted, and the command may leave the process running.
  private void cancelStop(Member member) throws InterruptedException {
    try {
      if (!member.isRouter()) {
        context.cluster.admin("ReserveStop", "Node", member.node(), "Seconds", 0);
      }
    } catch (ClientException _) {
      // The permission expires.
    }
  }

  private Optional<String> reasonNotRestarted(Restart restart) throws InterruptedException {
    Optional<String> reason = reasonNotReplaced(restart);
    return reason.isPresent() ? reason : context.cluster.reasonNotServing(restart.member());
  }

  private Optional<String> reasonNotReplaced(Restart restart) throws InterruptedException {
    String run = run(restart.member());
    if (run.isEmpty()) {
      return Optional.of(restart.member() + " does not respond at " + restart.member().url());
    }
    return run.equals(restart.run())
        ? Optional.of("the restart command did not restart " + restart.member())
        : Optional.empty();
  }

  /// Returns the obstacle that remains after the timeout.
  private Optional<String> await(Timing.Obstacle<RolloutException> obstacle)
      throws RolloutException, InterruptedException {
    BooleanSupplier isWorthLogging = context.timing.timer(Duration.ofSeconds(15));
    AtomicBoolean hasLogged = new AtomicBoolean();
    return context.timing.await(
        plan.limits().timeout(),
        () -> {
          Optional<String> found = obstacle.find();
          if (found.isPresent() && isWorthLogging.getAsBoolean() && !hasLogged.getAndSet(true)) {
            log("waiting: " + found.get());
          }
          return found;
        });
  }

  private static void failIf(Optional<String> reason) throws RolloutException {
    if (reason.isPresent()) {
      throw RolloutException.rollBack(reason.get());
    }
  }

  private static void haltIf(Optional<String> reason) throws RolloutException {
    if (reason.isPresent()) {
      throw RolloutException.pause(reason.get());
    }
  }

  private void save(Progress next) {
    context.machine.save(next);
    progress = next;
  }

  private void log(String message) {
    context.machine.log(message);
  }
}
