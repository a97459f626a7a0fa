package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;

/// Converts failed write outcomes into client errors.
public final class WriteFailures {
  private WriteFailures() {}

  static ApiException error(WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Rejected(var error) -> error;
      case WriteOutcome.Unavailable(var reason) ->
          ApiException.of(
              ApiException.Kind.SERVICE_UNAVAILABLE,
              "The service cannot accept this write now: " + reason);
      case NotLeader _ ->
          ApiException.of(
              ApiException.Kind.SERVICE_UNAVAILABLE,
              "The service cannot accept this write now: the partition has no known leader");
      case WriteOutcome.Unknown(var reason) ->
          ApiException.internal(
              "The outcome of this write is unknown; it may have been applied: " + reason);
      case WriteOutcome.ConditionFailed _ ->
          ApiException.of(
              ApiException.Kind.CONDITIONAL_CHECK_FAILED, "The conditional request failed");
      case WriteOutcome.Conflict _ ->
          ApiException.of(
              ApiException.Kind.TRANSACTION_CONFLICT, "Transaction is ongoing for the item");
      case WriteOutcome.MultiItem _ ->
          throw new IllegalArgumentException("not the outcome of a single write");
      case WriteOutcome.Applied _ -> throw new IllegalArgumentException("the write was applied");
    };
  }
}
