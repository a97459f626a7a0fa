package dev.evenkeel.control.jobs;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.platform.task.CrashGuard;
import dev.evenkeel.platform.task.JobMeters.Reading;
import dev.evenkeel.platform.task.Work;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows operators the work that the [CrashGuard] of a node has paused. A pause travels between
/// nodes as a reading, with the crashes as `doneBytes` and its end as `sinceMillis`.
public final class CrashPauses {
  private static final String REMEDY =
      "check the node's log and --memory, then resume with 'evenkeel jobs --pace normal'";

  private final List<Pause> pauses = new ArrayList<>();

  record Pause(Work work, int node, long crashes, long untilMillis) {
    String reason() {
      return CrashGuard.Pause.describe(work, crashes, "node " + node) + "; " + REMEDY;
    }

    boolean stops(JobStatus job) {
      return job.state().isOpen() && workOf(job.kind()).contains(work);
    }
  }

  CrashPauses(Map<String, Reading> readings, Collection<Integer> nodes) {
    for (int node : nodes) {
      for (Work work : Work.values()) {
        @Nullable Reading reading = readings.get(meter(work, node));
        if (reading != null) {
          pauses.add(new Pause(work, node, reading.doneBytes(), reading.sinceMillis()));
        }
      }
    }
  }

  /// Returns the work that a kind of job needs, or none if an operator cannot pause that kind.
  static List<Work> workOf(String kind) {
    return switch (kind) {
      case "backup" -> List.of(Work.BACKUP);
      case "restore" -> List.of(Work.RESTORE, Work.REPLAY);
      case "export" -> List.of(Work.EXPORT, Work.REPLAY);
      case "import" -> List.of(Work.IMPORT, Work.RESTORE);
      case "bulk-put" -> List.of(Work.IMPORT);
      case "backfill" -> List.of(Work.INDEX_BACKFILL);
      case "scrub" -> List.of(Work.SCRUB, Work.REPLAY);
      default -> List.of();
    };
  }

  private static String meter(Work work, int node) {
    return "paused " + work.label() + " " + node;
  }

  static Stream<Reading> readings(CrashGuard guard, int node, long nowMillis) {
    return guard.pauses().stream()
        .map(each ->
            new Reading(
                meter(each.work(), node), each.crashes(), 0, nowMillis + each.left().toMillis()));
  }

  public static List<Symptom> symptoms(CrashGuard guard, String process) {
    return guard.pauses().stream()
        .map(each ->
            new Symptom(
                AlarmKind.JOB_PAUSED,
                process + " " + each.work().label(),
                CrashGuard.Pause.describe(each.work(), each.crashes(), process),
                "a job may have caused the crashes; " + REMEDY))
        .toList();
  }

  /// Returns the pause that stops a job the longest.
  Optional<Pause> of(JobStatus job) {
    return pauses.stream()
        .filter(each -> each.stops(job))
        .max(Comparator.comparingLong(Pause::untilMillis));
  }

  /// Returns the pauses of work that is not listed as a job, such as TTL.
  List<Pause> without(List<JobStatus> jobs) {
    return pauses.stream().filter(each -> jobs.stream().noneMatch(each::stops)).toList();
  }
}
