package dev.evenkeel.api;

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
record ObservedExpectation(Map<?, ?> said) {
  static ObservedExpectation of(@Nullable Object tree) {
    return new ObservedExpectation(tree instanceof Map<?, ?> members ? members : Map.of());
  }

  /// A response from the server under test.
  ///
  /// @param error the error name, or empty on success
  record Answer(int status, String error, Map<?, ?> body) {
    static Answer of(Response response) {
      Object body = ObservedJson.read(response.body(), response.length());
      return new Answer(
          response.status(),
          response.error(),
          body instanceof Map<?, ?> members ? members : Map.of());
    }

    private @Nullable Object text() {
      return body.containsKey("message") ? body.get("message") : body.get("Message");
    }

    @Override
    public String toString() {
      return status + " " + (error.isEmpty() ? body : error + ": " + text());
    }
  }

  boolean isRefusal() {
    return !said.containsKey("any") && !number("status").equals("200");
  }

  /// Describes how a response differs from this expectation, or returns null if it matches.
  @Nullable String differing(Answer answer) {
    if (said.get("any") instanceof List<?> several) {
      List<String> differing = new ArrayList<>();
      for (Object one : several) {
        String found = of(one).differing(answer);
        if (found == null) {
          return null;
        }
        differing.add(found);
      }
      return differing.getFirst();
    }
    if (!number("status").equals(String.valueOf(answer.status()))) {
      return answer.toString();
    }
    return answer.status() == 200 ? differingBody(answer) : differingError(answer);
  }

  private @Nullable String differingBody(Answer answer) {
    if (said.get("lacks") instanceof List<?> names) {
      for (Object name : names) {
        if (answer.body.containsKey(name)) {
          return answer + " has " + name;
        }
      }
    }
    return said.containsKey("body")
        ? ObservedJson.lacking(said.get("body"), answer.body, "answer")
        : null;
  }

  private @Nullable String differingError(Answer answer) {
    if (!answer.error.equals(said.get("type")) || !fits(said.get("text"), answer.text())) {
      return answer.toString();
    }
    if (said.get("reasons") instanceof List<?> wanted) {
      List<?> reasons =
          answer.body.get("CancellationReasons") instanceof List<?> list ? list : List.of();
      boolean same = wanted.size() == reasons.size();
      for (int i = 0; same && i < wanted.size(); i++) {
        same = isReason((List<?>) wanted.get(i), (Map<?, ?>) reasons.get(i));
      }
      return same ? null : answer + " " + reasons;
    }
    return null;
  }

  /// @param wanted the expected code and message; a null message matches any
  private static boolean isReason(List<?> wanted, Map<?, ?> reason) {
    return wanted.get(0).equals(reason.get("Code"))
        && (wanted.get(1) == null || fits(wanted.get(1), reason.get("Message")));
  }

  private static boolean fits(@Nullable Object wanted, @Nullable Object text) {
    return switch (wanted) {
      case Map<?, ?> pattern ->
          Pattern.compile((String) pattern.get("match"), Pattern.DOTALL)
              .matcher(text == null ? "" : (String) text)
              .matches();
      case List<?> several -> several.contains(text);
      case null -> text == null;
      default -> wanted.equals(text);
    };
  }

  private String number(String name) {
    Object number = said.get(name);
    return number == null ? "200" : number.toString();
  }

  @Override
  public String toString() {
    return said.toString();
  }
}
