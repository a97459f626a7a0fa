package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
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

/// The admin operations of a [Sweep]. A client needs only this loop:
///
/// ```
/// StartSweep ─▶ action ─▶ CheckSweep ─▶ assertions ─▶ ContinueSweep ─▶ report
///                 ▲                                         │ not done
///                 └─────────────────────────────────────────┘
/// ```
///
/// @param session throws if the server has no test controls
record SweepOperations(Supplier<TestSession> session, RequestOperations requests) {
  static final String START = "StartSweep";
  static final String CONTINUE = "ContinueSweep";

  private static final int RUNS_DEFAULT = 100;
  private static final int RUNS_MAX = 10_000;

  private static final Structure.Builder STARTING = Structure.of("StartSweepInput");
  private static final Member<Integer> RUNS =
      STARTING.optional("MaxRuns", Shape.integer(1, RUNS_MAX));
  private static final Member<String> ONLY = STARTING.optional("Only", Shape.string());
  private static final Member<List<String>> SKIP =
      STARTING.optional(
          "Skip", Shape.list(Shape.enumeration(FaultKind.labels().toArray(String[]::new))));
  private static final Structure START_INPUT = STARTING.build();

  private static final Structure.Builder CHECKING = Structure.of("CheckSweepInput");
  private static final Member<Long> CHECKED = CHECKING.required("SweepId", Shape.number(1));
  private static final Structure CHECK_INPUT = CHECKING.build();

  private static final Structure.Builder CONTINUING = Structure.of("ContinueSweepInput");
  private static final Member<Long> CONTINUED = CONTINUING.required("SweepId", Shape.number(1));
  private static final Member<String> ERROR =
      CONTINUING.optional("Error", Shape.string()).sensitive();
  private static final Structure CONTINUE_INPUT = CONTINUING.build();

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation(START, START_INPUT, this::start),
        new JsonOperation("CheckSweep", CHECK_INPUT, this::check),
        new JsonOperation(CONTINUE, CONTINUE_INPUT, this::proceed));
  }

  private JsonOut start(Members in) {
    TestSession test = session.get();
    @Nullable String only = in.get(ONLY);
    Sweep sweep =
        test.startSweep(
            new Sweep.Options(
                in.get(RUNS, RUNS_DEFAULT),
                only == null ? null : Trial.parse(only),
                in.get(SKIP, List.of()).stream().map(FaultKind::of).toList()));
    return test.withWarnings(JsonOut.start().number("id", sweep.id()));
  }

  private JsonOut check(Members in) {
    session.get().sweep(in.need(CHECKED)).endAction();
    return JsonOut.start();
  }

  private JsonOut proceed(Members in, Permissions permissions) {
    TestSession test = session.get();
    Sweep sweep = test.sweep(in.need(CONTINUED));
    sweep.endRun(in.get(ERROR), test.log(), requests.visibility(permissions));
    test.continueSweep(sweep);
    JsonOut out = JsonOut.start().bool("done", sweep.isDone());
    if (sweep.isDone()) {
      SweepReport report = sweep.report();
      out.bool("passed", report.hasPassed())
          .number("runs", report.runs())
          .string("report", report.text());
      if (report.hasPassed()) {
        report.omissions().forEach(test::warn);
      }
    }
    return test.withWarnings(out);
  }
}
