package dev.evenkeel.stream;

import dev.evenkeel.model.ApiException;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A stream's position in a listing, ordered by table name and then newest first.
record Place(String table, String label) implements Comparable<Place> {
  private static final Comparator<Place> ORDER =
      Comparator.comparing(Place::table).thenComparing(Place::label, Comparator.reverseOrder());

  private static final Pattern ARN =
      Pattern.compile(
          "arn:aws[a-z-]*:dynamodb:[a-z0-9-]+:[0-9]{12}:table/([a-zA-Z0-9_.-]+)/stream/([^/]+)");

  /// Returns the position of the stream with the given ARN. The stream need not exist.
  ///
  /// @throws ApiException ValidationException if the string is not a stream ARN
  static Place of(String arn) {
    Matcher parts = ARN.matcher(arn);
    if (!parts.matches()) {
      throw ApiException.validation("Invalid StreamArn");
    }
    return new Place(parts.group(1), parts.group(2));
  }

  @Override
  public int compareTo(Place other) {
    return ORDER.compare(this, other);
  }
}
