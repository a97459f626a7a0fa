package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.tools.gameday.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs a test twice to learn its requests, and then once for each [Trial].
///
/// The second run shows whether the test can be repeated at all. Otherwise each later failure would
/// be blamed on its fault.
final class FaultSearch implements Search {
  private static final int FAILURES_SHOWN = 5;
  private static final int NAMES_SHOWN = 5;

  private final SweepOptions options;
  private final List<Trial> accepted;
  private final Queue<Trial> remaining = new ArrayDeque<>();
  private final List<String> details = new ArrayList<>();
  private final List<Trial> failed = new ArrayList<>();

  /// The test passed, but the request did not come, or could not have the fault this time.
  private final List<Trial> missed = new ArrayList<>();

  /// Why the search is incomplete.
  private final List<String> limits = new ArrayList<>();

  private int plainRunsLeft = 2;
  private List<RecordedCall> firstCalls = List.of();
  private FaultRun run = new FaultRun(null);
  private int passed;
  private int acceptedCount;
  private boolean hasCrashed;

  /// @throws ApiException if an option is invalid
  FaultSearch(SweepOptions options) {
    this.options = options;
    this.accepted = options.accepted().stream().map(Trial::parse).toList();
    if (options.only() != null) {
      Trial only = Trial.parse(options.only());
      if (!hasStepAfter(only)) {
        throw ApiException.validation(
            "The run "
                + only.name()
                + " needs the step or option '"
                + Objects.requireNonNull(only.kind().afterCrash()).label()
                + "'");
      }
      remaining.add(only);
      plainRunsLeft = 0;
    }
  }

  /// The usual check demands success, so a crash needs the test's consent.
  private boolean hasStepAfter(Trial trial) {
    @Nullable Step needed = trial.kind().afterCrash();
    return needed == null || options.has(needed);
  }

  @Override
  public @Nullable Run next() {
    if (plainRunsLeft == 0 && remaining.isEmpty()) {
      return null;
    }
    run = new FaultRun(remaining.poll());
    return run;
  }

  @Override
  public void onEnd(RunOutcome outcome) {
    @Nullable Trial trial = run.trial();
    hasCrashed |= run.afterCrash() != null;
    if (trial == null) {
      onPlainRun(outcome);
    } else if (outcome.hasFailed()) {
      onFailure(trial, outcome);
    } else if (run.hasStruck()) {
      passed++;
    } else {
      missed.add(trial);
    }
  }

  private void onPlainRun(RunOutcome outcome) {
    boolean isFirst = --plainRunsLeft > 0;
    if (outcome.hasFailed()) {
      plainRunsLeft = 0;
      details.add(
          (isFirst
                  ? "The test fails without any fault:\n"
                  : "The test passes once, but fails when it is repeated without any fault:\n")
              + outcome.errorText()
              + outcome.requestsText()
              + (isFirst ? "" : RunOutcome.KEEPS_STATE));
    } else if (isFirst) {
      firstCalls = outcome.callsOf(Step.ACTION);
    } else {
      plan(outcome);
    }
  }

  private void plan(RunOutcome outcome) {
    List<Trial> trials =
        new ArrayList<>(SweepPlan.of(run, outcome.callsOf(Step.ACTION), firstCalls));
    trials.removeIf(trial ->
        !hasStepAfter(trial)
            || options.skipped().contains(trial.kind().label())
            || options.skipped().contains(trial.kind().fault().label()));
    int planned = trials.size();
    trials.removeAll(accepted);
    acceptedCount = planned - trials.size();
    int runs = Math.min(trials.size(), options.runsMax());
    remaining.addAll(trials.subList(0, runs));
    if (runs < trials.size()) {
      limits.add(
          "The sweep reached its limit of runs, and left out "
              + (trials.size() - runs)
              + ": "
              + names(trials.subList(runs, trials.size()))
              + ". Raise the limit, or skip some kinds of fault.\n");
    }
    if (!outcome.isComplete()) {
      limits.add("The test sends too many requests, so the sweep left out the last ones.\n");
    }
  }

  private void onFailure(Trial trial, RunOutcome outcome) {
    failed.add(trial);
    if (failed.size() <= FAILURES_SHOWN) {
      details.add(
          "The test fails "
              + (run.hasStruck() ? "with " : "before ")
              + trial.description()
              + ":\n"
              + outcome.errorText()
              + outcome.requestsText()
              + "  Usual cause: "
              + (run.hasStruck()
                  ? trial.kind().cause()
                  : "The fault did not strike. The test keeps state between runs, or depends on timing.")
              + "\n  To repeat only this run, set the sweep's option 'only' to "
              + trial.name()
              + "\n  If this outcome is acceptable, add that name to the option 'accept'.\n");
    }
  }

  @Override
  public Result result() {
    // A sweep in which no fault struck has shown nothing, and does not pass.
    boolean hasPassed = details.isEmpty() && limits.isEmpty() && passed > 0;
    int runs = passed + failed.size() + missed.size();
    List<String> omissions =
        missed.isEmpty()
            ? List.of()
            : List.of(
                "the sweep's fault did not strike, because the requests differed, in "
                    + names(missed));
    List<String> parts =
        new ArrayList<>(List.of(headline(hasPassed, Search.counted(runs, "run")) + "\n"));
    parts.addAll(details);
    if (failed.size() > FAILURES_SHOWN) {
      parts.add("Also failed: " + names(failed.subList(FAILURES_SHOWN, failed.size())) + "\n");
    }
    parts.addAll(limits);
    omissions.forEach(each -> parts.add("Note: " + each + "\n"));
    return new Result(hasPassed, runs, String.join("\n", parts).strip(), omissions);
  }

  private String headline(boolean hasPassed, String total) {
    if (hasPassed) {
      return "Fault sweep passed: "
          + total
          + (hasCrashed ? "." : ", none with a crash.")
          + (acceptedCount == 0 ? "" : " Accepted: " + Search.counted(acceptedCount, "run") + ".");
    }
    if (!failed.isEmpty()) {
      return "Fault sweep failed in " + failed.size() + " of " + total + ".";
    }
    if (details.isEmpty() && limits.isEmpty()) {
      return "Fault sweep failed: no fault struck. Check that the action reads or writes items on this server"
          + (missed.isEmpty() ? "." : ", and that the option 'only' is spelled as in a report.");
    }
    return details.isEmpty()
        ? "Fault sweep failed: it is incomplete after " + total + "."
        : "Fault sweep failed.";
  }

  private static String names(List<Trial> trials) {
    return trials.stream().limit(NAMES_SHOWN).map(Trial::name).collect(Collectors.joining(", "))
        + (trials.size() > NAMES_SHOWN ? " and " + (trials.size() - NAMES_SHOWN) + " more" : "");
  }
}
