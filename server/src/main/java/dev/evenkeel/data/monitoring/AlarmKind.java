package dev.evenkeel.data.monitoring;

import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The alarms that the cluster can raise. Each has a section in `docs/operate/alarms.md`.
public enum AlarmKind {
  REGION_UNAVAILABLE("RegionUnavailable", true, 25),
  ERROR_BUDGET_BURN("ErrorBudgetBurn", true, 0),
  ERROR_BUDGET_SLOW_BURN("ErrorBudgetSlowBurn", false, 0),
  /// Pending for longer than one burst of slow requests stays in the windows that the rule reads.
  HIGH_LATENCY("HighLatency", true, 660),
  CANARY_FAILING("CanaryFailing", true, 20),
  CANARY_SILENT("CanarySilent", false, 0),
  RECOVERED_TWICE("RecoveredTwice", true, 0),
  SCRUB_FINDING("ScrubFinding", true, 0),
  ARCHIVE_PROBLEM("ArchiveProblem", true, 300),
  BACKUP_MISSED("BackupMissed", false, 0),
  UNDER_REPLICATED("UnderReplicated", false, 600),
  DISK_FULL("DiskFull", true, 60),
  DISK_SPACE_LOW("DiskSpaceLow", false, 300),
  HEAP_NEARLY_FULL("HeapNearlyFull", true, 120),
  CLOCK_SKEW("ClockSkew", false, 300),

  /// It pages, because data is deleted early unless somebody corrects the clock within a day.
  CLOCK_JUMPED("ClockJumped", true, 60),
  CERTIFICATE_EXPIRING("CertificateExpiring", false, 0),
  TASK_FAILING("TaskFailing", false, 600),
  JOB_PAUSED("JobPaused", false, 5),
  REPLICATION_STALLED("ReplicationStalled", true, 120),
  REPLICA_DAMAGE("ReplicaDamage", true, 0),
  REPLICA_UNVERIFIED("ReplicaUnverified", false, 0),
  TRIGGER_STALLED("TriggerStalled", false, 0),
  /// Raised only on request. It pages, so that it takes the route of a real page.
  TEST_PAGE("TestPage", true, 0);

  private final String label;
  private final boolean pages;
  private final int pendingSeconds;

  AlarmKind(String label, boolean pages, int pendingSeconds) {
    this.label = label;
    this.pages = pages;
    this.pendingSeconds = pendingSeconds;
  }

  /// Returns null for an alarm of a later release.
  public static @Nullable AlarmKind named(String label) {
    return Stream.of(values()).filter(each -> each.label.equals(label)).findFirst().orElse(null);
  }

  public String label() {
    return label;
  }

  /// Whether the alarm needs attention immediately.
  public boolean pages() {
    return pages;
  }

  /// Returns how long a symptom must last before the alarm is raised.
  public Duration pending() {
    return Duration.ofSeconds(pendingSeconds);
  }
}
