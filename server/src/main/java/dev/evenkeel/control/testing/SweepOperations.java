package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The admin operations of a [Sweep]. Each response names the `step` that the client runs next:
///
/// ```
/// StartSweep ─▶ step ─▶ CheckSweep ─ no step ─▶ ContinueSweep ─ done ─▶ report
///                ▲          │                        │
///                └──────────┴────────────────────────┘
/// ```
///
/// For the step `actions`, the client runs each action of a race on its own thread, between
/// `BeginAction` and `EndAction`.
///
/// @param session throws if the server has no test controls
record SweepOperations(Supplier<TestSession> session, RequestOperations requests) {
  static final String START = "StartSweep";
  static final String CONTINUE = "ContinueSweep";

  private static final int RUNS_DEFAULT = 500;
  private static final int RUNS_MAX = 10_000;
  private static final int ACTIONS_MAX = 5;

  private static final Structure.Builder STARTING = Structure.of("StartSweepInput");
  private static final Member<Integer> RUNS =
      STARTING.optional("MaxRuns", Shape.integer(1, RUNS_MAX));
  private static final Member<String> ONLY = STARTING.optional("Only", Shape.string());
  private static final Member<List<String>> SKIP =
      STARTING.optional(
          "Skip", Shape.list(Shape.enumeration(TrialKind.labels().toArray(String[]::new))));
  private static final Member<List<String>> ACCEPT =
      STARTING.optional("Accept", Shape.list(Shape.string()));
  private static final Member<List<String>> STEPS =
      STARTING.optional(
          "Steps",
          Shape.list(
              Shape.enumeration(
                  Step.BEFORE.label(), Step.AFTER_FAILURE.label(), Step.REPEAT.label())));
  private static final Member<List<String>> ACTIONS =
      STARTING.optional("Actions", Shape.list(Shape.string(0, 255), 2, ACTIONS_MAX));
  private static final Structure START_INPUT = STARTING.build();

  private static final Input CHECK = Input.of("CheckSweep");
  private static final Input PROCEED = Input.of(CONTINUE);
  private static final Input BEGIN_ACTION = Input.of("BeginAction");
  private static final Input END_ACTION = Input.of("EndAction");

  /// The members with which a client reports its progress.
  private record Input(
      String name, Structure shape, Member<Long> id, Member<Integer> action, Member<String> error) {
    static Input of(String name) {
      Structure.Builder input = Structure.of(name + "Input");
      Member<Long> id = input.required("SweepId", Shape.number(1));
      Member<Integer> action = input.optional("ActionNumber", Shape.integer(1, ACTIONS_MAX));
      Member<String> error = input.optional("Error", Shape.string()).sensitive();
      return new Input(name, input.build(), id, action, error);
    }

    int actionOf(Members in) {
      if (!in.has(action)) {
        throw ApiException.validation(name + " needs an ActionNumber");
      }
      return in.need(action);
    }
  }

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation(START, START_INPUT, this::start),
        new JsonOperation(CHECK.name, CHECK.shape, this::check),
        new JsonOperation(PROCEED.name, PROCEED.shape, this::proceed),
        new JsonOperation(BEGIN_ACTION.name, BEGIN_ACTION.shape, this::beginAction),
        new JsonOperation(END_ACTION.name, END_ACTION.shape, this::endAction));
  }

  private JsonOut start(Members in) {
    TestSession test = session.get();
    SweepOptions options =
        new SweepOptions(
            in.get(RUNS, RUNS_DEFAULT),
            in.get(ONLY),
            in.get(SKIP, List.of()),
            in.get(ACCEPT, List.of()),
            in.get(STEPS, List.of()));
    Sweep sweep =
        test.startSweep(
            id ->
                in.has(ACTIONS)
                    ? new RaceSearch(id, in.need(ACTIONS), options)
                    : new FaultSearch(options),
            options.has(Step.BEFORE));
    return test.withWarnings(
        JsonOut.start().number("id", sweep.id()).string("step", sweep.firstStep().label()));
  }

  private JsonOut check(Members in) {
    try {
      @Nullable Step next = session.get().sweep(in.need(CHECK.id)).endStep(in.get(CHECK.error));
      // The sweep may have been ended while it waited for triggers.
      var _ = session.get().sweep(in.need(CHECK.id));
      return JsonOut.start().string("step", next == null ? null : next.label());
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  private JsonOut proceed(Members in, Permissions permissions) {
    TestSession test = session.get();
    Sweep sweep = test.sweep(in.need(PROCEED.id));
    sweep.endRun(in.get(PROCEED.error), requests.visibility(permissions));
    test.continueSweep(sweep);
    JsonOut out = JsonOut.start().bool("done", sweep.isDone());
    if (sweep.isDone()) {
      Search.Result result = sweep.result();
      out.bool("passed", result.hasPassed())
          .number("runs", result.runs())
          .string("report", result.report());
      if (result.hasPassed()) {
        result.omissions().forEach(test::warn);
      }
    } else {
      out.string("step", sweep.firstStep().label());
    }
    return test.withWarnings(out);
  }

  private JsonOut beginAction(Members in) {
    try {
      String tag = race(in.need(BEGIN_ACTION.id)).beginAction(BEGIN_ACTION.actionOf(in));
      // The sweep may have been ended while the action waited for its turn.
      var _ = race(in.need(BEGIN_ACTION.id));
      return JsonOut.start().string("tag", tag);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  private JsonOut endAction(Members in) {
    race(in.need(END_ACTION.id)).endAction(END_ACTION.actionOf(in), in.get(END_ACTION.error));
    return JsonOut.start();
  }

  private RaceRun race(long id) {
    if (session.get().sweep(id).acting() instanceof RaceRun race) {
      return race;
    }
    throw ApiException.validation("The current step of the sweep is not 'actions'");
  }

  private static ApiException interrupted() {
    Thread.currentThread().interrupt();
    return ApiException.validation(TestSession.SWEEP_ENDED);
  }
}
