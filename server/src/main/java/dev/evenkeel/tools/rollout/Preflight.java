package dev.evenkeel.tools.rollout;

import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks whether a rollout can begin. Changes nothing.
public record Preflight(Rollout.Context context, RolloutPlan plan, StartCheck startCheck) {
  /// Checks, beside a running process, that another version would start in its place.
  @FunctionalInterface
  public interface StartCheck {
    /// @throws IOException if it would not, or if that is unknown
    void run(Member member, String version) throws IOException, InterruptedException;
  }

  /// Returns the reasons why the rollout must not begin.
  public List<String> obstacles() throws ClientException, InterruptedException {
    List<String> obstacles = new ArrayList<>();
    Optional<String> unhealthy = context.cluster().reasonNotHealthy();
    (unhealthy.isPresent() ? unhealthy : context.reasonUnsafeToStop(plan.members().getFirst()))
        .ifPresent(obstacles::add);
    context
        .cluster()
        .page()
        .ifPresent(page -> obstacles.add(page + "; resolve or silence it first"));
    for (Member member : plan.members()) {
      check(member).ifPresent(obstacles::add);
      try {
        startCheck.run(member, plan.to());
      } catch (IOException e) {
        obstacles.add("the check command for " + member + " " + e.getMessage());
      }
    }
    new Probes(context.cluster(), context.timing(), plan)
        .foreignTables()
        .forEach(table -> obstacles.add(otherRollout(table)));
    return obstacles;
  }

  static String otherRollout(String table) {
    return "another rollout is in progress; if it was abandoned, delete its table with 'evenkeel drop "
        + table
        + "'";
  }

  private Optional<String> check(Member member) throws InterruptedException {
    String hint =
        member.isRouter() ? "" : "; pass its client URL with --node-url " + member.node() + "=URL";
    ProcessMetrics metrics;
    try {
      metrics = ProcessMetrics.parse(context.machine().metrics(member));
    } catch (IOException e) {
      return Optional.of("cannot read the metrics of " + member + ": " + e.getMessage() + hint);
    }
    boolean isRouter =
        plan.members().stream()
            .noneMatch(each -> !each.isRouter() && each.node() == metrics.node());
    return metrics.run().isEmpty()
            || (member.isRouter() ? !isRouter : metrics.node() != member.node())
        ? Optional.of(member.url() + " is not " + (member.isRouter() ? "a router" : member) + hint)
        : Optional.empty();
  }
}
