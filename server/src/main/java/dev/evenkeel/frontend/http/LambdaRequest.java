package dev.evenkeel.frontend.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.api.Response;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// A request to Lambda's REST API, translated into a JSON operation of [Operation#LAMBDA].
final class LambdaRequest {
  private static final Pattern PATH =
      Pattern.compile("/(2015-03-31/event-source-mappings|2017-03-31/tags)(?:/(.*))?");

  private static final int OK = 200;
  private static final int ACCEPTED = 202;
  private static final int NO_CONTENT = 204;
  private static final int FORBIDDEN = 403;

  private static final Set<String> DENIALS =
      Set.of(
          "AccessDeniedException",
          "ExpiredTokenException",
          "IncompleteSignatureException",
          "InvalidSignatureException",
          "MissingAuthenticationTokenException",
          "UnrecognizedClientException");

  private final ParsedHead head;
  private final boolean isTagging;

  /// The end of the path, still encoded; empty for the collection of mappings.
  private final String resource;

  LambdaRequest(ParsedHead head) {
    Matcher path = PATH.matcher(head.path());
    boolean isKnown = path.matches();
    this.head = head;
    this.isTagging = isKnown && path.group(1).endsWith("tags");
    this.resource = isKnown ? Objects.requireNonNullElse(path.group(2), "") : "";
  }

  /// Returns the equivalent `X-Amz-Target`, which names no operation if the request is unknown.
  String target() {
    return Operation.LAMBDA + "." + (PATH.matcher(head.path()).matches() ? name() : "");
  }

  private String name() {
    return switch (head.method() + (isTagging ? " tags" : resource.isEmpty() ? " all" : " one")) {
      case "POST all" -> "CreateEventSourceMapping";
      case "GET all" -> "ListEventSourceMappings";
      case "GET one" -> "GetEventSourceMapping";
      case "PUT one" -> "UpdateEventSourceMapping";
      case "DELETE one" -> "DeleteEventSourceMapping";
      case "GET tags" -> "ListTags";
      case "POST tags" -> "TagResource";
      case "DELETE tags" -> "UntagResource";
      default -> "";
    };
  }

  /// Returns the members of the body together with the parameters of the path and the query.
  ///
  /// @throws ApiException if the request is malformed
  byte[] input(byte[] body) {
    Map<Object, @Nullable Object> members = new LinkedHashMap<>();
    try {
      if (body.length > 0) {
        if (!(JsonTree.read(new String(body, UTF_8)) instanceof Map<?, ?> given)) {
          throw ApiException.serialization("The request body must be a JSON object");
        }
        members.putAll(given);
      }
      QueryStringDecoder url = new QueryStringDecoder(resource + "?" + head.query());
      url.parameters()
          .forEach((name, values) -> {
            switch (name) {
              case "tagKeys" -> members.put("TagKeys", values);
              case "MaxItems" ->
                  members.put(name, BigDecimal.valueOf(Integer.parseInt(values.getFirst())));
              case "EventSourceArn", "FunctionName", "Marker" ->
                  members.put(name, values.getFirst());
              default -> {}
            }
          });
      members.put(isTagging ? "Resource" : "UUID", url.path());
    } catch (JacksonException _) {
      throw ApiException.serialization("The request body is not valid JSON");
    } catch (IllegalArgumentException _) {
      throw ApiException.serialization("The request's path or query is malformed");
    }
    return JsonTree.write(members).getBytes(UTF_8);
  }

  /// Returns a caller that gives an operation's response the status and headers of Lambda.
  Caller caller(Exchange exchange) {
    exchange.setMediaType(MediaTypes.JSON);
    return new Caller() {
      @Override
      public void accept(Response response) {
        if (!response.error().isEmpty()) {
          exchange.setHeaders("x-amzn-ErrorType: " + response.error());
        }
        int status = status(response);
        exchange.accept(
            status == NO_CONTENT
                ? new Response(status, new byte[0], 0, "")
                : response.error().isEmpty()
                    ? new Response(status, response.content(), "")
                    : error(status, response));
      }

      @Override
      public Origin origin() {
        return exchange.origin();
      }
    };
  }

  /// Lambda names an error only in a header.
  private static Response error(int status, Response response) {
    Map<Object, @Nullable Object> members = new LinkedHashMap<>();
    if (JsonTree.read(new String(response.body(), UTF_8)) instanceof Map<?, ?> given) {
      members.putAll(given);
    }
    members.remove("__type");
    byte[] body = JsonTree.write(members).getBytes(UTF_8);
    return new Response(status, body, body.length, response.error());
  }

  private int status(Response response) {
    if (!response.error().isEmpty()) {
      return DENIALS.contains(response.error()) ? FORBIDDEN : response.status();
    }
    return head.method().equals("GET") ? OK : isTagging ? NO_CONTENT : ACCEPTED;
  }
}
