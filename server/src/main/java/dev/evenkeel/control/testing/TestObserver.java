package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.advice.Mistake;
import dev.evenkeel.data.advice.TestRecord;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.Principal;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/// Collects the mistakes, capacity and permissions that the requests of one test show. A false
/// finding costs more trust than a missed one, so each rule is narrow. Not thread-safe.
final class TestObserver {
  private static final int ENTRIES_MAX = 1_000;
  private static final int FAILURES_MIN = 2;

  /// The epoch seconds from 2001 to 2100. A multiple outside them is probably a marker for "never".
  private static final double SECONDS_MIN = 1e9;

  private static final double SECONDS_MAX = 4.1e9;

  /// What a request ran against.
  ///
  /// @param database stands for the database, which a reset replaces
  record Setting(Object database, Catalogue catalogue, FunctionRoles roles) {}

  private record Need(String function, String action, String arn) {}

  private record Failures(int count, String reason) {}

  /// The request for each finding's name.
  private final Map<String, String> findings = new TreeMap<>();

  private final Set<Need> needs = new LinkedHashSet<>();
  private final LostUpdates lostUpdates = new LostUpdates();

  /// The first pages that ended early and were not followed, by table and index.
  private final Map<String, RecordedCall> openPages = new TreeMap<>();

  /// The consecutive failures of each function.
  private final Map<String, Failures> failures = new TreeMap<>();

  private long readHalves;
  private long writeHalves;

  /// An injected fault explains the failures of a function.
  private boolean hasFaults;

  void onResponse(Setting setting, RecordedCall call, CallEffects effects) {
    readHalves += call.readHalves();
    writeHalves += call.writeHalves();
    addNeeds(setting, call, effects);
    if (call.isStruck()) {
      hasFaults = true;
    } else if (call.hasSucceeded()) {
      lostUpdates.onResponse(setting.database, call, effects);
      effects.changes().forEach(change -> checkExpiry(setting.catalogue, call, change.write()));
    }
    checkPage(call, effects.request);
  }

  void addNeeds(Setting setting, RecordedCall call, CallEffects effects) {
    for (Access access : effects.accesses) {
      if (needs.size() < ENTRIES_MAX
          && needs.add(new Need(call.function(), access.action(), access.resource()))
          && call.index() != null
          && access.resource().contains("/index/")) {
        checkIndex(setting.roles, call, access);
      }
    }
  }

  void onInvoked(String function, @Nullable String failure) {
    if (failure == null) {
      failures.remove(function);
    } else {
      failures.merge(
          function, new Failures(1, failure), (old, _) -> new Failures(old.count + 1, failure));
    }
  }

  private void checkIndex(FunctionRoles roles, RecordedCall call, Access access) {
    Principal caller = call.principal();
    if (caller.isRoot()
        ? roles.allowOnlyTable(access)
        : !call.hasSucceeded() && FunctionRoles.allowsOnlyTable(caller, access)) {
      add(findings, Mistake.INDEX_NOT_ALLOWED, call.tables().getFirst(), call::text);
    }
  }

  private void checkExpiry(Catalogue catalogue, RecordedCall call, ItemWrite write) {
    @Nullable Table table = catalogue.find(write.table().name());
    @Nullable String attribute = table == null ? null : ExpiredItems.attribute(table);
    if (attribute == null) {
      return;
    }
    @Nullable AttributeValue value =
        switch (write.change()) {
          case ItemWrite.Change.Put(var item) -> item.get(attribute);
          case ItemWrite.Change.Modify(var update) -> update.literals().get(attribute);
          default -> null;
        };
    if (value instanceof AttributeValue.S(var text)
        && !text.isEmpty()
        && Character.isDigit(text.charAt(0))) {
      add(findings, Mistake.TTL_AS_STRING, write.table().name(), call::text);
    } else if (value instanceof AttributeValue.N(var number)
        && DoubleStream.of(1e3, 1e6, 1e9)
            .map(factor -> number.doubleValue() / factor)
            .anyMatch(seconds -> seconds >= SECONDS_MIN && seconds <= SECONDS_MAX)) {
      add(findings, Mistake.TTL_IN_MILLISECONDS, write.table().name(), call::text);
    }
  }

  /// A page that has as many items as its `Limit` is complete. Code that has read a second page
  /// knows about pages, and may stop when it has enough.
  private void checkPage(RecordedCall call, Members request) {
    if (!call.response().hasMore() && openPages.isEmpty()) {
      return;
    }
    String source = call.tables() + "/" + call.index();
    if (request.find("ExclusiveStartKey") != null || request.find("NextToken") != null) {
      openPages.remove(source);
    } else if (call.response().hasMore()
        && DataOperations.contains(call.operation())
        && !call.isStruck()
        && openPages.size() < ENTRIES_MAX
        && !(request.find("Limit") instanceof Integer limit
            && (call.response().items() >= limit || "COUNT".equals(request.text("Select"))))) {
      openPages.put(source, call);
    }
  }

  private static void add(
      Map<String, String> findings, Mistake mistake, String subject, Supplier<String> request) {
    if (findings.size() < ENTRIES_MAX) {
      findings.computeIfAbsent(mistake.label() + ":" + subject, _ -> request.get());
    }
  }

  /// Returns what the requests so far show, if the test ends now.
  TestRecord toRecord(String test) {
    Map<String, String> all = new TreeMap<>(findings);
    lostUpdates
        .suspects()
        .forEach(each -> add(all, Mistake.LOST_UPDATE, each.table(), each.write()::text));
    openPages
        .values()
        .forEach(call -> add(all, Mistake.IGNORED_PAGE, call.tables().getFirst(), call::text));
    failures.forEach((function, failed) -> {
      if (failed.count >= FAILURES_MIN && !hasFaults) {
        add(
            all,
            Mistake.FAILING_TRIGGER,
            function,
            () -> "Invoke " + function + ": " + PlainText.line(failed.reason));
      }
    });
    return new TestRecord(
        test,
        RecordedCall.units(readHalves),
        RecordedCall.units(writeHalves),
        all.entrySet().stream()
            .map(it -> new TestRecord.Finding(it.getKey(), it.getValue()))
            .toList(),
        needs.stream()
            .filter(need -> need.action.startsWith("dynamodb:"))
            .map(TestObserver::permission)
            .distinct()
            .toList());
  }

  /// Only a deployment knows the label of a stream, or the ID of a backup or an export.
  private static TestRecord.Permission permission(Need need) {
    int table = need.arn.indexOf(":table/");
    String resource =
        table < 0
            ? "*"
            : need.arn.substring(table + 1).replaceFirst("^(table/[^/]+/(?!index/)\\w+/).*", "$1*");
    return new TestRecord.Permission(need.function, need.action, PlainText.line(resource));
  }
}
