package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The faults of a sweep. Those that the SDKs do not hide come first, in case of a limit.
enum TrialKind {
  ERROR_AFTER_WRITE(
      FaultKind.ERROR_AFTER_WRITE,
      "The write was applied, but its response was an error, so the SDK sent it again. Make the write safe to repeat: use a condition on a unique ID, and expect that condition to fail. Or use a transaction, and retry it with the same token if it is canceled."),
  CRASH(
      FaultKind.CRASH,
      "This request and all later ones failed, as if the process had ended. Put writes that belong together into one transaction."),
  CRASH_REPEAT(
      FaultKind.CRASH,
      "The action stopped at this request, and its caller repeated it. The second call must complete the first one's work, without doing any part twice."),
  CRASH_AFTER_WRITE(
      FaultKind.CRASH_AFTER_WRITE,
      "The write was applied, but the action ended before it received the response. Put writes that belong together into one transaction."),
  CRASH_AFTER_WRITE_REPEAT(
      FaultKind.CRASH_AFTER_WRITE,
      "The write was applied, but the action ended before it received the response, and its caller repeated it. Derive the keys from the caller's input, and make each write safe to repeat."),
  UNPROCESSED(
      FaultKind.UNPROCESSED,
      "A batch can succeed in part, and the SDK does not send the rest. Send UnprocessedItems or UnprocessedKeys again until none are left."),
  FAILED_STATEMENT(
      FaultKind.FAILED_STATEMENT,
      "A batch of statements succeeds even if some of them fail. Check the Error of each response, and send those statements again."),
  SHORT_PAGE(
      FaultKind.SHORT_PAGE,
      "A page can end early, even without items. Continue until the response has no LastEvaluatedKey or NextToken."),
  EMPTY_PAGE(
      FaultKind.EMPTY_PAGE,
      "GetRecords can return no records although the shard has more. Continue with NextShardIterator."),
  REORDER(
      FaultKind.REORDER,
      "BatchGetItem returns its items in any order. Match them to your keys by their key attributes."),
  REDELIVERY(
      FaultKind.REDELIVERY,
      "A trigger can deliver a batch more than once. Record each eventID with a condition, in the same transaction as its effect."),
  NO_EXPIRY(
      FaultKind.NO_EXPIRY,
      "An expired item can stay for days. Compare its TTL attribute with the current time when you read it."),
  INDEX_LAG(
      FaultKind.INDEX_LAG,
      "A global secondary index receives a write later than its table. Use the values that you wrote, or read the table with ConsistentRead."),
  STALE_READ(
      FaultKind.STALE_READ,
      "An eventually consistent read can miss a recent write. Use the values that you wrote, or set ConsistentRead."),
  EARLIER_INDEX_LAG(
      FaultKind.INDEX_LAG,
      "The global secondary index missed what the test wrote before the action. Read the table with ConsistentRead, or use a condition. If that data is old in production, load it with --init, or accept this run."),
  EARLIER_STALE_READ(
      FaultKind.STALE_READ,
      "An eventually consistent read missed what the test wrote before the action. Set ConsistentRead, or use a condition. If that data is old in production, load it with --init, or accept this run."),
  CONFLICT(
      FaultKind.CONFLICT,
      "Another transaction was using the item. The SDK may not retry a conflict, so retry it yourself."),
  ERROR(FaultKind.ERROR, TrialKind.RETRY),
  THROTTLE(FaultKind.THROTTLE, TrialKind.RETRY);

  private static final String RETRY =
      "The request failed and changed nothing. Turn on the SDK's retries, or retry it yourself.";

  private final FaultKind fault;
  private final String cause;

  TrialKind(FaultKind fault, String cause) {
    this.fault = fault;
    this.cause = cause;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static List<String> labels() {
    return Stream.of(values()).map(TrialKind::label).toList();
  }

  FaultKind fault() {
    return fault;
  }

  /// Returns the usual cause of a failure, with its fix.
  String cause() {
    return cause;
  }

  /// Returns the step that follows a crash of this kind, or null for other faults.
  @Nullable Step afterCrash() {
    return switch (this) {
      case CRASH, CRASH_AFTER_WRITE -> Step.AFTER_FAILURE;
      case CRASH_REPEAT, CRASH_AFTER_WRITE_REPEAT -> Step.REPEAT;
      default -> null;
    };
  }

  /// Whether a read misses the writes from before the action.
  boolean hidesEarlierWrites() {
    return this == EARLIER_INDEX_LAG || this == EARLIER_STALE_READ;
  }
}
