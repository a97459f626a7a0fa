package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The outcome of a [Sweep], as text for the user. Used by one thread at a time.
final class SweepReport {
  private static final int FAILURES_SHOWN = 5;
  private static final int NAMES_SHOWN = 5;
  private static final int ERROR_LINES_MAX = 20;
  private static final int ERROR_CHARS_MAX = 2_000;
  private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*m");

  private final List<String> details = new ArrayList<>();
  private final List<Trial> failed = new ArrayList<>();
  private final List<Trial> missed = new ArrayList<>();
  private final List<String> limits = new ArrayList<>();
  private int passed;

  void onPass() {
    passed++;
  }

  /// The test passed, but the request did not come, or could not have the fault this time.
  void onMiss(Trial trial) {
    missed.add(trial);
  }

  void onLimit(List<Trial> leftOut, long requestsLeftOut) {
    if (!leftOut.isEmpty()) {
      limits.add(
          "the sweep reached its limit of runs, and left out "
              + leftOut.size()
              + ": "
              + names(leftOut));
    }
    if (requestsLeftOut > 0) {
      limits.add("the sweep left out the test's last " + requestsLeftOut + " requests");
    }
  }

  void onFailureWithoutFault(String error, List<String> requests) {
    details.add("The test fails without any fault:\n" + evidence(error, requests));
  }

  void onFailure(Trial trial, boolean hasStruck, String error, Supplier<List<String>> requests) {
    failed.add(trial);
    if (failed.size() <= FAILURES_SHOWN) {
      details.add(
          "The test fails "
              + (hasStruck ? "with " : "before ")
              + trial.description()
              + ":\n"
              + evidence(error, requests.get())
              + "  Usual cause: "
              + (hasStruck
                  ? cause(trial.kind())
                  : "The fault did not strike. The test keeps state between runs, or depends on timing.")
              + "\n  To repeat only this run, set the sweep's option 'only' to "
              + trial.name()
              + "\n");
    }
  }

  private static String evidence(String error, List<String> requests) {
    StringBuilder text = new StringBuilder();
    COLOUR
        .matcher(PlainText.cut(error, ERROR_CHARS_MAX))
        .replaceAll("")
        .lines()
        .filter(line -> !line.isBlank())
        .limit(ERROR_LINES_MAX)
        .forEach(line -> text.append("    ").append(PlainText.line(line)).append('\n'));
    text.append("  Requests:\n");
    requests.forEach(line -> text.append("    ").append(line).append('\n'));
    return text.toString();
  }

  private static String cause(FaultKind kind) {
    return switch (kind) {
      case ERROR_AFTER_WRITE ->
          "The write was applied, but its response was an error, so the SDK sent it again. Make the write safe to repeat: use a condition on a unique ID, and expect that condition to fail. Or use a transaction, and retry it with the same token if it is canceled.";
      case UNPROCESSED ->
          "A batch can succeed in part, and the SDK does not send the rest. Send UnprocessedItems or UnprocessedKeys again until none are left.";
      case SHORT_PAGE ->
          "A page can end early, even without items. Continue until the response has no LastEvaluatedKey or NextToken.";
      case INDEX_LAG ->
          "A global secondary index receives a write later than its table. Use the values that you wrote, or read the table with ConsistentRead.";
      case STALE_READ ->
          "An eventually consistent read can miss a recent write. Use the values that you wrote, or set ConsistentRead.";
      case CONFLICT ->
          "Another transaction was using the item. The SDK may not retry a conflict, so retry it yourself.";
      default ->
          "The request failed and changed nothing. Turn on the SDK's retries, or retry it yourself.";
    };
  }

  /// A sweep in which no fault struck has shown nothing, and does not pass.
  boolean hasPassed() {
    return details.isEmpty() && passed > 0;
  }

  /// Returns the number of runs that had a fault to apply.
  int runs() {
    return passed + failed.size() + missed.size();
  }

  List<String> omissions() {
    List<String> all = new ArrayList<>(limits);
    if (!missed.isEmpty()) {
      all.add(
          "the sweep's fault did not strike, because the requests differed, in " + names(missed));
    }
    return all;
  }

  String text() {
    List<String> parts = new ArrayList<>(List.of(headline() + "\n"));
    parts.addAll(details);
    if (failed.size() > FAILURES_SHOWN) {
      parts.add("Also failed: " + names(failed.subList(FAILURES_SHOWN, failed.size())) + "\n");
    }
    omissions().forEach(each -> parts.add("Note: " + each + "\n"));
    return String.join("\n", parts).strip();
  }

  private String headline() {
    String total = runs() + (runs() == 1 ? " run" : " runs");
    if (hasPassed()) {
      return "Fault sweep passed: " + total + ".";
    }
    if (details.isEmpty()) {
      return "Fault sweep failed: no fault struck. Check that the action reads or writes items on this server"
          + (missed.isEmpty() ? "." : ", and that the option 'only' is spelled as in a report.");
    }
    return failed.isEmpty()
        ? "Fault sweep failed."
        : "Fault sweep failed in " + failed.size() + " of " + total + ".";
  }

  private static String names(List<Trial> trials) {
    return trials.stream().limit(NAMES_SHOWN).map(Trial::name).collect(Collectors.joining(", "))
        + (trials.size() > NAMES_SHOWN ? " and " + (trials.size() - NAMES_SHOWN) + " more" : "");
  }
}
