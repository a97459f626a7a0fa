package dev.evenkeel.control.jobs;

import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.message.JobMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.JobMeters.Reading;
import dev.evenkeel.replication.replica.Preload;
import dev.evenkeel.replication.replica.Rebuild;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.index.Propagator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads this process's progress in all jobs, and collects that of the other nodes.
public record NodeProgress(
    RegionView region, BackgroundScheduler scheduler, Propagator propagator, Tasks tasks)
    implements MessageHandler<JobMessage> {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  static String rebuildMeter(int node) {
    return "rebuild " + node;
  }

  @Override
  public void onRequest(long from, JobMessage request, Consumer<NodeMessage> respond) {
    if (!(request instanceof JobMessage.GetReadings)) {
      throw unexpected(request);
    }
    tasks.fork(
        "job-progress",
        () -> respond.accept(new JobMessage.Readings(List.copyOf(sum(local()).values()))));
  }

  /// Returns the sums of all nodes that respond, by meter. Blocks.
  Map<String, Reading> collect() {
    LocalNodes nodes = region.localNodes();
    List<CompletableFuture<CallOutcome<NodeMessage>>> calls = new ArrayList<>();
    for (long peer : nodes.messenger().connected()) {
      if (nodes.size() == 1
          && !region.zones().of(peer).isEmpty()
          && nodes.first().isReachable(peer)) {
        calls.add(new CompletableFuture<>());
        nodes
            .messenger()
            .call(peer, new JobMessage.GetReadings(), TIMEOUT, calls.getLast()::complete);
      }
    }
    List<Reading> all = local();
    for (CompletableFuture<CallOutcome<NodeMessage>> call : calls) {
      if (call.join()
          instanceof CallOutcome.Responded<NodeMessage>(JobMessage.Readings(var readings))) {
        all.addAll(readings);
      }
    }
    return sum(all);
  }

  private static Map<String, Reading> sum(List<Reading> readings) {
    return readings.stream()
        .collect(Collectors.toMap(Reading::job, each -> each, Reading::plus, TreeMap::new));
  }

  private List<Reading> local() {
    List<Reading> all =
        new ArrayList<>(Stream.concat(scheduler.meters().read(), propagator.backfilled()).toList());
    CrashPauses.readings(
            scheduler.crashes(),
            NodeIdentity.node(region.localNodes().self()),
            region.peers().time().wallMillis())
        .forEach(all::add);
    for (StorageNode node : region.localNodes()) {
      all.addAll(NodeWaits.readings(node, region.zones(), region.peers().time().wallMillis()));
      List<Rebuild> rebuilds = new ArrayList<>();
      for (StorageReplica replica : node.replicas()) {
        @Nullable Table table = region.catalogue().owner(replica.partition().table());
        if (table != null && table.isLoading()) {

          all.add(
              new Reading(
                  JobStatus.Amount.loadMeter(table.id()), Preload.shareOfLoadedBytes(replica)));
        } else {
          Optional.ofNullable(Rebuild.of(replica)).ifPresent(rebuilds::add);
        }
      }
      rebuilds.stream()
          .filter(Rebuild::isRunning)
          .mapToLong(Rebuild::sinceMillis)
          .min()
          .ifPresent(since ->
              all.add(
                  new Reading(
                      rebuildMeter(NodeIdentity.node(node.self())),
                      rebuilds.stream().mapToLong(Rebuild::doneBytes).sum(),
                      rebuilds.stream().mapToLong(Rebuild::totalBytes).sum(),
                      since)));
    }
    return all;
  }
}
