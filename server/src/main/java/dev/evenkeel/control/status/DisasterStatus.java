package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.model.Durations;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.service.archive.ArchiveOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reports what the loss of all nodes would cost, in the status and the metrics. Does not block.
///
/// @param options null if this process has no archive
public record DisasterStatus(
    ArchiveStatus archive,
    RecoveryPoint point,
    BackupAges backups,
    Zones zones,
    @Nullable ArchiveOptions options) {

  private enum Extent {
    /// At most the writes of some seconds.
    BOUNDED,
    /// Some group has no confirmation, or cannot be restored.
    UNKNOWN,
    /// There is no archive, or only the default one. That is lost with the data directory, and does
    /// not hold the catalogue.
    EVERYTHING
  }

  private Extent extent(RecoveryPoint.Loss loss) {
    if (loss.seconds().isPresent()) {
      return Extent.BOUNDED;
    }
    if (options == null ? hasNoArchive() : !options.archivesAll()) {
      return Extent.EVERYTHING;
    }
    return Extent.UNKNOWN;
  }

  /// A router may lack the setting, so only a storage node shows that the cluster has no archive.
  private boolean hasNoArchive() {
    LocalNodes nodes = archive.nodes();
    return archive.all().isEmpty()
        && Stream.concat(Stream.of(nodes.self()), nodes.messenger().connected().stream())
            .anyMatch(node -> !zones.of(node).isEmpty());
  }

  /// Reports an archive that has fallen behind. Its requests may hang, or a group may have no
  /// leader, and then no node reports an error.
  List<Problem> problems() {
    RecoveryPoint.Loss loss = point.loss();
    Extent extent = extent(loss);
    if (!loss.isExcessive() || (extent != Extent.BOUNDED && extent != Extent.UNKNOWN)) {
      return List.of();
    }
    return List.of(
        new Problem(
            "recovery point",
            "behind",
            (extent == Extent.BOUNDED
                    ? "a disaster would lose up to "
                        + Durations.inWords(loss.seconds().orElseThrow())
                        + " of writes"
                    : "a disaster could lose whole tables, because some partitions are not known to be archived")
                + ": check that every partition has a leader, and that every node can write to the archive",
            "the archive has caught up"));
  }

  /// Returns everything that impairs the archive, with each distinct problem of the nodes.
  List<String> warnings() {
    List<String> warnings = new ArrayList<>(archive.nodeProblems());
    Stream.concat(archive.nodesWithout(zones).stream(), problems().stream())
        .forEach(each -> warnings.add(each.message()));
    return warnings;
  }

  StatusReport.Disaster describe() {
    RecoveryPoint.Loss loss = point.loss();
    return new StatusReport.Disaster(
        extent(loss).name().toLowerCase(Locale.ROOT).replace('_', '-'),
        loss.seconds().isPresent() ? loss.seconds().getAsLong() : null,
        !warnings().isEmpty());
  }

  void registerGauges(Telemetry telemetry) {
    telemetry.gauge(
        "disaster.loss.seconds",
        "The most seconds of writes that losing all nodes would cost; infinite without a bound.",
        this::lossSeconds);
    telemetry.collect("backups", backups::metrics);
  }

  private double lossSeconds() {
    RecoveryPoint.Loss loss = point.loss();
    return switch (extent(loss)) {
      case BOUNDED -> (double) loss.seconds().orElseThrow();
      case UNKNOWN, EVERYTHING -> Double.POSITIVE_INFINITY;
    };
  }
}
