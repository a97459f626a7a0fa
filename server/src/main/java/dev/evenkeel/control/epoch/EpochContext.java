package dev.evenkeel.control.epoch;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.Epoch;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.cluster.message.UpgradeMessage;
import dev.evenkeel.control.membership.Hosts;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.membership.StorageNodeClient;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.service.archive.TimelineWriters;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// What the classes of this package share in one process. Methods block.
///
/// @param archive null unless the archive is outside the data directory
public record EpochContext(
    Environment environment,
    EpochOptions options,
    RegionView region,
    SystemTable system,
    RegionHistory history,
    Hosts hosts,
    TransferStore transfers,
    @Nullable ObjectStore archive,
    boolean isMultiProcess) {
  /// A process must start without its archive. The archiver repeats the check later.
  private static final Duration ARCHIVE_WAIT = Duration.ofSeconds(3);

  Catalogue catalogue() {
    return region.catalogue();
  }

  Epoch epoch() {
    return Epoch.in(system).getOrElse(Epoch.FIRST);
  }

  /// Whether another storage node has passed its gate. Only such a node reports its versions.
  boolean hasRunningPeer() {
    List<Long> peers =
        region.localNodes().messenger().connected().stream()
            .filter(peer -> !region.zones().of(peer).isEmpty())
            .toList();
    return isMultiProcess
        && new StorageNodeClient(region.localNodes())
            .send(peers, new UpgradeMessage.GetVersions()).values().stream()
                .anyMatch(response -> response.join() instanceof UpgradeMessage.Versions);
  }

  /// Returns the runs that have claimed a timeline, or nothing if the archive does not respond.
  Optional<List<String>> writersOf(String timeline) {
    if (archive == null) {
      return Optional.of(List.of());
    }
    CompletableFuture<Optional<List<String>>> writers = new CompletableFuture<>();
    var timer = environment.tasks().after(ARCHIVE_WAIT, () -> writers.complete(Optional.empty()));
    environment
        .tasks()
        .fork(
            "timeline-writers",
            () -> {
              try {
                writers.complete(Optional.of(TimelineWriters.in(archive, timeline)));
              } catch (IOException _) {
                writers.complete(Optional.empty());
              }
            });
    Optional<List<String>> result = writers.join();
    timer.cancel();
    return result;
  }
}
