package dev.evenkeel.cluster.catalogue;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The progress of a [Transfer]. Times are epoch milliseconds.
///
/// @param shares the number of shares in the stage
/// @param done the shares that are complete
/// @param problem why the last attempt has failed; null after a success
/// @param end null while the transfer is running
/// @param bulk [BulkProgress#NONE] except in a bulk put
public record TransferState(
    Stage stage,
    int shares,
    List<Integer> done,
    List<Claim> claims,
    Counts counts,
    @Nullable Problem problem,
    @Nullable End end,
    BulkProgress bulk) {
  public static final int SHARES_MAX = 256;

  /// Stored by name.
  public enum Stage {
    START,
    WRITE,
    MANIFEST,
    LIST,
    READ,
    MERGE,
    LOAD,
    PUT,
    FENCE
  }

  /// The names are those of the API.
  public enum Status {
    COMPLETED,
    FAILED,
    CANCELLED
  }

  /// @param node the node that works on the share, or 0 while a failed share waits for its retry
  public record Claim(int share, int node, long untilMillis) {}

  public record Problem(String reason, long sinceMillis) {}

  /// @param code empty unless the transfer has failed
  public record End(Status status, long millis, String code, String message) {}

  /// @param items includes those that were rejected
  /// @param firstError empty if nothing was rejected
  public record Counts(long items, long bytes, long errors, String firstError) {
    public static final Counts NONE = new Counts(0, 0, 0, "");

    public Counts plus(Counts other) {
      return new Counts(
          items + other.items,
          bytes + other.bytes,
          errors + other.errors,
          firstError.isEmpty() ? other.firstError : firstError);
    }
  }

  public static TransferState first(Stage stage) {
    return new TransferState(
        stage, 1, List.of(), List.of(), Counts.NONE, null, null, BulkProgress.NONE);
  }

  public @Nullable Claim claim(int share) {
    return claims.stream().filter(each -> each.share == share).findFirst().orElse(null);
  }

  public boolean isOpen(Stage of, int share) {
    return end == null && stage == of && !done.contains(share);
  }

  public TransferState with(Claim claim) {
    return new TransferState(
        stage,
        shares,
        done,
        Stream.concat(claimsWithout(claim.share).stream(), Stream.of(claim)).toList(),
        counts,
        problem,
        end,
        bulk);
  }

  public TransferState with(Problem next) {
    return new TransferState(stage, shares, done, claims, counts, next, end, bulk);
  }

  public TransferState with(End next) {
    return end != null
        ? this
        : new TransferState(stage, shares, List.of(), List.of(), counts, null, next, bulk);
  }

  /// Completes an open share, and begins the next stage if it was the last one.
  public TransferState completing(int share, Counts added, Stage next, int nextShares) {
    return done.size() + 1 == shares
        ? new TransferState(
            next, nextShares, List.of(), List.of(), counts.plus(added), null, null, bulk)
        : new TransferState(
            stage,
            shares,
            Stream.concat(done.stream(), Stream.of(share)).toList(),
            claimsWithout(share),
            counts.plus(added),
            null,
            null,
            bulk);
  }

  /// Stores the checkpoint of a bulk put. Progress ends any period of failures.
  public TransferState with(Counts total, BulkProgress next) {
    return new TransferState(
        stage, shares, done, claims, total, total.items > counts.items ? null : problem, end, next);
  }

  /// Begins the last stage of a bulk put. Only a cancellation replaces an earlier result.
  public TransferState stopping(End result) {
    if (end != null
        || bulk.isCancelled()
        || (bulk.result() != null && result.status != Status.CANCELLED)) {
      return this;
    }
    return new TransferState(
        Stage.FENCE, 1, List.of(), List.of(), counts, null, null, bulk.with(result));
  }

  private List<Claim> claimsWithout(int share) {
    return claims.stream().filter(each -> each.share != share).toList();
  }
}
