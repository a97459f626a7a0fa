package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.GlobalDefinition;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A partition's progress in replicating a global table. It changes only through the partition's
/// log. Times are epoch microseconds.
///
/// @param floor every region has every version up to this time; [#NO_FLOOR] while the replica is
///   being filled
/// @param markMicros the commit time of the latest `Request.Synchronize`
/// @param stoppedMicros a commit time after the last write of a read-only replica; otherwise 0
/// @param verification the number of the latest verification that the partition has started
/// @param ancestors the split parents whose change records a link may still need, oldest first
public record ReplicationState(
    long floor,
    long markMicros,
    long stoppedMicros,
    long verification,
    List<LinkState> links,
    List<Ancestor> ancestors) {
  public static final long NO_FLOOR = -1;

  /// The state of a regional table's partition.
  public static final ReplicationState NONE =
      new ReplicationState(NO_FLOOR, 0, 0, 0, List.of(), List.of());

  private static final int VERSION = 0x01;
  private static final int BYTES_TYPICAL = 128;

  /// A split parent. A child's slots continue after its parent's, so a position identifies its
  /// group.
  ///
  /// @param slot the slot of the split
  public record Ancestor(long group, long slot) {
    /// Whether the group may have change records after the position.
    public boolean isAfter(@Nullable ChangePosition position) {
      return position != null && position.compareTo(ChangePosition.endOf(slot)) < 0;
    }
  }

  public ReplicationState {
    links = List.copyOf(links);
    ancestors = List.copyOf(ancestors);
  }

  public @Nullable LinkState link(int peer) {
    return links.stream().filter(each -> each.peer() == peer).findFirst().orElse(null);
  }

  /// Returns the time up to which every peer has all of this partition's writes, or [#NO_FLOOR]
  /// while a pass is owed.
  public long confirmedMicros() {
    return links.stream()
        .mapToLong(link -> link.pass().isOwed() ? NO_FLOOR : link.sentMicros())
        .min()
        .orElse(NO_FLOOR);
  }

  /// Whether the partition accepts no more writes, and every peer has those that it did accept.
  public boolean isDrained() {
    return stoppedMicros > 0 && confirmedMicros() >= stoppedMicros;
  }

  /// Changes the link to one peer, and drops the ancestors that no link needs any more.
  public ReplicationState withLink(int peer, UnaryOperator<LinkState> change) {
    List<LinkState> next =
        links.stream().map(each -> each.peer() == peer ? change.apply(each) : each).toList();
    return new ReplicationState(
        floor,
        markMicros,
        stoppedMicros,
        verification,
        next,
        ancestors.stream()
            .filter(each -> next.stream().anyMatch(link -> each.isAfter(link.sent())))
            .toList());
  }

  /// Returns the state with which each child of a split starts.
  public ReplicationState inherited(Ancestor parent) {
    return new ReplicationState(
        floor,
        markMicros,
        stoppedMicros,
        verification,
        links,
        Stream.concat(ancestors.stream(), Stream.of(parent)).toList());
  }

  public byte[] encode() {
    WireWriter out = new WireWriter(BYTES_TYPICAL).int8(VERSION);
    out.int64(floor)
        .int64(markMicros)
        .int64(stoppedMicros)
        .int64(verification)
        .list(links, link -> link.write(out));
    return out.list(ancestors, each -> out.int64(each.group).int64(each.slot)).finish();
  }

  /// @param encoded null if the partition stores no state
  public static ReplicationState decode(byte @Nullable [] encoded) throws IOException {
    if (encoded == null) {
      return NONE;
    }
    WireReader in = new WireReader(encoded);
    in.version(VERSION);
    ReplicationState state =
        new ReplicationState(
            in.int64(),
            in.int64(),
            in.int64(),
            in.int64(),
            in.list(GlobalDefinition.REPLICAS_MAX, () -> LinkState.read(in)),
            in.list(Integer.MAX_VALUE, () -> new Ancestor(in.int64(), in.int64())));
    in.end();
    return state;
  }
}
