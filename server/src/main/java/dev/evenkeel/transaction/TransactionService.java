package dev.evenkeel.transaction;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.LocalReplica;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.telemetry.Telemetry;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A node's transaction machinery: the coordinator and the background loops for cleanup and
/// recovery.
public final class TransactionService implements AutoCloseable {
  private final Coordinator coordinator;
  private final Bookkeeping books;
  private final TransactionRecovery recovery;

  private TransactionService(
      Coordinator coordinator, Bookkeeping books, TransactionRecovery recovery) {
    this.coordinator = coordinator;
    this.books = books;
    this.recovery = recovery;
  }

  /// Creates the service. The coordinator is usable immediately, but background work begins only
  /// with [#start].
  ///
  /// @param here the local replicas that may hold locks or commit markers
  /// @param ledger the ledger's partitioning
  /// @param exists whether a group's table still exists
  public static TransactionService of(
      Environment environment,
      Telemetry telemetry,
      Supplier<Stream<? extends LocalReplica>> here,
      RequestRouter router,
      Partitioning ledger,
      LongPredicate exists) {
    PartitionCalls partitions = new PartitionCalls(router);
    Ledger entries = new Ledger(ledger, partitions, router, environment.clock());
    Bookkeeping books = new Bookkeeping(environment.tasks(), partitions, entries);
    Settlement settlement = new Settlement(partitions, entries, books, telemetry.probes(), exists);
    Coordinator coordinator =
        new Coordinator(environment, partitions, entries, settlement, books, telemetry.probes());
    TransactionRecovery recovery =
        new TransactionRecovery(
            environment, here, partitions, entries, settlement, telemetry.probes());
    return new TransactionService(coordinator, books, recovery);
  }

  /// Starts the loops without blocking.
  public void start() {
    books.start();
    recovery.start();
  }

  public Coordinator coordinator() {
    return coordinator;
  }

  /// Stops the loops after their current work.
  @Override
  public void close() {
    books.close();
    recovery.close();
  }
}
