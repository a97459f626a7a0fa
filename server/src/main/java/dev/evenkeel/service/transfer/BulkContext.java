package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.Table;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// What bulk puts need besides the archive.
public record BulkContext(RequestRouter router, Admission admission) {
  /// The tables' throughput limits. Amounts are in half units.
  public interface Admission {
    /// Takes tokens for a write, and returns whether it may be sent.
    boolean admit(Table table, long halves);

    /// Settles the tokens of an admitted write.
    ///
    /// @param indexes the consumption of each index, by name
    void settle(Table table, long taken, long consumed, Map<String, Long> indexes);
  }

  CompletableFuture<WriteOutcome> send(Request.Change request) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    router.change(request, outcome::complete);
    return outcome;
  }

  static String describe(WriteOutcome failure) {
    return switch (failure) {
      case WriteOutcome.Rejected(var error) -> String.valueOf(error.getMessage());
      case WriteOutcome.Unavailable(var reason) -> reason;
      case WriteOutcome.Unknown(var reason) -> reason;
      default -> "a partition has no known leader";
    };
  }
}
