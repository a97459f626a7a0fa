package dev.evenkeel.frontend.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.ObservedExpectation.ActualResponse;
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
  /// Long enough that the polls outlast the few seconds that a restore waits for the archive.
  private static final long POLL_NANOS = 200_000;

  private static final Pattern PLACEHOLDER = Pattern.compile("«(\\w+)»");
  private static final Map<String, ?> ACCEPTED = Map.of("status", 200);

  private final Map<?, ?> spec;
  private final TestDatabase database;

  /// The string members of earlier responses, by name.
  private final Map<String, String> known = new HashMap<>();

  /// The tables that this case created.
  private final List<String> createdTables = new ArrayList<>();

  /// @param arnPrefix the prefix of this region's ARNs
  ObservedCase(Map<?, ?> spec, TestDatabase database, String arnPrefix) {
    this.spec = spec;
    this.database = database;
    known.put("here", arnPrefix);
  }

  /// Returns the case's name: `area | operation | what`.
  static String name(Map<?, ?> spec) {
    return spec.get("area") + " | " + spec.get("op") + " | " + spec.get("what");
  }

  /// Runs the case and deletes the resources that it created. Returns the first difference from the
  /// recording, or null if there is none.
  ///
  /// @param polls how many times to poll for an eventually consistent response
  @Nullable String difference(int polls) {
    List<List<?>> steps = new ArrayList<>();
    list("tables").forEach(table -> steps.add(List.of("CreateTable", table, ACCEPTED)));
    for (Object request : list("before")) {
      steps.add(List.of(((List<?>) request).get(0), ((List<?>) request).get(1), ACCEPTED));
    }
    Object body = spec.get("body");
    steps.add(
        List.of(
            Objects.requireNonNull(spec.get("op")),
            body == null ? Map.of() : body,
            Objects.requireNonNull(spec.get("expect"))));
    list("after").forEach(step -> steps.add((List<?>) step));
    try {
      for (List<?> step : steps) {
        String difference = difference((String) step.get(0), step.get(1), step.get(2), polls);
        if (difference != null) {
          return difference;
        }
      }
      return null;
    } finally {
      createdTables.forEach(name -> ObservedTables.drop(database, name));
      if (known.containsKey("BackupArn")) {
        call("DeleteBackup", Map.of("BackupArn", "«BackupArn»"));
      }
    }
  }

  private List<?> list(String member) {
    return spec.get(member) instanceof List<?> list ? list : List.of();
  }

  private @Nullable String difference(String operation, Object body, Object expected, int polls) {
    ObservedExpectation expectation = ObservedExpectation.of(substitute(expected));
    boolean later =
        !expectation.isError() && isEventuallyConsistent(operation, String.valueOf(body));
    ActualResponse response = call(operation, body);
    @Nullable String difference = expectation.difference(response);
    for (int i = 1; later && difference != null && i < polls; i++) {
      LockSupport.parkNanos(POLL_NANOS);
      response = call(operation, body);
      difference = expectation.difference(response);
    }
    rememberMembers(response.body());
    settle();
    return difference == null ? null : operation + ": " + difference;
  }

  /// Whether the request is eventually consistent, because it reads a global index or a
  /// description.
  private static boolean isEventuallyConsistent(String operation, String body) {
    return body.contains("IndexName")
        || body.contains("\".\"")
        || operation.startsWith("Describe")
        || operation.startsWith("List");
  }

  private ActualResponse call(String operation, Object body) {
    Object request = substitute(body);
    ActualResponse response =
        ActualResponse.of(database.send(operation, JsonTree.write(request).getBytes(UTF_8)));
    if (response.status() == 200) {
      switch (operation) {
        case "CreateTable" -> createdTables.add((String) ((Map<?, ?>) request).get("TableName"));
        case "RestoreTableFromBackup", "RestoreTableToPointInTime" ->
            createdTables.add((String) ((Map<?, ?>) request).get("TargetTableName"));
        default -> {}
      }
    }
    return response;
  }

  private void settle() {
    createdTables.forEach(name -> ObservedTables.settle(database, name));
  }

  private Object substitute(Object tree) {
    return ObservedJson.mapped(
        tree,
        text ->
            PLACEHOLDER
                .matcher(text)
                .replaceAll(placeholder ->
                    Matcher.quoteReplacement(
                        known.getOrDefault(placeholder.group(1), placeholder.group()))));
  }

  private void rememberMembers(@Nullable Object tree) {
    if (tree instanceof Map<?, ?> members) {
      members.forEach((name, value) -> {
        if (value instanceof String text) {
          known.put((String) name, text);
        }
        rememberMembers(value);
      });
    } else if (tree instanceof List<?> elements) {
      elements.forEach(this::rememberMembers);
    }
  }
}
