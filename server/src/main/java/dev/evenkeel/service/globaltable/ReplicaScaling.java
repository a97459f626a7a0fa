package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.catalogue.ScalingStore;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.ScalableTarget;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.service.globaltable.peer.ScalingSetting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads and changes the auto scaling of a global table's replicas. Each region stores its own
/// settings and scales on its own. Methods block.
public final class ReplicaScaling {
  private final RegionContext region;
  private final ScalingStore store;

  ReplicaScaling(RegionContext region, ScalingStore store) {
    this.region = region;
    this.store = store;
  }

  /// Applies changes to one replica, and returns all its settings.
  public List<ScalingSetting> change(
      Table table,
      GlobalTable global,
      GlobalDefinition.Replica replica,
      List<ScalingSetting> changes)
      throws IOException, InterruptedException {
    return replica.number() == global.self().number()
        ? changeLocally(table, changes)
        : region
            .client()
            .call(
                replica,
                new PeerMessage.Scale(PeerClient.link(table.name(), global, replica), changes),
                PeerMessage.Scaled.class)
            .settings();
  }

  /// Changes that name an index which the table does not have are ignored.
  public List<ScalingSetting> changeLocally(Table table, List<ScalingSetting> changes) {
    List<ScalingSetting> all = new ArrayList<>();
    for (ProvisionedUnits units : ProvisionedUnits.of(table)) {
      String index = units.index() == null ? "" : units.index().name();
      for (ScalingSetting change : changes) {
        if (change.index().equals(index) && change.writes() == units.writes()) {
          store.change(
              units, scaling -> scaling.withNewBounds(merged(scaling.target(), change.target())));
        }
      }
      all.add(new ScalingSetting(index, units.writes(), store.find(units).target()));
    }
    return all;
  }

  /// Keeps the parts of a target that are regional.
  private @Nullable ScalableTarget merged(
      @Nullable ScalableTarget before, @Nullable ScalableTarget given) {
    if (given == null) {
      return null;
    }
    ScalableTarget own = Objects.requireNonNullElse(before, given);
    long now = region.time().wallMillis();
    return new ScalableTarget(
        given.min(),
        given.max(),
        before == null ? now : before.createdMillis(),
        given.role() == null ? own.role() : given.role(),
        own.suspended(),
        own.tags(),
        given.policy() == null ? own.policy() : given.policy().createdAt(now),
        own.actions());
  }

  /// Gives a new replica the settings of the oldest one.
  void copyFromPeer(Table table, GlobalTable global) throws IOException, InterruptedException {
    if (!table.settings().capacity().onDemand() && !global.peers().isEmpty()) {
      changeLocally(table, change(table, global, global.peers().getFirst(), List.of()));
    }
  }
}
