package dev.evenkeel.service.globaltable.peer;

import dev.evenkeel.cluster.message.Damage;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.GlobalDefinition;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state of all of a region's partitions of one global table. Times are epoch microseconds.
///
/// @param membership the membership that every partition has installed
/// @param confirmedMicros every peer has the region's writes up to this time, and the region will
///   issue no more versions up to it; negative while a pass is owed
/// @param lowestFloor the lowest floor of any partition
/// @param highestFloor the highest floor of any partition
/// @param isDrained see [ReplicationState#isDrained]
/// @param verification the latest verification that every partition has started
public record RegionReport(
    long membership,
    long confirmedMicros,
    long lowestFloor,
    long highestFloor,
    boolean isDrained,
    long verification,
    List<Link> links) {
  public static final RegionReport NONE = new RegionReport(-1, -1, -1, -1, false, 0, List.of());

  /// The value of `passed` once all passes have ended.
  public static final int COMPLETE = 1_000;

  /// The report of a replica from an earlier epoch. It counts for no membership.
  public static final RegionReport OUTDATED = new RegionReport(-2, -1, -1, -1, false, 0, List.of());

  /// The links of all partitions to one peer.
  ///
  /// @param lagMicros how long the slowest recent write took, or has taken so far, to reach the
  ///   peer
  /// @param passed the share of the key space that the current passes have compared, in thousandths
  /// @param damaged the number of damaged items that the passes have named
  /// @param damage as many of those items as fit in the report
  public record Link(int peer, long lagMicros, int passed, int damaged, List<Damage> damage) {}

  /// Whether the report counts towards the floor of a membership.
  public boolean confirms(long current) {
    return membership == current && confirmedMicros >= 0;
  }

  public boolean isOutdated() {
    return membership == OUTDATED.membership;
  }

  /// Whether a peer's floor rests on a later report of this region than this one.
  public boolean isOvertakenBy(RegionReport peer) {
    return confirmedMicros >= 0
        && lowestFloor >= 0
        && peer.highestFloor > Math.max(confirmedMicros, highestFloor);
  }

  public RegionReport confirmingAtMost(long micros) {
    return new RegionReport(
        membership,
        Math.min(confirmedMicros, micros),
        lowestFloor,
        highestFloor,
        isDrained,
        verification,
        links);
  }

  public boolean hasVerified(long number) {
    return verification >= number && links.stream().allMatch(link -> link.passed == COMPLETE);
  }

  public @Nullable Link link(int peer) {
    return links.stream().filter(link -> link.peer == peer).findFirst().orElse(null);
  }

  public WireWriter write(WireWriter out) {
    out.int64(membership)
        .int64(confirmedMicros)
        .int64(lowestFloor)
        .int64(highestFloor)
        .bool(isDrained)
        .int64(verification);
    return out.list(
        links,
        link ->
            out.varint(link.peer)
                .int64(link.lagMicros)
                .varint(link.passed)
                .varint(link.damaged)
                .list(link.damage, each -> each.write(out)));
  }

  public static RegionReport read(WireReader in) throws IOException {
    return new RegionReport(
        in.int64(),
        in.int64(),
        in.int64(),
        in.int64(),
        in.bool(),
        in.int64(),
        in.list(
            GlobalDefinition.REPLICAS_MAX,
            () ->
                new Link(
                    in.varint(),
                    in.int64(),
                    in.varint(),
                    in.varint(),
                    in.list(PeerMessage.KEYS_MAX, () -> Damage.read(in)))));
  }
}
