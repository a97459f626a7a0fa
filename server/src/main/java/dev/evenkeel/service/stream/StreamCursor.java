package dev.evenkeel.service.stream;

import dev.evenkeel.data.model.ApiException;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A stream's position in a listing, ordered by table name and then newest first.
record StreamCursor(String table, String label) implements Comparable<StreamCursor> {
  private static final Comparator<StreamCursor> ORDER =
      Comparator.comparing(StreamCursor::table)
          .thenComparing(StreamCursor::label, Comparator.reverseOrder());

  private static final Pattern ARN =
      Pattern.compile(
          "arn:aws[a-z-]*:dynamodb:[a-z0-9-]+:[0-9]{12}:table/([a-zA-Z0-9_.-]+)/stream/([^/]+)");

  /// Returns the position of the stream with the given ARN. The stream need not exist.
  ///
  /// @throws ApiException ValidationException if the string is not a stream ARN
  static StreamCursor of(String arn) {
    Matcher parts = ARN.matcher(arn);
    if (!parts.matches()) {
      throw ApiException.validation("Invalid StreamArn");
    }
    return new StreamCursor(parts.group(1), parts.group(2));
  }

  @Override
  public int compareTo(StreamCursor other) {
    return ORDER.compare(this, other);
  }
}
