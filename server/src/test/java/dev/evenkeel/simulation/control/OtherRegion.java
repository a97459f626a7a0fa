package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.global.Site;
import dev.evenkeel.simulation.global.World;
import java.util.Set;

/// Gives a table of the region a replica in a second region, and removes it in both ways. The name
/// of the table is used again each time.
final class OtherRegion {
  private final World world;
  private final Site own;

  /// Connects the region, which must not have started yet.
  OtherRegion(ZonedRegion region, Calls calls) {
    this.world = new World(region.simulator());
    this.own = world.connect(region, calls);
  }

  /// @param fault disturbs the region while the table has the replica
  void run(Runnable fault) {
    Calls calls = own.calls;
    Site other = world.start("other", 1, 1, false);
    own.pairWith(other);
    calls.ok("InvitePeer", "{'Url':'https://local'}");
    assertThat(calls.ok("ListPeers", "{}").body()).contains("\"region\":\"other\"");
    calls.create(Site.TABLE);
    own.put("k", "before");
    own.addReplica(other);
    other.put("k", "amid a fault");
    fault.run();
    own.awaitValue("k", "amid a fault");
    assertThat(own.verify().body()).contains("\"findings\":[]");
    calls.ok("RepairReplicas", "{'TableName':'global','From':'other'}");
    calls.ok(
        "UpdateTableReplicaAutoScaling",
        "{'TableName':'global','ProvisionedWriteCapacityAutoScalingUpdate':{'AutoScalingDisabled':true}}");
    calls.checkBackup(Site.TABLE, "restored-replica", Set.of("k"));
    other.removeReplica(own);
    other.addReplica(own);
    own.awaitValue("k", "amid a fault");
    own.removeLost(other);
    calls.delete(Site.TABLE);
    calls.okOr("ValidationException", "RemovePeer", "{'Region':'other'}");
    assertThat(
            calls
                .until("SetLink", "{}", response -> response.error().equals("ValidationException"))
                .body())
        .contains("--regions");
  }
}
