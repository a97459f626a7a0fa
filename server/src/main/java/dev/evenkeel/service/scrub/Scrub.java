package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.JobMeters;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.service.archive.Progress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Starts the scrub tasks of a process that stores replicas.
public final class Scrub {
  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

  private Scrub() {}

  /// @param repairs one for each local node, or none if the nodes have no files
  /// @param wait how long files that were set aside are kept
  /// @param verdicts supplies a fresh health verdict; may block
  public static void start(
      ScrubContext context,
      List<NodeRepair> repairs,
      Duration wait,
      Supplier<HealthVerdict> verdicts,
      TaskRunner runner,
      Lifecycle lifecycle) {
    Progress progress = progress(context);
    Findings findings = new Findings(context);
    ScrubServer server = lifecycle.add(new ScrubServer(context, progress, findings));
    DamageHandler damage = new DamageHandler(context, findings, repairs, verdicts);
    Executor reads = context.environment().tasks().dedicated("scrub-reads");
    for (int index = 0; index < context.nodes().size(); index++) {
      context.nodes().get(index).dispatcher().register(ScrubMessage.class, server.handler(index));
      runner.start(new FileCheck(context, progress, damage, index, reads).task());
    }
    if (!repairs.isEmpty()) {
      runner.start(damage.task());
      BooleanSupplier isHealthy = () -> verdicts.get().state() == HealthVerdict.State.HEALTHY;
      runner.start(
          BackgroundTask.every(
              "evidence-cleaner",
              CLEANUP_INTERVAL,
              () -> {
                for (NodeRepair repair : repairs) {
                  repair.deleteKeptFiles(
                      marks ->
                          new DeferredDeletion(
                              marks, context.environment().clock(), wait, CLEANUP_INTERVAL),
                      isHealthy);
                }
              }));
    }
    runner.start(new ScrubCoordinator(context, server.client(), false).task());
    runner.start(new ScrubCoordinator(context, server.client(), true).task());
  }

  /// Returns the receiver that counts and paces the reads of all tasks.
  private static Progress progress(ScrubContext context) {
    JobMeters.Meter meter = context.scheduler().meters().open(ScrubStore.METER);
    Pace pace = context.scheduler().newPace(Work.SCRUB, context.options().limit());
    Counter bytesRead =
        context
            .telemetry()
            .counter("scrub.read.bytes", "Bytes that scrub has read in this process.");
    return bytes -> {
      bytesRead.add(bytes);
      meter.add(bytes);
      pace.charge(bytes);
    };
  }
}
