package dev.evenkeel.control.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How one run of a [Sweep] has ended.
///
/// @param error why the test failed, or null if it passed
/// @param calls the requests, in the order of their arrival
/// @param isComplete false if later requests were left out
/// @param isVisible selects the requests that a report may show
record RunOutcome(
    @Nullable String error,
    List<RecordedCall> calls,
    boolean isComplete,
    Predicate<RecordedCall> isVisible) {
  /// Explains a failure that neither a fault nor an order has caused.
  static final String KEEPS_STATE =
      "  Usual cause: The test keeps state between runs, such as a mock that counts its calls. Reset that state in the option 'before'.\n";

  private static final int ERROR_LINES_MAX = 20;
  private static final int ERROR_CHARS_MAX = 2_000;
  private static final int REQUESTS_SHOWN = 20;
  private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

  boolean hasFailed() {
    return error != null;
  }

  List<RecordedCall> callsOf(Step step) {
    return calls.stream().filter(call -> call.step() == step).toList();
  }

  /// Returns the outcome with other requests for one step.
  RunOutcome with(Step step, List<RecordedCall> replacement) {
    Stream<RecordedCall> others = calls.stream().filter(call -> call.step() != step);
    return new RunOutcome(
        error, Stream.concat(others, replacement.stream()).toList(), isComplete, isVisible);
  }

  /// Returns the error as indented lines.
  String errorText() {
    return COLOUR
        .matcher(PlainText.cut(Objects.toString(error, ""), ERROR_CHARS_MAX))
        .replaceAll("")
        .lines()
        .filter(line -> !line.isBlank())
        .limit(ERROR_LINES_MAX)
        .map(line -> "    " + PlainText.line(line) + "\n")
        .collect(Collectors.joining());
  }

  /// Returns the last requests of each step, and the first one that had a fault.
  String requestsText() {
    StringBuilder text = new StringBuilder();
    for (Step step : Step.values()) {
      List<RecordedCall> all = callsOf(step).stream().filter(isVisible).toList();
      if (all.isEmpty()) {
        continue;
      }
      int from = Math.max(0, all.size() - REQUESTS_SHOWN);
      List<String> lines = new ArrayList<>();
      all.subList(0, from).stream()
          .filter(RecordedCall::isStruck)
          .limit(1)
          .forEach(call -> lines.add(call.text()));
      if (from > lines.size()) {
        lines.add("(" + (from - lines.size()) + " more not shown)");
      }
      all.subList(from, all.size()).forEach(call -> lines.add(call.text()));
      text.append("  ").append(step.heading()).append(":\n");
      lines.forEach(line -> text.append("    ").append(line).append('\n'));
    }
    return text.toString();
  }
}
