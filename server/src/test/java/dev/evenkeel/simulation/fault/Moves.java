package dev.evenkeel.simulation.fault;

import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import java.util.random.RandomGenerator;

/// Requests replica moves within a zone and leadership transfers, as autoadmin would.
public final class Moves implements RegionFault {
  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("moves");
    region.injectRepeatedly("move", meanNanos, () -> inject(region, random));
  }

  private static void inject(ZonedRegion region, RandomGenerator random) {
    StorageNode source = region.any(random).storage();
    StorageNode target = region.any(random).storage();
    if (source == null || target == null) {
      return;
    }
    List<StorageReplica> led = source.replicas().stream().filter(StorageReplica::serves).toList();
    if (led.isEmpty()) {
      return;
    }
    StorageReplica replica = led.get(random.nextInt(led.size()));
    Configuration configuration = replica.configuration();
    String zone = region.zones().of(target.self());
    long from =
        configuration.contains(target.self())
            ? 0
            : configuration.members().stream()
                .map(Member::node)
                .filter(member -> region.zones().of(member).equals(zone))
                .findFirst()
                .orElse(0L);
    source
        .peers()
        .requestMove(
            source.self(),
            new PlacementMessage.Move(
                replica.group(), configuration.generation(), from, target.self()));
    region.hit("simulation.move-asked-for");
  }
}
