package dev.evenkeel.engine.rpc;

import dev.evenkeel.platform.environment.LongStep;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.environment.Network.PacketCounts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// The lanes of one [Link]: opens them, and selects the lane for each message. See the package
/// documentation. Thread-safe.
///
/// @param <M> the message type
final class Lanes<M> {
  static final int KEYED_MAX = 8;

  /// Multiplying by this number spreads consecutive values evenly, whatever their distance.
  static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

  /// The index of the bulk lane. The keyed lanes follow it.
  private static final int BULK = 0;

  /// Each lane may always queue this much. The lanes share the rest of the network's limit.
  private static final long OWN_QUEUE_BYTES = 1 << 20;

  private final NetworkMessenger<M> messenger;
  private final Link<M> link;
  private final CallBudget calls;
  private final CallBudget requests;
  private final Lane<M> control;

  /// The lanes that are open or being opened, by index.
  private final AtomicReferenceArray<@Nullable Member> members =
      new AtomicReferenceArray<>(1 + KEYED_MAX);

  /// Null while only the control lane may be used.
  private volatile @Nullable LaneOffer offer;

  Lanes(NetworkMessenger<M> messenger, Link<M> link) {
    this.messenger = messenger;
    this.link = link;
    this.calls = new CallBudget(messenger.limits());
    this.requests = new CallBudget(messenger.limits());
    this.control = new Lane<>(messenger, link, this);
  }

  /// Returns the lane of the link's first connection.
  Lane<M> control() {
    return control;
  }

  /// Returns the budget for this node's calls to the peer.
  CallBudget calls() {
    return calls;
  }

  /// Returns the budget for the peer's calls that this node has not responded to.
  CallBudget requests() {
    return requests;
  }

  /// Returns the lane for a message, or the control lane while that one is not open.
  Lane<M> select(M message) {
    LaneOffer agreed = offer;
    long key = messenger.codec().laneKey(message);
    if (agreed == null || key == MessageCodec.CONTROL) {
      return control;
    }
    int keyed = (int) Math.unsignedMultiplyHigh(key * SPREAD, agreed.keyedLanes());
    Member member = members.get(key == MessageCodec.BULK ? BULK : BULK + 1 + keyed);
    return member != null && member.hasJoined ? member.lane : control;
  }

  /// Returns the lanes in use, including the control lane.
  List<Lane<M>> all() {
    List<Lane<M>> all = new ArrayList<>(List.of(control));
    for (int index = 0; index < members.length(); index++) {
      Member member = members.get(index);
      if (member != null && member.hasJoined) {
        all.add(member.lane);
      }
    }
    return all;
  }

  /// Whether a frame may be queued on one of the connections. Large frames leave room for small
  /// ones.
  boolean hasRoom(Network.Connection connection, int bytes) {
    long limit =
        bytes <= LongStep.SHORT_BYTES_MAX
            ? Network.QUEUE_BYTES_MAX
            : Math.min(
                    messenger.environment().memory().requests().capacity(),
                    Network.QUEUE_BYTES_MAX - OWN_QUEUE_BYTES)
                - bytes;
    return connection.queuedBytes() < OWN_QUEUE_BYTES
        || connections().stream().mapToLong(Network.Connection::queuedBytes).sum() < limit;
  }

  PacketCounts packets() {
    return connections().stream()
        .map(Network.Connection::packets)
        .reduce(PacketCounts.UNKNOWN, PacketCounts::plus);
  }

  private List<Network.Connection> connections() {
    return all().stream().map(Lane::connection).filter(Objects::nonNull).toList();
  }

  /// Invites the peer to open lanes. Called on the side that accepted the link.
  void offer(LaneOffer own) {
    offer = own;
    repeatOffer();
  }

  /// Makes the peer retry the lanes that it has failed to open.
  void repeatOffer() {
    LaneOffer own = offer;
    if (own != null && link.isIncoming() && all().size() <= own.lanes()) {
      control.sendFrame(own.encode());
    }
  }

  /// Opens the offered lanes that are missing.
  void onOffer(LaneOffer theirs) {
    offer = theirs;
    for (int index = 0; index < theirs.lanes(); index++) {
      Member member = new Member(index);
      if (members.compareAndSet(index, null, member)) {
        member.join = new LaneOffer.Join(messenger.node(), theirs.token(), index);
        messenger.environment().network().connect(link.node(), member);
        messenger.environment().tasks().after(Link.HANDSHAKE_MAX, member::endSlowJoin);
      }
    }
  }

  /// Adds a connection that the peer has opened.
  ///
  /// @return the listener for its further frames, or null if this link does not expect it
  Network.@Nullable ConnectionListener onJoin(LaneOffer.Join join, Network.Connection connection) {
    LaneOffer own = offer;
    if (own == null || own.token() != join.token() || join.index() >= own.lanes()) {
      return null;
    }
    Member member = new Member(join.index());
    member.lane.onOpened(connection);
    if (!members.compareAndSet(join.index(), null, member)) {
      return null;
    }
    member.lane.sendFrame(Frame.of(Frame.Kind.PING));
    member.activate();
    return member;
  }

  /// Closes all connections, including those that are being opened.
  void close() {
    control.close();
    for (int index = 0; index < members.length(); index++) {
      Member member = members.get(index);
      if (member != null) {
        member.lane.close();
      }
    }
  }

  /// A connection other than the link's first.
  private final class Member implements Network.ConnectionListener {
    private final int index;
    private final Lane<M> lane = new Lane<>(messenger, link, Lanes.this);

    /// The first frame to send. Null on the side that accepts the connection.
    private volatile LaneOffer.@Nullable Join join;

    private volatile boolean hasJoined;

    Member(int index) {
      this.index = index;
    }

    @Override
    public void opened(Network.Connection connection) {
      lane.onOpened(connection);
      LaneOffer.Join first = join;
      if (first != null && connection.mayBe(link.node()) && !link.hasEnded()) {
        lane.sendFrame(first.encode());
      } else {
        connection.close();
      }
    }

    /// Gives up on a connection that has not joined. The next offer opens another.
    void endSlowJoin() {
      if (!hasJoined) {
        lane.close();
      }
    }

    /// Starts using the lane.
    void activate() {
      hasJoined = true;
      messenger.metrics().hit(RpcMetrics.LANE_OPENED);
      if (link.hasEnded()) {
        // The link may have ended without seeing this lane.
        link.end();
      }
    }

    @Override
    public void frame(ByteBuffer bytes) {
      if (link.hasEnded() || lane.isClosed()) {
        return;
      }
      try {
        Frame frame = lane.parse(bytes);
        if (!hasJoined && frame.kind() == Frame.Kind.PING) {
          activate();
        }
        if (hasJoined) {
          lane.dispatch(link.identity(), frame);
        } else {
          lane.close();
        }
      } catch (IOException _) {
        link.onCorruptFrame();
      }
    }

    @Override
    public void closed(@Nullable IOException reason) {
      if (hasJoined) {
        link.onClosed(lane, reason);
      } else {
        members.compareAndSet(index, this, null);
      }
    }
  }
}
