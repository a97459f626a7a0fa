package dev.evenkeel.frontend.api.stream;

import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.ValidationMessages;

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
  static int limit(Members request, Member<Integer> parameter, int max) {
    int limit = request.get(parameter, max);
    if (limit > max) {
      throw ValidationMessages.ofConstraint(
          Integer.toString(limit),
          parameter.name(),
          "Member must have value less than or equal to " + max);
    }
    return limit;
  }
}
