package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.advice.Advice;
import dev.evenkeel.data.advice.TestRecord;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The admin operations that show the recorded requests, and the advice that follows from them.
///
/// @param session throws if the server has no test controls
record RequestOperations(Supplier<TestSession> session, Catalogue catalogue) {
  private static final String READ_ALL = "dynamodb:Scan";
  private static final int TEST_CHARS_MAX = 300;

  static final String REPORT_OUTCOME = "ReportOutcome";

  private static final Structure.Builder LIST = Structure.of("ListRequestsInput");
  private static final Member<Long> AFTER = LIST.optional("After", Shape.number(0));
  private static final Member<Integer> LIMIT =
      LIST.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
  private static final Structure LIST_INPUT = LIST.build();

  private static final Structure.Builder REPORT = Structure.of("ReportOutcomeInput");
  private static final Member<Boolean> FAILED = REPORT.optional("Failed", Shape.bool());
  private static final Member<String> TEST = REPORT.optional("Test", Shape.string());
  private static final Structure REPORT_INPUT = REPORT.build();

  private static final Structure.Builder ADVICE = Structure.of("GetAdviceInput");
  private static final Member<List<String>> ACCEPT =
      ADVICE.optional("Accept", Shape.list(Shape.string()));
  private static final Member<Boolean> POLICY = ADVICE.optional("LeastPolicy", Shape.bool());
  private static final Member<String> FUNCTION = ADVICE.optional("Function", Shape.string());
  private static final Structure ADVICE_INPUT = ADVICE.build();

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation("ListRequests", LIST_INPUT, this::list),
        new JsonOperation(REPORT_OUTCOME, REPORT_INPUT, this::report),
        new JsonOperation("GetAdvice", ADVICE_INPUT, this::advise));
  }

  private JsonOut list(Members in, Permissions permissions) {
    RequestLog log = session.get().log();
    return JsonOut.of(
        log.after(
            in.get(AFTER, log.beforeReset()),
            in.get(LIMIT, Integer.MAX_VALUE),
            visibility(permissions)));
  }

  /// A launcher reports the end of a test, and receives what the runner should print.
  private JsonOut report(Members in, Permissions permissions) {
    TestSession test = session.get();
    long before = test.log().onTestEnd();
    List<String> lines =
        in.get(FAILED, false) ? test.log().lines(before, visibility(permissions)) : List.of();
    test.onTestEnd();
    String name = PlainText.line(PlainText.cut(in.get(TEST, Advisor.UNNAMED), TEST_CHARS_MAX));
    TestRecord record = test.advisor().endTest(name);
    boolean hasRecord = !record.isEmpty() && mayReadAll(permissions);
    return test.withWarnings(
        JsonOut.start()
            .strings("requests", lines)
            .string("record", hasRecord ? JsonTree.write(record) : null));
  }

  private JsonOut advise(Members in, Permissions permissions) {
    Advice advice = session.get().advisor().advice();
    if (!mayReadAll(permissions)) {
      throw ApiException.of(
          ApiException.Kind.ACCESS_DENIED,
          "Advice shows the requests to all tables, so it needs " + READ_ALL + " on all of them");
    }
    Advice.Report report = advice.report(in.get(ACCEPT, List.of()));
    return JsonOut.start()
        .number("findings", report.findings())
        .string("report", report.text())
        .string("policy", in.get(POLICY, false) ? advice.policy(in.get(FUNCTION)) : null);
  }

  private boolean mayReadAll(Permissions permissions) {
    return permissions.allows(READ_ALL, null)
        && catalogue.tables().stream()
            .filter(each -> !each.isInternal())
            .allMatch(table -> permissions.allows(READ_ALL, table.name()));
  }

  /// A request can contain any item of its tables, so the caller must be allowed to scan them. A
  /// request that names no table could be meant for any.
  Predicate<RecordedCall> visibility(Permissions permissions) {
    Map<String, Boolean> known = new HashMap<>();
    Predicate<String> mayRead =
        table -> known.computeIfAbsent(table, _ -> permissions.allows(READ_ALL, table));
    boolean mayReadAll = mayReadAll(permissions);
    return call -> call.tables().isEmpty() ? mayReadAll : call.tables().stream().allMatch(mayRead);
  }
}
