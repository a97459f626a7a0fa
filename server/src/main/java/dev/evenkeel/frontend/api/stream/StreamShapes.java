package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;

/// The service name and shapes shared by the stream operations.
final class StreamShapes {
  /// The `X-Amz-Target` service prefix.
  static final String SERVICE = "DynamoDBStreams_20120810";

  static final Shape<String> STREAM_ARN = Shape.string(37, 1024);
  static final Shape<String> SHARD_ID = Shape.string(28, 65);

  /// The service model specifies no upper bound for limits.
  static final Shape<Integer> LIMIT = Shape.integer(1, Integer.MAX_VALUE);

  private StreamShapes() {}

  /// Validates and returns the requested limit, which defaults to `max`.
  ///
  /// @param rule the operation's wording of the limit, which `max` follows
  static int limit(Members request, Member<Integer> parameter, int max, String rule) {
    int limit = request.get(parameter, max);
    if (limit > max) {
      throw invalid("Limit " + rule + " " + max);
    }
    return limit;
  }

  static ApiException invalid(String problem) {
    return ApiException.validation("One or more parameter values were invalid: " + problem);
  }
}
