package dev.evenkeel.control.alarm;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.CanaryStatus;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.data.monitoring.Symptom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rules for failing and silent canaries. Performs no I/O.
public final class CanaryRules {
  private static final int FAILURES_MIN = 3;

  /// Longer than a restart of the canary's machine.
  private static final long SILENT_MILLIS = Duration.ofMinutes(3).toMillis();

  private static final String CANARY = "canary ";

  private static final String WRONG_VALUE =
      "the database returned wrong data; run 'evenkeel scrub', and report it as a bug";

  private CanaryRules() {}

  /// Whether the symptom raises its alarm without the usual wait. A wrong value is counted for only
  /// [PathCounts#PERIOD], so waiting could miss it.
  static boolean isConclusive(Symptom symptom) {
    return symptom.cause().equals(WRONG_VALUE);
  }

  /// Returns a symptom for each endpoint on which at least a quarter of a canary's probes fail. The
  /// share is below a third, which is what one bad leader among three nodes causes.
  ///
  /// @param suspicion the likely cause, if one is known
  public static List<Symptom> failing(List<PathCounts> paths, @Nullable String suspicion) {
    List<PathCounts> cells =
        PathCounts.sum(
            paths.stream().filter(each -> !each.key().canary().isEmpty()),
            PathCounts.Key::withoutLeader);
    SortedMap<String, List<PathCounts>> byEndpoint = new TreeMap<>();
    cells.forEach(cell ->
        byEndpoint.computeIfAbsent(cell.key().endpoint(), _ -> new ArrayList<>()).add(cell));
    List<Symptom> symptoms = new ArrayList<>();
    byEndpoint.forEach((endpoint, all) -> {
      List<PathCounts> failing =
          isFailing(all.stream().reduce(PathCounts::plus).orElseThrow())
              ? all.stream().filter(cell -> cell.failures() > 0).toList()
              : all.stream().filter(CanaryRules::isFailing).toList();
      if (!failing.isEmpty()) {
        String cause =
            failing.size() < all.size()
                ? "other canaries reach this endpoint; check the network on this path"
                : "no canary works with this endpoint; check it and 'evenkeel status'";
        symptoms.add(
            new Symptom(
                AlarmKind.CANARY_FAILING,
                "endpoint " + endpoint.replaceFirst(".*://", ""),
                failing.stream().map(CanaryRules::summary).collect(Collectors.joining("; ")),
                failing.stream().anyMatch(PathCounts::hasWrongValue)
                    ? WRONG_VALUE
                    : Objects.requireNonNullElse(suspicion, cause)));
      }
    });
    return symptoms;
  }

  private static boolean isFailing(PathCounts cell) {
    return cell.hasWrongValue()
        || (cell.failures() >= FAILURES_MIN && 4 * cell.failures() >= cell.requests());
  }

  private static String summary(PathCounts cell) {
    return cell.failures()
        + " of "
        + cell.requests()
        + " probes from "
        + cell.key().sender()
        + " failed ("
        + cell.cause()
        + ")";
  }

  /// Returns a symptom for each canary that has stopped reporting without shutting down. A monitor
  /// that has never received a report from it keeps the existing alarm.
  public static List<Symptom> silent(
      List<CanaryStatus> canaries, AlarmState alarms, long nowMillis, long forgottenMillis) {
    SortedMap<String, Symptom> symptoms = new TreeMap<>();
    for (Alarm alarm : alarms.firing()) {
      if (alarm.symptom().is(AlarmKind.CANARY_SILENT)
          && nowMillis - alarm.sinceMillis() < forgottenMillis) {
        symptoms.put(alarm.symptom().subject(), alarm.symptom());
      }
    }
    for (CanaryStatus canary : canaries) {
      String subject = CANARY + canary.name();
      symptoms.remove(subject);
      if (!canary.hasStopped() && nowMillis - canary.millis() > SILENT_MILLIS) {
        symptoms.put(
            subject,
            new Symptom(
                AlarmKind.CANARY_SILENT,
                subject,
                subject + " has not reported since " + Alarm.time(canary.millis()),
                "it has crashed, or cannot reach any endpoint"));
      }
    }
    return List.copyOf(symptoms.values());
  }
}
