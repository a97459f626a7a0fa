package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// The result of a [VectorSearch].
public sealed interface SearchOutcome extends Outcome
    permits SearchOutcome.Found,
        SearchOutcome.Partial,
        SearchOutcome.NotLoaded,
        NotLeader,
        ReadRejected,
        ReadFailed {
  /// @param similarity see [DistanceFunction#similarity]
  record Match(double similarity, BinaryItem entry) {}

  /// A match whose entry the router reads only if it is among the nearest of all partitions.
  ///
  /// @param bytes the stored size of the attributes to return
  record Deferred(double similarity, Bytes key, int bytes) {}

  /// A result that is too large to send whole.
  record Partial(Found found, List<Deferred> deferred) implements SearchOutcome {}

  /// @param matches nearest first
  /// @param compared the number of vectors that the search has looked at
  record Found(List<Match> matches, long compared) implements SearchOutcome {
    /// Leaves room for the rest of a message between nodes.
    private static final long BYTES_MAX = (16 << 20) - (64 << 10);

    /// Returns the nearest `count` of the matches.
    ///
    /// @throws ApiException a ValidationException if they are too large for one response
    public static Found of(Collection<Match> matches, int count, long compared) {
      List<Match> nearest =
          matches.stream()
              .sorted(Comparator.comparingDouble(Match::similarity).reversed())
              .limit(count)
              .toList();
      checkSize(nearest.stream().mapToLong(match -> match.entry.bytes().length).sum());
      return new Found(nearest, compared);
    }

    /// @throws ApiException a ValidationException if entries of this size are too large for one
    ///   response
    public static void checkSize(long bytes) {
      if (bytes > BYTES_MAX) {
        throw ApiException.validation(
            "The search results exceed the limit of 16 MB; reduce TopK or use a ProjectionExpression");
      }
    }
  }

  /// The replica would have to compare many vectors. Another one may have its graph ready.
  record NotLoaded() implements SearchOutcome {}
}
