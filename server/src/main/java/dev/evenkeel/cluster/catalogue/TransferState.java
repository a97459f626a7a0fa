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
public record TransferState(
    Stage stage,
    int shares,
    List<Integer> done,
    List<Claim> claims,
    Counts counts,
    @Nullable Problem problem,
    @Nullable End end) {
  public static final int SHARES_MAX = 256;

  /// Stored by name.
  public enum Stage {
    START,
    WRITE,
    MANIFEST,
    LIST,
    READ,
    MERGE,
    LOAD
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
    return new TransferState(stage, 1, List.of(), List.of(), Counts.NONE, null, null);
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
        end);
  }

  public TransferState with(Problem next) {
    return new TransferState(stage, shares, done, claims, counts, next, end);
  }

  public TransferState with(End next) {
    return end != null
        ? this
        : new TransferState(stage, shares, List.of(), List.of(), counts, null, next);
  }

  /// Completes an open share, and begins the next stage if it was the last one.
  public TransferState completing(int share, Counts added, Stage next, int nextShares) {
    return done.size() + 1 == shares
        ? new TransferState(next, nextShares, List.of(), List.of(), counts.plus(added), null, null)
        : new TransferState(
            stage,
            shares,
            Stream.concat(done.stream(), Stream.of(share)).toList(),
            claimsWithout(share),
            counts.plus(added),
            null,
            null);
  }

  private List<Claim> claimsWithout(int share) {
    return claims.stream().filter(each -> each.share != share).toList();
  }
}
