package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.tools.gameday.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the actions of a race in each order that can make a difference, until one fails.
///
/// The first two runs have one action after another, in both directions. The [OrderSearch] derives
/// all further orders from the runs so far.
final class RaceSearch implements Search {
  private static final int COLUMN_CHARS = 56;
  private static final int ROWS_MAX = 60;

  private final long sweepId;
  private final SweepOptions options;
  private final List<ActionProfile> actions = new ArrayList<>();

  /// The runs that must precede any new order.
  private final Deque<Attempt> due = new ArrayDeque<>();

  private OrderSearch orders = newSearch();
  private Attempt attempt = Attempt.FORWARD;
  private @Nullable RaceRun run;
  private int runs;
  private int blocked;
  private boolean hasRequests;

  /// The report of the failure, or null.
  private @Nullable String failure;

  private record Attempt(RaceRun.Mode mode, List<Turn> plan) {
    static final Attempt FORWARD = new Attempt(RaceRun.Mode.FORWARD, List.of());
    static final Attempt BACKWARD = new Attempt(RaceRun.Mode.BACKWARD, List.of());
  }

  /// @param names the names of the actions, which may be empty or equal
  /// @throws ApiException if an option is invalid
  RaceSearch(long sweepId, List<String> names, SweepOptions options) {
    if (!options.skipped().isEmpty()
        || options.has(Step.AFTER_FAILURE)
        || options.has(Step.REPEAT)) {
      throw ApiException.validation(
          "A race has no faults, so it has no Skip and no steps after a crash");
    }
    this.sweepId = sweepId;
    this.options = options;
    for (String name : names) {
      String number = "Action " + (actions.size() + 1);
      actions.add(
          new ActionProfile(name.isEmpty() ? number : number + " (" + PlainText.line(name) + ")"));
    }
    options.accepted().forEach(order -> Turn.parse(order, names.size()));
    due.addAll(
        options.only() == null
            ? List.of(Attempt.FORWARD, Attempt.BACKWARD)
            : List.of(new Attempt(RaceRun.Mode.PLANNED, Turn.parse(options.only(), names.size()))));
  }

  private OrderSearch newSearch() {
    return new OrderSearch(action -> actions.get(action - 1).repeatsMax());
  }

  @Override
  public @Nullable Run next() {
    if (due.isEmpty() && failure == null && options.only() == null) {
      Stream.ofNullable(orders.next())
          .forEach(plan -> due.add(new Attempt(RaceRun.Mode.PLANNED, plan)));
    }
    if (!due.isEmpty() && failure == null && runs >= options.runsMax()) {
      fail(
          "The race reached its limit of runs before it had tried every order. Raise the limit, or race smaller actions.");
    }
    if (due.isEmpty()) {
      return null;
    }
    attempt = due.removeFirst();
    run = new RaceRun(sweepId + "." + ++runs + ".", actions, attempt.mode, attempt.plan);
    return run;
  }

  private void fail(String report) {
    failure = report;
    due.clear();
  }

  @Override
  public void onEnd(RunOutcome outcome) {
    RaceRun.Trace trace = Objects.requireNonNull(run).trace();
    String name = Turn.name(trace.order().stream().map(RaceEvent::turn).toList());
    if (failure != null) {
      if (outcome.hasFailed()) {
        fail(
            "The test passes once, but fails when it is repeated in the same order:\n"
                + outcome.errorText()
                + outcome.requestsText()
                + RunOutcome.KEEPS_STATE);
      }
    } else if (trace.problem() != null) {
      fail(trace.problem() + "\n" + outcome.requestsText());
    } else if (outcome.hasFailed() && !options.accepted().contains(name)) {
      fail(describe(trace, name, outcome));
      if (runs > 1) {
        // The order is to blame only if the first run can be repeated.
        due.add(Attempt.FORWARD);
      }
    } else {
      onPass(trace);
    }
  }

  private void onPass(RaceRun.Trace trace) {
    List<RaceEvent> order = trace.order();
    hasRequests |=
        order.stream().map(event -> event.turn().action()).distinct().count() == actions.size();
    if (options.only() != null) {
      if (trace.course() != RaceRun.Course.FOLLOWED) {
        fail(
            "The actions did not send their requests in the order "
                + options.only()
                + ". Remove the option 'only'.");
      }
    } else if (trace.isRevised()) {
      // The earlier runs have numbered the requests differently.
      orders = newSearch();
      due.clear();
      due.addAll(List.of(Attempt.FORWARD, Attempt.BACKWARD));
    } else if (trace.course() != RaceRun.Course.DIVERGED) {
      blocked += trace.course() == RaceRun.Course.BLOCKED ? 1 : 0;
      if (attempt.plan.isEmpty()) {
        learnRepeats(order);
      }
      orders.add(order);
    } else if (attempt.mode == RaceRun.Mode.PLANNED) {
      due.add(new Attempt(RaceRun.Mode.RETRIED, attempt.plan));
    } else {
      fail(
          "An action sent different requests although it received the same responses, so not every order can be tried.\n"
              + RunOutcome.KEEPS_STATE);
    }
  }

  private void learnRepeats(List<RaceEvent> order) {
    int[] repeats = new int[actions.size()];
    for (int at = 0; at < order.size(); at++) {
      int action = order.get(at).turn().action() - 1;
      repeats[action] =
          Math.max(repeats[action], order.get(at).repeatsIn(order.subList(0, at + 1)));
    }
    for (int action = 0; action < repeats.length; action++) {
      actions.get(action).onRepeatsAlone(repeats[action]);
    }
  }

  private String describe(RaceRun.Trace trace, String name, RunOutcome outcome) {
    if (trace.order().isEmpty()) {
      return "The test fails without any request of an action:\n"
          + outcome.errorText()
          + outcome.requestsText();
    }
    StringBuilder text =
        new StringBuilder("The test fails in this order:\n" + outcome.errorText() + "\n");
    text.append(row(action -> actions.get(action - 1).name()));
    int from = Math.max(0, trace.order().size() - ROWS_MAX);
    text.append(from == 0 ? "" : "    (" + from + " more not shown)\n");
    for (int at = from; at < trace.order().size(); at++) {
      int sender = trace.order().get(at).turn().action();
      RecordedCall call = trace.calls().get(at);
      String cell = outcome.isVisible().test(call) ? cell(call) : call.operation();
      text.append(row(action -> action == sender ? cell : ""));
    }
    return text
        + "\n"
        + outcome.with(Step.ACTIONS, trace.calls()).requestsText()
        + "  Usual cause: An action wrote on the basis of a read that was no longer true. Put what it has read into a condition, or into a ConditionCheck of the same transaction.\n"
        + "  To repeat only this order, set the race's option 'only' to "
        + name;
  }

  private String row(IntFunction<String> cells) {
    return IntStream.rangeClosed(1, actions.size())
            .mapToObj(action -> PlainText.cut(cells.apply(action), COLUMN_CHARS - 1))
            .map(cell -> cell + " ".repeat(COLUMN_CHARS - cell.length()))
            .collect(Collectors.joining(" | ", "    ", ""))
            .stripTrailing()
        + "\n";
  }

  private static String cell(RecordedCall call) {
    String result =
        Objects.requireNonNullElse(call.response().error(), "OK").replace("Exception", "");
    String items = call.footprint().all().map(KeyScope::text).collect(Collectors.joining(", "));
    int room = Math.max(1, COLUMN_CHARS - call.operation().length() - result.length() - 5);
    return call.operation() + " " + PlainText.cut(PlainText.line(items), room) + ": " + result;
  }

  @Override
  public Result result() {
    String total = Search.counted(runs, "run");
    if (failure != null) {
      return new Result(
          false, runs, "Race failed after " + total + ".\n\n" + failure.strip(), List.of());
    }
    if (!hasRequests) {
      return new Result(
          false,
          runs,
          "Race failed: no run had requests of all actions. Check that each action reads or writes items on this server.",
          List.of());
    }
    List<String> omissions =
        blocked == 0
            ? List.of()
            : List.of(
                "the race left out "
                    + Search.counted(blocked, "order")
                    + ", because an action waited for another one without sending a request");
    return new Result(
        true,
        runs,
        "Race passed: "
            + total
            + "."
            + omissions.stream().map(each -> "\n\nNote: " + each).collect(Collectors.joining()),
        omissions);
  }
}
