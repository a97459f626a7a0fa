package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// The result of a [VectorSearch].
public sealed interface SearchOutcome extends Outcome
    permits SearchOutcome.Found, SearchOutcome.NotLoaded, NotLeader, ReadRejected, ReadFailed {
  /// @param similarity see [DistanceFunction#similarity]
  record Match(double similarity, BinaryItem entry) {}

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
      if (nearest.stream().mapToLong(match -> match.entry.bytes().length).sum() > BYTES_MAX) {
        throw ApiException.validation(
            "The search results exceed the limit of 16 MB; reduce TopK or use a ProjectionExpression");
      }
      return new Found(nearest, compared);
    }
  }

  /// The replica would have to compare many vectors. Another one may have its graph ready.
  record NotLoaded() implements SearchOutcome {}
}
