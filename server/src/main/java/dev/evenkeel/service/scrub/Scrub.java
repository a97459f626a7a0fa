package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.TaskRunner;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Starts the scrub tasks of a process that stores replicas.
public final class Scrub {
  private Scrub() {}

  /// @param repairs one for each local node, or none if the nodes have no files
  /// @param verdicts supplies a fresh health verdict; may block
  public static void start(
      ScrubContext context,
      List<NodeRepair> repairs,
      Supplier<HealthVerdict> verdicts,
      TaskRunner runner,
      Lifecycle lifecycle) {
    Throttle throttle = new Throttle(context);
    Findings findings = new Findings(context);
    ScrubServer server = lifecycle.add(new ScrubServer(context, throttle, findings));
    DamageHandler damage = new DamageHandler(context, findings, repairs, verdicts);
    Executor reads = context.environment().tasks().dedicated("scrub-reads");
    for (int index = 0; index < context.nodes().size(); index++) {
      context.nodes().get(index).dispatcher().register(ScrubMessage.class, server.handler(index));
      runner.start(new FileCheck(context, throttle, damage, index, reads).task());
    }
    if (!repairs.isEmpty()) {
      runner.start(damage.task());
    }
    runner.start(new ScrubCoordinator(context, server.client(), false).task());
    if (!context.options().interval().isZero()) {
      runner.start(new ScrubCoordinator(context, server.client(), true).task());
    }
  }
}
