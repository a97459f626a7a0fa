package dev.evenkeel.simulation.scale;

import static dev.evenkeel.simulation.control.Calls.SECOND;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.scale.WorkMeter.Work;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A simulated cluster with production timeouts and 10,000 replicas per node. Every component is
/// real, including the replicas.
final class ClusterAtScale {
  private static final int PARTITIONS_PER_TABLE = 1_000;
  private static final int REPLICAS_PER_NODE = 10_000;
  private static final int ZONES = 3;

  /// Covers one period of the slowest background task.
  private static final int IDLE_SECONDS = 60;

  private static final int SPLITS = 100;
  private static final int SPLIT_SECONDS = 10;
  private static final int WAIT_SECONDS = 10;
  private static final int HEALING_SECONDS_MAX = 3_600;

  private final Calls calls;
  private final ZonedRegion region;
  private final WorkMeter meter;
  private final int tables;

  /// The measurements of one cluster size.
  ///
  /// @param idle per second
  /// @param split per split, beyond the idle work
  /// @param zoneLoss until every group has three votes again
  /// @param waiting per second, while the groups wait for the zone
  /// @param rebuild from the end of that wait until every group has three storage replicas again
  record Result(
      int nodes,
      int partitions,
      Work idle,
      Work split,
      Work zoneLoss,
      Work waiting,
      Work rebuild) {}

  ClusterAtScale(int nodes) {
    calls =
        Calls.start(
            1,
            nodes,
            PARTITIONS_PER_TABLE,
            each -> {
              each.storage(StorageOptions.DEFAULT);
              each.mapServers(ZONES);
              each.scrubOptions(ZonedRegion.DAILY_SCRUB);
              each.archiveOptions(ArchiveOptions.DEFAULT.recoverableTablesOnly());
            });
    region = calls.region;
    meter = new WorkMeter(calls.simulator);
    tables = nodes * REPLICAS_PER_NODE / ZONES / PARTITIONS_PER_TABLE;
  }

  Result measure() {
    for (int table = 0; table < tables; table++) {
      calls.create("table-" + table);
    }
    calls.sleep(IDLE_SECONDS * SECOND / 2);
    Work idle = meter.during(() -> calls.sleep(IDLE_SECONDS * SECOND)).dividedBy(IDLE_SECONDS);
    Work splitting = meter.during(this::split);
    Work split =
        new Work(
                splitting.busiest() - SPLIT_SECONDS * idle.busiest(),
                splitting.median() - SPLIT_SECONDS * idle.median())
            .dividedBy(SPLITS);
    long groups = count(StorageReplica::serves);
    Work zoneLoss =
        meter.during(() -> {
          region.nodes().stream().filter(node -> node.zone().equals("c")).forEach(ZonedNode::stop);
          await(groups, replica -> leadsOnly(replica, this::isRunning));
        });
    calls.sleep(WAIT_SECONDS * SECOND);
    Work waiting = meter.during(() -> calls.sleep(WAIT_SECONDS * SECOND)).dividedBy(WAIT_SECONDS);
    calls.ok("SetSetting", "{'Name':'rebuild-after','Value':'0'}");
    Predicate<Member> hasItems =
        member -> member.kind() == Member.Kind.STORAGE && isRunning(member);
    Work rebuild = meter.during(() -> await(groups, replica -> leadsOnly(replica, hasItems)));
    return new Result(
        region.nodes().size(),
        tables * PARTITIONS_PER_TABLE,
        idle,
        split,
        zoneLoss,
        waiting,
        rebuild);
  }

  private void split() {
    long end = calls.simulator.nowNanos() + SPLIT_SECONDS * SECOND;
    for (int i = 0; i < SPLITS; i++) {
      String split = "{\"TableName\":\"table-%d\",\"At\":\"%02x01\"}".formatted(i % tables, i);
      ClientResponse response =
          calls.once(
              Objects.requireNonNull(region.leader(SystemPartition.ID)), "SplitPartition", split);
      if (!response.isOk()) {
        throw new AssertionError(response);
      }
    }
    if (calls.simulator.nowNanos() > end) {
      throw new AssertionError("the splits took more than " + SPLIT_SECONDS + " s");
    }
    calls.sleep(end - calls.simulator.nowNanos());
  }

  private static boolean leadsOnly(StorageReplica replica, Predicate<Member> wanted) {
    return replica.serves() && replica.configuration().members().stream().allMatch(wanted);
  }

  private boolean isRunning(Member member) {
    return !region.zones().of(member.node()).equals("c");
  }

  /// Waits until enough replicas match.
  private void await(long groups, Predicate<StorageReplica> filter) {
    for (int seconds = 0; seconds < HEALING_SECONDS_MAX; seconds++) {
      if (count(filter) >= groups) {
        return;
      }
      calls.sleep(SECOND);
    }
    throw new AssertionError("only " + count(filter) + " of " + groups + " groups have recovered");
  }

  private long count(Predicate<StorageReplica> filter) {
    return region.nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.storage()))
        .flatMap(node -> node.replicas().stream())
        .filter(filter)
        .count();
  }
}
