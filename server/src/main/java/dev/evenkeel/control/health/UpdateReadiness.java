package dev.evenkeel.control.health;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.util.Optional;

/// Decides whether a rolling update must wait for this node. Thread-safe.
///
/// Kubernetes may delete all unready pods at once, so the failure of one node must never make the
/// others unready. A node is unready from its start until the cluster is redundant again, unless
/// the cluster depends on it. After that, only a fault of its own makes it unready.
public final class UpdateReadiness {
  private final RegionView region;
  private final VerdictService verdicts;
  private volatile boolean hasCaughtUp;

  public UpdateReadiness(RegionView region, VerdictService verdicts) {
    this.region = region;
    this.verdicts = verdicts;
  }

  /// Returns why the node is not ready. May block.
  public Optional<String> obstacle() {
    StorageNode node = region.localNodes().first();
    if (hasCaughtUp && isIsolated(node)) {
      return Optional.of("this node cannot reach any other storage node");
    }
    PeerDisks.State disks = region.peers().status(node.self()).disks();
    if (hasCaughtUp && !disks.full() && !disks.stalled()) {
      return Optional.empty();
    }
    HealthVerdict verdict = verdicts.recent();
    Optional<String> reason = verdict.whyNotRedundant();
    if (reason.isEmpty()) {
      hasCaughtUp = true;
    }
    boolean isReady =
        switch (verdict.state()) {
          case HEALTHY, AT_RISK ->
              verdict.indispensable().containsKey(NodeIdentity.node(node.self()));
          case FAILING, UNKNOWN -> hasCaughtUp;
        };
    return isReady ? Optional.empty() : reason;
  }

  private boolean isIsolated(StorageNode node) {
    return region.connected().stream()
        .noneMatch(peer ->
            peer != node.self() && !region.zones().of(peer).isEmpty() && node.isReachable(peer));
  }
}
