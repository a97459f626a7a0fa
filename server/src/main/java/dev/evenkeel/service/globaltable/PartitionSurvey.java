package dev.evenkeel.service.globaltable;

import dev.evenkeel.cluster.message.Damage;
import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import dev.evenkeel.service.globaltable.peer.RegionReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/// Passes the floor to all of this region's partitions of a global table, and combines their states
/// into a report.
final class PartitionSurvey {
  private static final int CONCURRENCY = 32;

  /// Keeps the reports of all regions within one system item.
  private static final int DAMAGE_BYTES_MAX = 24_000;

  private final RegionContext region;
  private final GlobalTable global;
  private final LongFunction<Request.Synchronize> request;
  private final Queue<Part> parts = new ConcurrentLinkedQueue<>();

  private record Part(Partition partition, ReplicationState state, long previousMarkMicros) {}

  /// @param request returns the request for a group
  PartitionSurvey(
      RegionContext region, GlobalTable global, LongFunction<Request.Synchronize> request) {
    this.region = region;
    this.global = global;
    this.request = request;
  }

  /// Blocks.
  ///
  /// @throws IOException unless the responses cover the whole key space
  RegionReport run(Partitioning partitioning) throws IOException {
    Parallel.run(
        region.environment().tasks(),
        region.bugs(),
        "global-survey",
        CONCURRENCY,
        partitioning.all().stream()
            .<Parallel.Job>map(partition -> () -> visit(partition))
            .toList());
    List<RegionReport.Link> links =
        global.peers().stream().map(peer -> link(peer.number())).toList();
    return new RegionReport(
        global.definition().membership(),
        values(ReplicationState::confirmedMicros).min().orElseThrow(),
        values(ReplicationState::floor).min().orElseThrow(),
        values(ReplicationState::floor).max().orElseThrow(),
        parts.stream().allMatch(part -> part.state.isDrained()),
        values(ReplicationState::verification).min().orElseThrow(),
        links);
  }

  private void visit(Partition partition) throws IOException {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    region.router().change(request.apply(partition.group()), outcome::complete);
    switch (outcome.join()) {
      case WriteOutcome.Synchronized(var state, long mark) ->
          parts.add(new Part(partition, state, mark));
      case NotLeader(_, var children) when !children.isEmpty() -> {
        for (Partition child : children) {
          visit(child);
        }
      }
      case WriteOutcome.ConditionFailed _ ->
          throw new IOException(
              "partition " + partition.group() + " does not have the current replicas yet");
      default -> throw new IOException("partition " + partition.group() + " is unavailable");
    }
  }

  private LongStream values(ToLongFunction<ReplicationState> value) {
    return parts.stream().map(Part::state).mapToLong(value);
  }

  private RegionReport.Link link(int peer) {
    long lag = 0;
    double remaining = 0;
    boolean isComplete = true;
    Set<Damage> damage = new LinkedHashSet<>();
    for (Part part : parts) {
      LinkState link = Objects.requireNonNull(part.state.link(peer));
      // A link that has not passed the previous mark is waiting for the peer.
      boolean isBehind = link.sent() != null && link.sentMicros() < part.previousMarkMicros;
      lag =
          Math.max(lag, isBehind ? part.state.markMicros() - link.sentMicros() : link.lagMicros());
      if (link.pass().stage() != LinkState.Stage.DONE) {
        isComplete = false;
        remaining += remaining(part.partition, link.pass().from());
      }
      damage.addAll(link.damage());
    }
    int passed =
        isComplete
            ? RegionReport.COMPLETE
            : Math.clamp(
                Math.round(RegionReport.COMPLETE * (1 - remaining)), 0, RegionReport.COMPLETE - 1);
    return new RegionReport.Link(peer, lag, passed, damage.size(), fitting(damage));
  }

  /// Returns the share of the table's key space that is in a partition and not before a position.
  private static double remaining(Partition partition, Bytes from) {
    double start = Math.max(share(partition, from), share(partition, partition.from()));
    return Math.max(
        0, (partition.to().length() == 0 ? 1 : share(partition, partition.to())) - start);
  }

  private static double share(Partition partition, Bytes place) {
    return place.length() == 0
        ? 0
        : PartitionKeys.fraction(
            Partition.whole(partition.table()),
            StoredKeys.at(partition.table(), StoredKeys.Kind.ITEM, place));
  }

  private List<Damage> fitting(Set<Damage> damage) {
    List<Damage> listed = new ArrayList<>();
    int room = DAMAGE_BYTES_MAX / global.peers().size();
    for (Damage each : damage) {
      if (room > 0 && listed.size() < PeerMessage.KEYS_MAX) {
        listed.add(each);
      }
      room -= each.key().bytes().length;
    }
    return listed;
  }
}
