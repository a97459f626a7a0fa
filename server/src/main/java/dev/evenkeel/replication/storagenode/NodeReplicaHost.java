package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.replica.ReplicaContext;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Passes the callbacks of replicas to their node's components. Each call looks up its component,
/// because the components are created after the host.
///
/// @param changes incremented whenever a group's members may have changed
record NodeReplicaHost(StorageNode node, ReplicaConditions conditions, AtomicLong changes)
    implements ReplicaContext.ReplicaHost {
  @Override
  public NodeReport report() {
    return node.reporter().report();
  }

  @Override
  public boolean isSlow() {
    return node.reporter().isSlow();
  }

  @Override
  public boolean isLossy() {
    return node.reporter().avoidsLeadership();
  }

  @Override
  public void onBusy(StorageReplica replica) {
    node.ticker().watch(replica);
  }

  @Override
  public void onPeerReport(long peer) {
    node.ticker().onPeerReport(peer);
  }

  @Override
  public void onChanged(StorageReplica replica) {
    changes.incrementAndGet();
    node.healer().onChanged(replica);
  }

  @Override
  public void publishRoute(StorageReplica replica) {
    node.routeService().routePublisher().publish(replica);
    onChangeRecords(replica);
  }

  @Override
  public void onChangeRecords(StorageReplica replica) {
    node.notifyChangeListeners(replica);
  }

  @Override
  public void onExpiringWrites(List<Command.Mutation> mutations) {
    node.expiryListener().accept(mutations);
  }

  @Override
  public void setNeedsMaintenance(StorageReplica replica, boolean needsMaintenance) {
    conditions.setNeedsMaintenance(replica, needsMaintenance);
  }

  @Override
  public void onSplit(List<ReplicaState> children, boolean inherits) {
    node.splitChildOpener().open(children, inherits);
  }

  @Override
  public void expectChildren(long first, boolean mayLead) {
    node.splitChildOpener().expect(first, mayLead);
  }

  @Override
  public void onMissedSplit(StorageReplica replica) {
    node.replicaRemover().onMissedSplit(replica);
  }

  @Override
  public void setStalled(StorageReplica replica, boolean isStalled) {
    conditions.setStalled(replica, isStalled);
  }

  @Override
  public void onCorruption(IOException cause) {
    node.reportCorruption(cause);
  }

  @Override
  public boolean isStalled() {
    return conditions.isAnyStalled();
  }

  @Override
  public boolean waitsForArchive() {
    return node.checkpointer().waitsForArchive();
  }

  @Override
  public boolean hasRival() {
    return node.messenger().rival() != null;
  }
}
