package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.partition.StreamBounds;
import dev.evenkeel.replication.replica.OfflinePartition;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Turns the salvaged states in the new store into replicas of new groups. Methods block.
///
/// @param cluster the ID of the recovered cluster
/// @param micros the commit time of the first change in an empty partition
record NewGroups(
    Workspace work, Reports reports, ClusterId cluster, Settlement settlement, long micros) {
  /// Each recovery continues all logs beyond the next multiple of this. Stream readers and backups
  /// may hold positions that the lost nodes had reached, so those must not get another meaning.
  private static final long SLOTS_PER_HISTORY = 1L << 44;

  /// Separate recoveries of one cluster have the same count, so the plan selects one of these parts
  /// in the first half of the range.
  private static final int PARTS = 1 << 11;

  private long firstSlot() {
    long part = Math.floorMod(cluster.plan().hashCode(), PARTS);
    return cluster.recoveries() * SLOTS_PER_HISTORY + part * (SLOTS_PER_HISTORY / 2 / PARTS);
  }

  long identity(int node) {
    return NodeIdentity.of(
        node, NodeIdentity.incarnation(reports.fingerprint(cluster + "/" + node)) | 1);
  }

  void form(TableSalvage.Salvaged table) throws IOException {
    for (SalvagedGroup group : table.partitions().groups) {
      if (!work.isMember(group.members())) {
        work.discard(group);
        continue;
      }
      OfflinePartition partition = new OfflinePartition(work.store(), group.state());
      partition.skipTo(firstSlot());
      @Nullable Table owner = table.table();
      if (owner != null) {
        for (Remnant remnant : group.remnants()) {
          remnant.replay(
              work.survivors(), (key, value) -> partition.load(owner.schema(), key, value, micros));
        }
      }
      if (ReservedGroups.has(group.group())) {
        partition.recount();
      }
      if (table.schema() != null && !group.state().isSplit()) {
        configure(group, partition, table.schema());
        closeShard(group, partition, table.partitions().partitioning());
      }
      for (Request.Finish finish :
          group.schema().isRetired() ? List.<Request.Finish>of() : settlement.finishes(group)) {
        partition.change(finish, 0);
      }
      partition.formGroup(
          Configuration.first(
              group.members().stream()
                  .map(node -> new Member(identity(node), Member.Kind.STORAGE))
                  .toList()));
    }
  }

  /// The lost entries may have closed the shard that is open here. Consumers that have finished it
  /// would miss its new records, so those go to a child.
  private void closeShard(
      SalvagedGroup group, OfflinePartition partition, Partitioning partitioning)
      throws IOException {
    @Nullable StreamSpan span = StreamBounds.enabled(group.group(), work.store());
    if (span == null || span.shards().isEmpty() || group.isComplete()) {
      return;
    }
    // The time in the ID of a first shard is that of its stream or split.
    String label = span.settings().label();
    @Nullable Split origin = partitioning.origin(group.group());
    long first = Math.max(TableStreams.createdMillis(label), origin == null ? 0 : origin.millis());
    partition.change(
        new Request.CloseShard(group.group(), label, Math.max(first, span.lastShard().millis())),
        0);
  }

  private void configure(SalvagedGroup group, OfflinePartition partition, PartitionSchema schema)
      throws IOException {
    // An empty partition has no time of its own.
    long time = group.state().newestCommit() == 0 ? micros : 0;
    partition.change(new Request.Configure(group.group(), schema), time);
  }
}
