package dev.evenkeel.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.api.ObservedExpectation.Answer;
import dev.evenkeel.api.wire.JsonTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One case from `answers.json`: its tables, setup requests, the request under test, and follow-up
/// requests that check the result.
///
/// In a request, `«Name»` is replaced by the member `Name` of an earlier response, and `«here»` by
/// the ARN prefix.
final class ObservedCase {
  private static final Pattern PLACE = Pattern.compile("«(\\w+)»");
  private static final Map<String, ?> ACCEPTED = Map.of("status", 200);

  private final Map<?, ?> said;
  private final TestDatabase database;

  /// The string members of earlier responses, by name.
  private final Map<String, String> known = new HashMap<>();

  /// The tables that this case created.
  private final List<String> made = new ArrayList<>();

  /// @param here the prefix of this region's ARNs
  ObservedCase(Map<?, ?> said, TestDatabase database, String here) {
    this.said = said;
    this.database = database;
    known.put("here", here);
  }

  /// Returns the case's name: `area | operation | what`.
  static String name(Map<?, ?> said) {
    return said.get("area") + " | " + said.get("op") + " | " + said.get("what");
  }

  /// Runs the case and deletes the resources that it created. Returns the first difference from the
  /// recording, or null if there is none.
  ///
  /// @param looks how many times to poll for an eventually consistent response
  @Nullable String differing(int looks) {
    List<List<?>> steps = new ArrayList<>();
    list("tables").forEach(table -> steps.add(List.of("CreateTable", table, ACCEPTED)));
    for (Object request : list("before")) {
      steps.add(List.of(((List<?>) request).get(0), ((List<?>) request).get(1), ACCEPTED));
    }
    Object body = said.get("body");
    steps.add(
        List.of(
            Objects.requireNonNull(said.get("op")),
            body == null ? Map.of() : body,
            Objects.requireNonNull(said.get("expect"))));
    list("after").forEach(step -> steps.add((List<?>) step));
    try {
      for (List<?> step : steps) {
        String differing = differing((String) step.get(0), step.get(1), step.get(2), looks);
        if (differing != null) {
          return differing;
        }
      }
      return null;
    } finally {
      made.forEach(name -> ObservedTables.drop(database, name));
      if (known.containsKey("BackupArn")) {
        call("DeleteBackup", Map.of("BackupArn", "«BackupArn»"));
      }
    }
  }

  private List<?> list(String member) {
    return said.get(member) instanceof List<?> list ? list : List.of();
  }

  private @Nullable String differing(String operation, Object body, Object expected, int looks) {
    ObservedExpectation expectation = ObservedExpectation.of(filled(expected));
    boolean later = !expectation.isRefusal() && isLate(operation, String.valueOf(body));
    Answer answer = call(operation, body);
    @Nullable String differing = expectation.differing(answer);
    for (int i = 1; later && differing != null && i < looks; i++) {
      LockSupport.parkNanos(TestDatabase.POLL_NANOS);
      answer = call(operation, body);
      differing = expectation.differing(answer);
    }
    learn(answer.body());
    settle();
    return differing == null ? null : operation + ": " + differing;
  }

  /// Whether the request is eventually consistent, because it reads a global index or a
  /// description.
  private static boolean isLate(String operation, String body) {
    return body.contains("IndexName")
        || body.contains("\".\"")
        || operation.startsWith("Describe")
        || operation.startsWith("List");
  }

  private Answer call(String operation, Object body) {
    Object request = filled(body);
    Answer answer = Answer.of(database.send(operation, JsonTree.write(request).getBytes(UTF_8)));
    if (answer.status() == 200) {
      switch (operation) {
        case "CreateTable" -> made.add((String) ((Map<?, ?>) request).get("TableName"));
        case "RestoreTableFromBackup" ->
            made.add((String) ((Map<?, ?>) request).get("TargetTableName"));
        default -> {}
      }
    }
    return answer;
  }

  private void settle() {
    made.forEach(name -> ObservedTables.settle(database, name));
  }

  private Object filled(Object tree) {
    return ObservedJson.mapped(
        tree,
        text ->
            PLACE
                .matcher(text)
                .replaceAll(place ->
                    Matcher.quoteReplacement(known.getOrDefault(place.group(1), place.group()))));
  }

  private void learn(@Nullable Object tree) {
    if (tree instanceof Map<?, ?> members) {
      members.forEach((name, value) -> {
        if (value instanceof String text) {
          known.put((String) name, text);
        }
        learn(value);
      });
    } else if (tree instanceof List<?> elements) {
      elements.forEach(this::learn);
    }
  }
}
