package dev.evenkeel.control.trigger;

import dev.evenkeel.data.model.ServiceArn;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.environment.ServiceTransport;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// A Kinesis data stream or an SQS queue. Every call checks that this process's settings allow it,
/// because they may have changed since a client named it.
///
/// @param setting the flag that lists the allowed names
record RemoteResource(ServiceTransport transport, ServiceArn arn, String setting) {
  private static final Pattern ERROR_TYPE = Pattern.compile("(?:[\\w.]{0,100}#)?([\\w.]{1,100})");

  /// The errors with a status of 400 to 499 that pass with time.
  private static final Set<String> TRANSIENT =
      Set.of(
          "LimitExceededException",
          "ProvisionedThroughputExceededException",
          "ThrottlingException",
          "KMSThrottlingException",
          "RequestThrottled",
          "HTTP 408",
          "HTTP 429");

  /// A definite refusal. Its message omits the service's own, which may repeat item data.
  static final class RejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    /// The error's name, or else the HTTP status.
    final String type;

    RejectedException(String type, String message) {
      super(message);
      this.type = type;
    }
  }

  static RemoteResource stream(TriggerOptions options, String arn) {
    return new RemoteResource(
        options.kinesis(), Objects.requireNonNull(ServiceArn.ofStream(arn)), "--kinesis-streams");
  }

  static RemoteResource queue(TriggerOptions options, String arn) {
    return new RemoteResource(
        options.queues(), Objects.requireNonNull(ServiceArn.ofQueue(arn)), "--sqs-queues");
  }

  Map<?, ?> call(String operation, JsonOut request) throws IOException, InterruptedException {
    return call(operation, request.toLine());
  }

  /// Returns the members of a successful response. Blocks.
  Map<?, ?> call(String operation, byte[] request) throws IOException, InterruptedException {
    if (!transport.names().contains(arn.name())) {
      throw new RejectedException(
          "", arn.name() + " is not allowed; add it to " + setting + " on every node");
    }
    ServiceTransport.Reply reply = transport.call(arn.region(), operation, request);
    Map<?, ?> members = members(reply.body());
    if (reply.status() / 100 == 2) {
      return members;
    }
    String type = errorType(members.get("__type"), "HTTP " + reply.status());
    String message = operation + " for " + arn.name() + " failed with " + type;
    throw reply.status() / 100 != 4 || TRANSIENT.contains(type)
        ? new IOException(message)
        : new RejectedException(type, message);
  }

  /// Returns the name of an error without its namespace, or the fallback for anything else.
  static String errorType(@Nullable Object given, String fallback) {
    Matcher parts = ERROR_TYPE.matcher(given instanceof String text ? text : "");
    return parts.matches() ? parts.group(1) : fallback;
  }

  /// A proxy may respond with any text, which has no members.
  private static Map<?, ?> members(String body) {
    try {
      return !body.isBlank() && JsonTree.read(body) instanceof Map<?, ?> members
          ? members
          : Map.of();
    } catch (JacksonException _) {
      return Map.of();
    }
  }
}
