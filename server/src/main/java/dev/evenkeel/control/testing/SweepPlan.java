package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Selects the faults that AWS could return for each request of a test.
final class SweepPlan {
  /// The faults of a sweep. Those that the SDKs do not hide come first, in case of a limit.
  static final List<FaultKind> KINDS =
      List.of(
          FaultKind.ERROR_AFTER_WRITE,
          FaultKind.UNPROCESSED,
          FaultKind.SHORT_PAGE,
          FaultKind.INDEX_LAG,
          FaultKind.STALE_READ,
          FaultKind.CONFLICT,
          FaultKind.ERROR,
          FaultKind.THROTTLE);

  private final Set<String> inTransactions = new HashSet<>();

  /// The tables that earlier requests have written.
  private final Set<String> written = new HashSet<>();

  private SweepPlan() {}

  /// Returns the trials, with the first request to each target first. A loop of equal requests then
  /// cannot use up the limit.
  ///
  /// @param calls the requests of a run without faults, in the order of their arrival
  static List<Trial> of(List<RecordedCall> calls) {
    SweepPlan plan = new SweepPlan();
    calls.stream()
        .filter(SweepPlan::isTransaction)
        .forEach(call -> plan.inTransactions.addAll(call.tables()));
    Map<Trial.Target, Integer> positions = new HashMap<>();
    List<Trial> trials = new ArrayList<>();
    for (RecordedCall call : calls) {
      Trial.Target target = Trial.Target.of(call);
      int position = positions.merge(target, 1, Integer::sum);
      KINDS.stream()
          .filter(kind -> plan.isPossible(kind, call))
          .forEach(kind -> trials.add(new Trial(target, position, kind)));
      if (plan.isPossible(FaultKind.ERROR_AFTER_WRITE, call)) {
        plan.written.addAll(call.tables());
      }
    }
    trials.sort(
        Comparator.comparingInt(Trial::position)
            .thenComparingInt(trial -> KINDS.indexOf(trial.kind())));
    return trials;
  }

  private boolean isPossible(FaultKind kind, RecordedCall call) {
    return call.wasExposed(kind)
        && switch (kind) {
          case ERROR_AFTER_WRITE -> call.hasSucceeded();
          case INDEX_LAG -> !Collections.disjoint(written, call.tables());
          case STALE_READ ->
              !Collections.disjoint(written, call.tables())
                  && !call.wasExposed(FaultKind.INDEX_LAG);
          case CONFLICT -> !Collections.disjoint(inTransactions, call.tables());
          default -> true;
        };
  }

  private static boolean isTransaction(RecordedCall call) {
    return call.operation().contains("Transact");
  }
}
