package dev.evenkeel.control.monitor;

import dev.evenkeel.control.alarm.Blame;
import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.control.alarm.CanaryRules;
import dev.evenkeel.control.alarm.Inhibition;
import dev.evenkeel.control.alarm.OperationalRules;
import dev.evenkeel.control.availability.LiveReports;
import dev.evenkeel.control.availability.WindowRecord;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.telemetry.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The symptoms that a monitor finds at one time.
///
/// @param isComplete whether all rules could be evaluated
/// @param blame the process that clients' failures point to, if any
record Evaluation(List<Symptom> symptoms, boolean isComplete, @Nullable Blame blame) {
  /// Applies all rules. Does not block.
  ///
  /// @param health the operational symptoms
  static Evaluation of(
      OperationalRules.Findings health,
      LiveReports live,
      HistoryKeeper history,
      AlarmState alarms,
      BudgetRules rules,
      long nowMillis) {
    List<Symptom> symptoms = new ArrayList<>(health.symptoms());
    List<PathCounts> paths = live.paths();
    @Nullable Blame blame =
        health.outage() == null ? Blame.of(paths, live.endpoints()).orElse(null) : null;
    @Nullable String suspicion = blame == null ? health.outage() : blame.cause();
    long window = WindowSegment.windowOf(nowMillis);
    List<WindowSegment> segments = live.segments();
    SortedMap<Series, Tally> recent = BudgetRules.recent(segments, window);
    boolean isComplete = health.isKnown();
    for (String table : BudgetRules.watched(recent, alarms)) {
      @Nullable SortedMap<Long, WindowRecord> stored = history.cached(table);
      if (stored == null) {
        isComplete = false;
      } else {
        SortedMap<Long, WindowRecord> records = WindowRecord.merge(stored, segments, table);
        LongPredicate burnsAfter =
            millis ->
                rules
                    .burn(
                        table,
                        new TreeMap<>(records.tailMap(WindowSegment.windowOf(millis) + 1)),
                        window,
                        null)
                    .filter(each -> each.is(AlarmKind.ERROR_BUDGET_BURN))
                    .isPresent();
        rules
            .burn(table, records, window, suspicion)
            .map(burn -> Inhibition.markAftermath(burn, alarms, burnsAfter))
            .ifPresent(symptoms::add);
      }
    }
    symptoms.addAll(rules.latency(recent));
    if (health.isKnown()) {
      // Without a verdict, this monitor may be the one that is cut off. The outage has its own
      // alarm.
      List<PathCounts> served =
          paths.stream()
              .filter(each -> each.hasWrongValue() || !live.isWithdrawn(each.key().endpoint()))
              .toList();
      symptoms.addAll(CanaryRules.failing(served, suspicion));
      symptoms.addAll(
          CanaryRules.silent(live.canaries(), alarms, nowMillis, live.forgottenMillis()));
      symptoms.addAll(live.symptoms());
      symptoms.addAll(ofAbsentNodes(alarms, live, history));
    }
    return new Evaluation(symptoms, isComplete, blame);
  }

  /// The alarms of a node stay as they are while the node is down, because nothing checks it.
  private static List<Symptom> ofAbsentNodes(
      AlarmState alarms, LiveReports live, HistoryKeeper history) {
    SortedSet<String> absent = history.expected();
    absent.removeAll(live.processes());
    return alarms.firing().stream()
        .map(Alarm::symptom)
        .filter(
            each -> absent.stream().anyMatch(node -> (each.subject() + " ").startsWith(node + " ")))
        .toList();
  }
}
