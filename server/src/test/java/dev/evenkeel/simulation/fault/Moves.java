package dev.evenkeel.simulation.fault;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.storagenode.StorageNode;
import java.util.List;
import java.util.random.RandomGenerator;

/// Requests replica moves within a zone and leadership transfers, as autoadmin would.
public final class Moves implements RegionFault {
  @Override
  public void begin(ZonedRegion region, long meanNanos) {
    RandomGenerator random = region.simulator().stream("moves");
    region.strike("move", meanNanos, () -> strike(region, random));
  }

  private static void strike(ZonedRegion region, RandomGenerator random) {
    StorageNode asked = region.any(random).storage();
    StorageNode target = region.any(random).storage();
    if (asked == null || target == null) {
      return;
    }
    List<StorageReplica> led = asked.replicas().stream().filter(StorageReplica::serves).toList();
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
    asked
        .peers()
        .ask(
            asked.self(),
            new NodeMessage.Move(replica.group(), configuration.generation(), from, target.self()));
    region.hit("simulation.move-asked-for");
  }
}
