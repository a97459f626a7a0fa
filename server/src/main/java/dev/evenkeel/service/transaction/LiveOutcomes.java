package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Environment;
import java.io.IOException;
import java.util.function.Supplier;

/// Reads the outcomes of recently ended transactions from the ledger. Methods block.
public final class LiveOutcomes {
  private final Ledger ledger;

  /// @param partitioning returns the ledger's latest known partitioning
  public LiveOutcomes(
      Environment environment,
      RequestRouter router,
      Supplier<Partitioning> partitioning,
      Supplier<TrustedTime> time) {
    this.ledger = new Ledger(partitioning, new PartitionClient(router), router, environment, time);
  }

  /// @param micros a commit time, in µs since the epoch
  /// @param transaction must have released its locks in at least one partition
  /// @throws IOException if the ledger is unavailable
  public boolean isCommittedBy(long micros, Transaction transaction) throws IOException {
    return switch (ledger.read(transaction.ledgerKey())) {
      case Ledger.Found.Entry(var entry) ->
          entry != null && LedgerOutcome.isCommittedBy(micros, transaction, entry);
      case Ledger.Found.Failed(var reason) ->
          throw new IOException("cannot read the transaction ledger: " + reason);
    };
  }
}
