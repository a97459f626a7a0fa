package dev.evenkeel.tools.gameday;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The outcome of a game day.
///
/// @param stopReason why the scenario ended early without a failed check, or empty
/// @param length the time from the start of the traffic to its end
public record Result(
    String site,
    Scenario scenario,
    Instant started,
    Duration length,
    List<Event> events,
    List<Check> checks,
    String stopReason) {

  /// The verdict on a game day, or on one of its checks.
  public enum Verdict {
    PASSED,
    /// Nothing failed, but not everything was run or checked.
    INCOMPLETE,
    FAILED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param detail one line, which may be followed by lines of evidence
  public record Check(String name, Verdict verdict, String detail) {
    public String headline() {
      return detail.lines().findFirst().orElse("");
    }
  }

  /// A fault that was injected, and its effect on clients.
  ///
  /// @param ended when the cluster had recovered, or the game day gave up
  /// @param stall the longest time without a successful write to one partition key
  public record Event(
      Fault fault,
      Duration from,
      Duration undone,
      Duration ended,
      boolean hasRecovered,
      Duration stall,
      String note) {}

  public Verdict verdict() {
    Verdict worst =
        checks.stream()
            .map(Check::verdict)
            .max(Comparator.naturalOrder())
            .orElse(Verdict.INCOMPLETE);
    return worst == Verdict.PASSED && !stopReason.isEmpty() ? Verdict.INCOMPLETE : worst;
  }

  /// Returns an HTML report of the verdict and the checks.
  public String reportOfChecks() {
    return HtmlReport.page(this, new Html().add("<h2>Checks</h2>%s", HtmlReport.checks(this)));
  }

  /// Explains the verdict in one line.
  public String summary() {
    Verdict verdict = verdict();
    if (verdict == Verdict.PASSED && scenario.faults().isEmpty()) {
      return "the remaining regions stayed available, and kept every write that had reached one of them";
    }
    if (verdict == Verdict.PASSED) {
      return "no acknowledged write was lost, no read was stale, and the cluster recovered from "
          + (events.size() == 1 ? "the fault" : "all " + events.size() + " faults");
    }
    return verdict == Verdict.INCOMPLETE && !stopReason.isEmpty()
        ? "stopped after "
            + events.size()
            + " of "
            + scenario.faults().size()
            + " faults: "
            + stopReason
        : checks.stream()
            .filter(check -> check.verdict == verdict)
            .map(Check::headline)
            .findFirst()
            .orElse("");
  }
}
