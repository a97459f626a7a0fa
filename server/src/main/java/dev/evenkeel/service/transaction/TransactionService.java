package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A node's transaction machinery: the coordinator and the background loops for cleanup and
/// recovery.
public final class TransactionService {
  private final Coordinator coordinator;
  private final List<BackgroundTask> tasks;

  private TransactionService(Coordinator coordinator, List<BackgroundTask> tasks) {
    this.coordinator = coordinator;
    this.tasks = tasks;
  }

  /// Creates the service. The coordinator is usable immediately, but background work begins only
  /// with [#start].
  ///
  /// @param localReplicas the local replicas that may hold locks or commit markers
  /// @param ledger returns the ledger's latest known partitioning
  /// @param exists whether a group's table still exists
  /// @param isFinalized see [OverlappedBegin]
  public static TransactionService of(
      Environment environment,
      Supplier<TrustedTime> time,
      Telemetry telemetry,
      Supplier<Stream<? extends LocalReplica>> localReplicas,
      RequestRouter router,
      Supplier<Partitioning> ledger,
      LongPredicate exists,
      BooleanSupplier isFinalized) {
    PartitionClient partitions = new PartitionClient(router);
    Ledger entries = new Ledger(ledger, partitions, router, environment, time);
    AsyncCleanup cleanup = new AsyncCleanup(environment.tasks(), partitions, entries);
    TransactionResolver resolver =
        new TransactionResolver(partitions, entries, cleanup, telemetry.probes(), exists);
    Coordinator coordinator =
        new Coordinator(
            environment,
            partitions,
            entries,
            resolver,
            cleanup,
            telemetry.probes(),
            new OverlappedBegin(environment.clock(), isFinalized));
    TransactionRecovery recovery =
        new TransactionRecovery(
            environment, localReplicas, partitions, entries, resolver, telemetry.probes());
    LedgerRecovery ledgerRecovery =
        new LedgerRecovery(environment, entries, resolver, telemetry.probes());
    LedgerSweeper sweeper = new LedgerSweeper(time, entries, ledgerRecovery::add);
    return new TransactionService(
        coordinator,
        List.of(cleanup.task(), recovery.task(), ledgerRecovery.task(), sweeper.task()));
  }

  public void start(TaskRunner runner) {
    tasks.forEach(runner::start);
  }

  public Coordinator coordinator() {
    return coordinator;
  }
}
