package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/// Logs and counts archive integrity violations.
final class ArchiveFaults {
  private static final System.Logger LOGGER = System.getLogger(ArchiveFaults.class.getName());

  private final Probes probes;
  private final ArchiveRecords records;
  private final AtomicReference<String> unraised = new AtomicReference<>("");
  private final Map<Kind, Counter> counters = new EnumMap<>(Kind.class);

  enum Kind {
    /// Entries that were never archived no longer exist on any replica, or the clock was set back.
    GAP("gap"),
    /// The archive lost entries that a replica still had.
    HOLE("hole"),
    /// Archived entries differ from a replica's entries.
    MISMATCH("mismatch"),
    /// A partition rebuilt from the archive differs from the stored data.
    REHEARSAL("rehearsal"),
    /// The archive held another history, so a new timeline was started.
    TIMELINE("timeline"),
    /// An audit found a missing or corrupt object.
    AUDIT("audit");

    private final String label;

    Kind(String label) {
      this.label = label;
    }
  }

  ArchiveFaults(ArchiveContext context) {
    Telemetry telemetry = context.telemetry();
    this.records = context.records();
    this.probes = telemetry.probes();
    for (Kind kind : Kind.values()) {
      counters.put(
          kind,
          telemetry.counter(
              "archive.faults",
              "Gaps in the archive and mismatches with stored data.",
              "kind",
              kind.label));
    }
  }

  /// Reports a fault, and shows it in the status of every node. Blocks.
  void alarm(Kind kind, String message) {
    report(kind, message);
    unraised.set(message);
    raisePending();
  }

  /// Stores the latest alarm if an earlier attempt has failed. Blocks.
  void raisePending() {
    String message = Objects.requireNonNull(unraised.get());
    if (!message.isEmpty()) {
      try {
        records.raiseAlarm(message);
        unraised.compareAndSet(message, "");
      } catch (ApiException _) {
        // The catalogue is unavailable, which must not stop archiving.
      }
    }
  }

  void report(Kind kind, String message) {
    count(kind);
    LOGGER.log(System.Logger.Level.ERROR, message);
  }

  void count(Kind kind) {
    probes.hit("archive.fault-" + kind.label);
    Objects.requireNonNull(counters.get(kind)).increment();
  }
}
