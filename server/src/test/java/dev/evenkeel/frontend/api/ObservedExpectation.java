package dev.evenkeel.frontend.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.kit.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A response recorded from Amazon DynamoDB, in one of the forms used by `answers.json`:
///
/// ```
/// {status, type, text, reasons}    an error; text is a string, a list of alternatives or {match: regex}
/// {status, body, lacks}            a success; the members that must be present, and those that must not
/// {any: […]}                       any one of these expectations
/// ```
record ObservedExpectation(Map<?, ?> spec) {
  static ObservedExpectation of(@Nullable Object tree) {
    return new ObservedExpectation(tree instanceof Map<?, ?> members ? members : Map.of());
  }

  /// A response from the server under test.
  ///
  /// @param error the error name, or empty on success
  record ActualResponse(int status, String error, Map<?, ?> body) {
    static ActualResponse of(Response response) {
      String body = new String(response.body(), 0, response.length(), UTF_8);
      return new ActualResponse(response.status(), response.error(), Json.object(body));
    }

    private @Nullable Object text() {
      return body.containsKey("message") ? body.get("message") : body.get("Message");
    }

    @Override
    public String toString() {
      return status + " " + (error.isEmpty() ? body : error + ": " + text());
    }
  }

  boolean isError() {
    return !spec.containsKey("any") && !number("status").equals("200");
  }

  /// Describes how a response differs from this expectation, or returns null if it matches.
  @Nullable String difference(ActualResponse response) {
    if (spec.get("any") instanceof List<?> several) {
      List<String> difference = new ArrayList<>();
      for (Object one : several) {
        String found = of(one).difference(response);
        if (found == null) {
          return null;
        }
        difference.add(found);
      }
      return difference.getFirst();
    }
    if (!number("status").equals(String.valueOf(response.status()))) {
      return response.toString();
    }
    return response.status() == 200 ? bodyDifference(response) : errorDifference(response);
  }

  private @Nullable String bodyDifference(ActualResponse response) {
    if (spec.get("lacks") instanceof List<?> names) {
      for (Object name : names) {
        if (response.body.containsKey(name)) {
          return response + " has " + name;
        }
      }
    }
    return spec.containsKey("body")
        ? ObservedJson.mismatch(spec.get("body"), response.body, "answer")
        : null;
  }

  private @Nullable String errorDifference(ActualResponse response) {
    if (!response.error.equals(spec.get("type")) || !matches(spec.get("text"), response.text())) {
      return response.toString();
    }
    if (spec.get("reasons") instanceof List<?> expected) {
      List<?> reasons =
          response.body.get("CancellationReasons") instanceof List<?> list ? list : List.of();
      boolean same = expected.size() == reasons.size();
      for (int i = 0; same && i < expected.size(); i++) {
        same = isReason((List<?>) expected.get(i), (Map<?, ?>) reasons.get(i));
      }
      return same ? null : response + " " + reasons;
    }
    return null;
  }

  /// @param expected the expected code and message; a null message matches any
  private static boolean isReason(List<?> expected, Map<?, ?> reason) {
    return expected.get(0).equals(reason.get("Code"))
        && (expected.get(1) == null || matches(expected.get(1), reason.get("Message")));
  }

  private static boolean matches(@Nullable Object expected, @Nullable Object text) {
    return switch (expected) {
      case Map<?, ?> pattern ->
          Pattern.compile((String) pattern.get("match"), Pattern.DOTALL)
              .matcher(text == null ? "" : (String) text)
              .matches();
      case List<?> several -> several.contains(text);
      case null -> text == null;
      default -> expected.equals(text);
    };
  }

  private String number(String name) {
    Object number = spec.get(name);
    return number == null ? "200" : number.toString();
  }

  @Override
  public String toString() {
    return spec.toString();
  }
}
