package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.catalogue.Job;
import dev.evenkeel.cluster.catalogue.Job.State;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Route;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.membership.Surveyor;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.time.Duration;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Advances jobs by one step, based on a snapshot of the region. A step only requests the next
/// change to a known configuration from a group's leader, so it is idempotent and safe to run
/// concurrently.
final class JobExecutor {
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(1);

  private final RegionView region;
  private final SortedMap<Long, Route> routes;
  private final Surveyor surveyor;
  private final NodeRegistry nodeRegistry;
  private final ScrubStore scrubs;
  private final Set<Long> connected;

  JobExecutor(
      RegionView region,
      SortedMap<Long, Route> routes,
      Surveyor surveyor,
      NodeRegistry nodeRegistry,
      ScrubStore scrubs) {
    this.scrubs = scrubs;
    this.nodeRegistry = nodeRegistry;
    this.surveyor = surveyor;
    this.region = region;
    this.routes = routes;
    this.connected = region.connected();
  }

  Job step(Job job) {
    return switch (job.kind()) {
      case MOVE -> move(job);
      case DRAIN -> drain(job);
      case REPAIR -> repair(job);
    };
  }

  private Job move(Job job) {
    Job.Subject subject = job.subject();
    @Nullable Route route = routes.get(subject.partition());
    if (route == null) {
      return job.ended(State.FAILED, "the partition no longer exists");
    }
    Configuration configuration = route.configuration();
    long from = RegionView.member(configuration, subject.from());
    long to = RegionView.member(configuration, subject.to());
    if (to != 0 && from == 0) {
      return configuration.isStorage(to)
          ? job.ended(State.DONE, job.purpose())
          : job.with(
              State.RUNNING, Math.max(job.done(), fetched(to, subject.partition())), job.purpose());
    }
    if (to != 0 || from == 0) {
      return job.ended(
          State.FAILED,
          to != 0
              ? "node " + subject.to() + " already received a replica by other means"
              : "node " + subject.from() + " no longer has a replica");
    }
    @Nullable String objection =
        region.rejectionReason(configuration, subject.from(), subject.to());
    if (objection != null) {
      return job.ended(State.FAILED, objection);
    }
    @Nullable String finding = scrubs.objectionToMoves(group -> group == subject.partition());
    if (finding != null) {
      return job.with(State.WAITING, job.done(), finding);
    }
    long target = region.steady(subject.to());
    if (target == 0) {
      return job.with(State.WAITING, job.done(), "node " + subject.to() + " is unreachable");
    }
    region.requestMove(subject.partition(), route, from, target);
    return job.with(State.RUNNING, job.done(), job.purpose());
  }

  /// Returns the bytes received so far by a replica that is being rebuilt. Blocks.
  private long fetched(long node, long group) {
    CompletableFuture<Long> bytes = new CompletableFuture<>();
    region
        .localNodes()
        .messenger()
        .call(
            node,
            new ReplicaMessage.Fetching(group),
            RPC_TIMEOUT,
            outcome ->
                bytes.complete(
                    outcome instanceof CallOutcome.Responded<NodeMessage>(var response)
                            && response instanceof ReplicaMessage.Fetched(long count)
                        ? count
                        : 0L));
    return bytes.join();
  }

  private Job drain(Job job) {
    int node = job.subject().from();
    // The job may be newer than this node's copy of the node list.
    nodeRegistry.refresh();
    if (!region.zones().published().leaving().contains(node)) {
      return job.ended(State.FAILED, "the drain was cancelled");
    }
    Job next = withRemaining(job, region.dependentGroups(surveyor.survey(), node));
    // The members of a group that has never had a leader are not reported.
    return next.state() == State.DONE
            && region.catalogue().tables().stream().anyMatch(Table::isLoading)
        ? job.with(
            State.WAITING, job.total(), "a table that is being restored may depend on this node")
        : next;
  }

  private Job repair(Job job) {
    int node = job.subject().from();
    return withRemaining(
        job,
        region.dependentGroups(
            routes.values(),
            node,
            member -> NodeIdentity.node(member) == node && !connected.contains(member)));
  }

  private Job withRemaining(Job job, RegionView.DependentGroups remaining) {
    if (remaining.groups() == 0) {
      return job.ended(State.DONE, job.purpose());
    }
    boolean isStuck = remaining.stuck() == remaining.groups();
    return job.with(
        isStuck ? State.WAITING : State.RUNNING,
        Math.max(0, job.total() - remaining.groups()),
        isStuck
            ? "no other node can take the remaining replicas; add a node in the same zone"
            : job.purpose());
  }
}
