package dev.evenkeel.simulation.global;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.stream.Stream;

/// The start of a scripted history: three paired regions, and a table with the item `old` in the
/// east and the west. The east is the coordinator.
abstract class ThreeRegions {
  static final long SECOND_MICROS = 1_000_000;

  final World world = new World(new Simulator(1));
  final Site east = world.start("east", 1, 1, false);
  final Site west = world.start("west", 1, 2, false);
  final Site north = world.start("north", 1, 1, false);

  ThreeRegions() {
    world.pairAll();
    east.calls.create(Site.TABLE);
    east.put("old", "original");
    east.addReplica(west);
  }

  void sleep(int seconds) {
    east.calls.sleep(seconds * Calls.SECOND);
  }

  static boolean isReplicate(World.Delivery request) {
    return request.operation().equals("Replicate");
  }

  void awaitCollected(Site... sites) {
    for (int seconds = 0; Stream.of(sites).anyMatch(Site::hasTombstones); seconds++) {
      assertThat(seconds).as("seconds until the tombstones are collected").isLessThan(60);
      sleep(1);
    }
  }

  /// Reads the first shard of a region's stream.
  static ClientResponse records(Site site) {
    String arn = Calls.member(site.describe(), "LatestStreamArn");
    String shard =
        Calls.member(site.calls.ok("DescribeStream", "{'StreamArn':'" + arn + "'}"), "ShardId");
    String iterator =
        Calls.member(
            site.calls.ok(
                "GetShardIterator",
                "{'StreamArn':'%s','ShardId':'%s','ShardIteratorType':'TRIM_HORIZON'}"
                    .formatted(arn, shard)),
            "ShardIterator");
    return site.calls.ok("GetRecords", "{'ShardIterator':'" + iterator + "'}");
  }

  void redeliver(List<World.Delivery> requests) {
    assertThat(requests).isNotEmpty();
    requests.forEach(request -> world.deliver(request, _ -> {}));
    sleep(1);
  }
}
