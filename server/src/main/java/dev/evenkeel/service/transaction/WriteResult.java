package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;
import java.util.List;

/// The result of a write transaction.
public sealed interface WriteResult {
  /// The transaction committed.
  ///
  /// @param effects one per action, in order
  record Committed(List<WriteOutcome.Effect> effects) implements WriteResult {}

  /// A transaction with the same token had already committed, so this request changed nothing.
  record Repeated() implements WriteResult {}

  /// The transaction was canceled.
  ///
  /// @param reasons one per action, in order
  record Canceled(List<WriteOutcome.Reason> reasons) implements WriteResult {}

  /// A transaction with the same token is in progress.
  record InProgress() implements WriteResult {}

  /// The token belongs to a transaction with different actions.
  record Mismatch() implements WriteResult {}

  /// The transaction was rejected with the given error and not applied.
  record Rejected(ApiException error) implements WriteResult {}

  /// The transaction was not applied because of a server-side failure. The caller may retry.
  record Unavailable(String reason) implements WriteResult {}

  /// The transaction may have committed or may still commit. The caller must not treat this as a
  /// failure.
  record Unknown(String reason) implements WriteResult {}
}
