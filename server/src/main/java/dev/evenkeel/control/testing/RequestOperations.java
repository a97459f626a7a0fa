package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.Table;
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

/// The admin operations that show the recorded requests.
///
/// @param session throws if the server has no test controls
record RequestOperations(Supplier<TestSession> session, Catalogue catalogue) {
  private static final String READ_ALL = "dynamodb:Scan";

  private static final Structure.Builder LIST = Structure.of("ListRequestsInput");
  private static final Member<Long> AFTER = LIST.optional("After", Shape.number(0));
  private static final Member<Integer> LIMIT =
      LIST.optional("Limit", Shape.integer(1, Integer.MAX_VALUE));
  private static final Structure LIST_INPUT = LIST.build();

  private static final Structure.Builder REPORT = Structure.of("ReportOutcomeInput");
  private static final Member<Boolean> FAILED = REPORT.optional("Failed", Shape.bool());
  private static final Structure REPORT_INPUT = REPORT.build();

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation("ListRequests", LIST_INPUT, this::list),
        new JsonOperation("ReportOutcome", REPORT_INPUT, this::report));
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
    test.faults().onTestEnd();
    long before = test.log().onTestEnd();
    List<String> lines =
        in.get(FAILED, false) ? test.log().lines(before, visibility(permissions)) : List.of();
    return test.withWarnings(JsonOut.start().strings("requests", lines));
  }

  /// A request can contain any item of its tables, so the caller must be allowed to scan them. A
  /// request that names no table could be meant for any.
  Predicate<RecordedCall> visibility(Permissions permissions) {
    Map<String, Boolean> known = new HashMap<>();
    Predicate<String> mayRead =
        table -> known.computeIfAbsent(table, _ -> permissions.allows(READ_ALL, table));
    boolean mayReadAll =
        permissions.allows(READ_ALL, null)
            && catalogue.tables().stream()
                .filter(each -> !each.isInternal())
                .map(Table::name)
                .allMatch(mayRead);
    return call -> call.tables().isEmpty() ? mayReadAll : call.tables().stream().allMatch(mayRead);
  }
}
