package dev.evenkeel.data.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The parts of the ARN of a Kinesis data stream or an SQS queue that select it. The account does
/// not count, because the operator's credentials determine it.
public record ServiceArn(String region, String name) {
  /// The ID of the only account.
  public static final String ACCOUNT = "000000000000";

  private static final Pattern STREAM =
      Pattern.compile("arn:aws[a-z-]*:kinesis:([a-z0-9-]{1,64}):\\d{12}:stream/([\\w.-]{1,128})");

  /// As in Lambda, a FIFO queue is no destination. Only its name may have a dot.
  private static final Pattern QUEUE =
      Pattern.compile("arn:aws[a-z-]*:sqs:([a-z0-9-]{1,64}):\\d{12}:([\\w-]{1,80})");

  /// Returns null unless the text is the ARN of a data stream.
  public static @Nullable ServiceArn ofStream(String arn) {
    return parse(STREAM, arn);
  }

  /// Returns null unless the text is the ARN of a standard queue.
  public static @Nullable ServiceArn ofQueue(String arn) {
    return parse(QUEUE, arn);
  }

  private static @Nullable ServiceArn parse(Pattern pattern, String arn) {
    Matcher parts = pattern.matcher(arn);
    return parts.matches() ? new ServiceArn(parts.group(1), parts.group(2)) : null;
  }
}
