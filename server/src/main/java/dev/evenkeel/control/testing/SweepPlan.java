package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.monitoring.DataOperations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Selects the faults that AWS could return for each request of a test.
final class SweepPlan {
  /// The items that the test has written before the action.
  private final List<KeyScope> earlier;

  /// The items on which a request can meet a write transaction.
  private final Set<KeyScope> transacted = new LinkedHashSet<>();

  /// The items that the action has written so far.
  private final Set<KeyScope> written = new LinkedHashSet<>();

  private SweepPlan(List<WriteHistory.Entry> history) {
    this.earlier = history.stream().map(WriteHistory.Entry::item).toList();
    history.stream()
        .filter(WriteHistory.Entry::isTransacted)
        .forEach(entry -> transacted.add(entry.item()));
  }

  /// Returns the trials, with the first request to each target first. A loop of equal requests then
  /// cannot use up the limit.
  ///
  /// @param run a run without faults
  /// @param calls the requests of its action, in the order of their arrival
  /// @param previous the requests of an earlier run without faults
  static List<Trial> of(FaultRun run, List<RecordedCall> calls, List<RecordedCall> previous) {
    SweepPlan plan = new SweepPlan(run.start().earlier());
    // No other transaction can use a key that differs in each run.
    Set<KeyScope> repeated = new HashSet<>(transactedBy(previous));
    repeated.addAll(plan.earlier);
    transactedBy(calls).stream().filter(repeated::contains).forEach(plan.transacted::add);

    Map<Trial.Target, Integer> positions = new HashMap<>();
    List<Trial> trials = new ArrayList<>();
    for (RecordedCall call : calls) {
      // A request that is malformed or denied never reaches the run, and has no position.
      if (!DataOperations.contains(call.operation()) || !call.wasExposed(FaultKind.ERROR)) {
        continue;
      }
      Trial.Target target = Trial.Target.of(call);
      int position = positions.merge(target, 1, Integer::sum);
      Stream.of(TrialKind.values())
          .filter(kind -> plan.isPossible(kind, call))
          .forEach(kind -> trials.add(new Trial(target, position, kind)));
      if (call.hasWritten()) {
        plan.written.addAll(call.footprint().writes());
      }
    }
    run.functions().forEach(function -> trials.add(Trial.redelivery(function)));
    run.start().expiredTables().stream()
        .filter(table -> calls.stream().anyMatch(call -> call.tables().contains(table)))
        .forEach(table -> trials.add(Trial.noExpiry(table)));
    trials.sort(Comparator.comparingInt(Trial::position).thenComparing(Trial::kind));
    return trials;
  }

  private static List<KeyScope> transactedBy(List<RecordedCall> calls) {
    return calls.stream()
        .filter(RecordedCall::isWriteTransaction)
        .flatMap(call -> call.footprint().all())
        .toList();
  }

  private boolean isPossible(TrialKind kind, RecordedCall call) {
    boolean isOfIndex = call.wasExposed(FaultKind.INDEX_LAG);
    return call.wasExposed(kind.fault())
        && switch (kind) {
          case ERROR_AFTER_WRITE, CRASH_AFTER_WRITE, CRASH_AFTER_WRITE_REPEAT ->
              call.hasSucceeded();
          case REORDER -> call.response().items() > 1;
          case INDEX_LAG -> touches(call, written);
          case STALE_READ -> !isOfIndex && touches(call, written);
          case EARLIER_INDEX_LAG -> touches(call, earlier);
          case EARLIER_STALE_READ -> !isOfIndex && touches(call, earlier);
          case CONFLICT -> touches(call, transacted);
          default -> true;
        };
  }

  private static boolean touches(RecordedCall call, Collection<KeyScope> items) {
    return items.stream().anyMatch(call.footprint()::touches);
  }
}
