package dev.evenkeel.cluster.message;

import dev.evenkeel.cluster.message.SearchOutcome.Deferred;
import dev.evenkeel.cluster.message.SearchOutcome.Match;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// The nearest matches of a search so far, with or without their entries. Not thread-safe.
public final class Ranking {
  private static final Comparator<Place> TIES =
      Comparator.comparingLong(Place::source).thenComparingLong(Place::number);

  private final int count;

  /// The worst comes first.
  private final Queue<Place> places =
      new PriorityQueue<>(
          Comparator.comparingDouble(Place::similarity).thenComparing(TIES.reversed()));

  private long source;
  private long added;
  private long entryBytes;

  /// Has either a match or a deferred one.
  private record Place(
      double similarity,
      long source,
      long number,
      @Nullable Match match,
      @Nullable Deferred deferred) {
    int entryBytes() {
      return match == null ? 0 : match.entry().bytes().length;
    }
  }

  public Ranking(int count) {
    this.count = count;
  }

  /// Names the source of the next matches. Ties go to the lowest source, so that the order in which
  /// sources respond does not matter.
  public void from(long next) {
    source = next;
  }

  public void add(Match match) {
    add(new Place(match.similarity(), source, added++, match, null));
  }

  public void add(Deferred match) {
    add(new Place(match.similarity(), source, added++, null, match));
  }

  private void add(Place place) {
    places.add(place);
    entryBytes += place.entryBytes() - (places.size() > count ? places.remove().entryBytes() : 0);
  }

  /// Whether a match with this similarity would get a place.
  public boolean accepts(double similarity) {
    return places.size() < count || similarity > places.element().similarity;
  }

  /// Returns the size of the entries that are in memory.
  public long entryBytes() {
    return entryBytes;
  }

  public List<Match> matches() {
    return places.stream().sorted(TIES).map(Place::match).filter(Objects::nonNull).toList();
  }

  public List<Deferred> deferred() {
    return places.stream().sorted(TIES).map(Place::deferred).filter(Objects::nonNull).toList();
  }

  public void clear() {
    places.clear();
    entryBytes = 0;
  }
}
