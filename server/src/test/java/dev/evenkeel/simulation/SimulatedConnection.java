package dev.evenkeel.simulation;

import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.simulation.NetworkObserver.Fate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// One end of a TCP-like connection. Frames arrive complete and in order. Undeliverable frames are
/// retransmitted until the connection times out. Only this end sees the timeout; the other end
/// finds out only if it sends something.
final class SimulatedConnection implements Network.Connection, SimulatedNetwork.SingleConnection {
  private static final long RETRY_NANOS_MIN = 100_000_000;
  private static final long RETRY_NANOS_MAX = 2_000_000_000;
  private static final long GIVE_UP_NANOS = 15_000_000_000L;

  private final SimulatedNetwork network;
  private final Simulator simulator;
  private final Incarnation incarnation;
  private final int from;
  private final int to;
  private final Wire wire;
  private final Deque<Parcel> waiting = new ArrayDeque<>();
  private @Nullable SimulatedConnection other;
  private Network.@Nullable ConnectionListener listener;

  /// The bytes that were sent but have not yet arrived.
  private long queuedBytes;

  private long sent;
  private Network.PacketCounts packets = Network.PacketCounts.UNKNOWN;

  /// The arrival time of the last frame sent. Later frames cannot arrive before it.
  private long arrivesAtNanos;

  /// Whether this end has stopped sending and notifying its listener.
  private boolean closed;

  /// Whether this end was closed locally. Queued frames are still sent.
  private boolean closing;

  private boolean isBlocked;
  private long stuckSinceNanos;
  private long retryNanos;

  /// @param last whether this marks the end of the stream instead of carrying a frame
  private record Parcel(ByteBuffer frame, boolean last) {
    private static final Parcel END = new Parcel(ByteBuffer.allocate(0), true);

    int bytes() {
      return frame.remaining();
    }
  }

  SimulatedConnection(SimulatedNetwork network, Incarnation incarnation, int from, int to) {
    this.network = network;
    this.simulator = incarnation.simulator();
    this.incarnation = incarnation;
    this.from = from;
    this.to = to;
    this.wire = network.wire(from, to);
  }

  /// @param opensAtNanos when this end sees the connection open; no frame arrives before then
  void join(
      SimulatedConnection otherEnd, Network.ConnectionListener ownListener, long opensAtNanos) {
    other = otherEnd;
    listener = ownListener;
    otherEnd.arrivesAtNanos = opensAtNanos;
  }

  private SimulatedConnection other() {
    if (other == null) {
      throw new IllegalStateException("not joined");
    }
    return other;
  }

  Incarnation incarnation() {
    return incarnation;
  }

  int from() {
    return from;
  }

  int to() {
    return to;
  }

  boolean isDead() {
    return closed || incarnation.isOver();
  }

  @Override
  public Network.PacketCounts packets() {
    return packets;
  }

  @Override
  public boolean takeProgress() {
    return other().wire.isTransferring()
        && other().arrivesAtNanos > simulator.nowNanos()
        && network.isPassable(to, from);
  }

  @Override
  public long queuedBytes() {
    return queuedBytes;
  }

  /// Accepts any peer, because simulated connections are not authenticated.
  @Override
  public boolean mayBe(int node) {
    return true;
  }

  @Override
  public boolean send(ByteBuffer frame) {
    if (isDead() || closing || queuedBytes >= Network.QUEUE_BYTES_MAX) {
      return false;
    }
    if (wire.breaks()) {
      network.trace("breaks", from, to);
      reset("connection reset");
      other().reset("connection reset");
      return false;
    }
    queuedBytes += frame.remaining();
    waiting.add(new Parcel(frame, false));
    if (waiting.size() == 1) {
      pump();
    }
    return true;
  }

  @Override
  public void close() {
    if (closed || closing) {
      return;
    }
    closing = true;
    waiting.add(Parcel.END);
    if (waiting.size() == 1) {
      pump();
    }
    notifyClosed(null);
  }

  /// Sends the queued frames, or schedules a retry.
  private void pump() {
    SimulatedConnection target = other();
    if (isDead()) {
      return;
    }
    if (!isBlocked && network.isPassable(from, to) && !target.isDead()) {
      stuckSinceNanos = 0;
      while (!waiting.isEmpty()) {
        deliver(waiting.remove(), target);
      }
    } else if (target.isDead() && network.isPassable(from, to) && network.isPassable(to, from)) {
      waiting.clear();
      incarnation.after(wire.delay(0), "reset", () -> reset("connection reset by peer"));
    } else {
      retry();
    }
  }

  private void retry() {
    long now = simulator.nowNanos();
    if (stuckSinceNanos == 0) {
      stuckSinceNanos = now;
      retryNanos = RETRY_NANOS_MIN;
    }
    if (now - stuckSinceNanos > GIVE_UP_NANOS) {
      reset("connection timed out");
      return;
    }
    incarnation.after(retryNanos, "retransmit", this::pump);
    retryNanos = Math.min(2 * retryNanos, RETRY_NANOS_MAX);
  }

  private void deliver(Parcel parcel, SimulatedConnection target) {
    boolean spared = sent++ == 0 || parcel.last;
    long at = arrivalNanos(parcel, spared);
    if (!spared && wire.loses()) {
      network.observe(from, to, Fate.LOST, parcel.frame);
      queuedBytes -= parcel.bytes();
      return;
    }
    if (!spared && wire.duplicates() && network.mayDuplicate(parcel.frame)) {
      network.observe(from, to, Fate.DUPLICATED, parcel.frame);
      target.arrive(new Parcel(copy(parcel.frame), false), at + wire.reorderNanos(), 0);
    }
    target.arrive(spared ? parcel : corrupted(parcel), at, parcel.bytes());
    if (parcel.last) {
      closed = true;
    }
  }

  private long arrivalNanos(Parcel parcel, boolean spared) {
    long before = wire.retransmissions();
    long at = simulator.nowNanos() + network.delay(from, to, parcel.bytes());
    long repeated = wire.retransmissions() - before;
    packets = packets.plus(new Network.PacketCounts(1 + repeated, repeated));
    if (!spared && wire.reorders()) {
      network.observe(from, to, Fate.REORDERED, parcel.frame);
      return at + wire.reorderNanos();
    }
    arrivesAtNanos = Math.max(at, arrivesAtNanos);
    return arrivesAtNanos;
  }

  private Parcel corrupted(Parcel parcel) {
    if (parcel.bytes() == 0 || !wire.corrupts()) {
      return parcel;
    }
    ByteBuffer bad = copy(parcel.frame);
    int at = wire.nextInt(bad.remaining());
    bad.put(at, (byte) (bad.get(at) ^ 1 << wire.nextInt(Byte.SIZE)));
    network.observe(from, to, Fate.CORRUPTED, bad);
    return new Parcel(bad, false);
  }

  private static ByteBuffer copy(ByteBuffer frame) {
    ByteBuffer copy = ByteBuffer.allocate(frame.remaining());
    return copy.put(frame.duplicate()).flip();
  }

  /// @param bytes the amount to subtract from the sender's queue on arrival
  private void arrive(Parcel parcel, long atNanos, int bytes) {
    incarnation.after(
        atNanos - simulator.nowNanos(),
        "frame " + to + ">" + from,
        () -> {
          other().queuedBytes -= bytes;
          take(parcel);
        });
  }

  private void take(Parcel parcel) {
    Network.ConnectionListener now = listener;
    if (closed || now == null) {
      return;
    }
    if (parcel.last) {
      closed = true;
      notifyClosed(null);
    } else {
      network.observe(to, from, Fate.DELIVERED, parcel.frame);
      now.frame(parcel.frame);
    }
  }

  @Override
  public void block() {
    isBlocked = true;
  }

  @Override
  public void reset(String reason) {
    if (!isDead()) {
      closed = true;
      waiting.clear();
      notifyClosed(new IOException(reason));
    }
  }

  /// Notifies the listener asynchronously, so that a caller of `close` or `send` is never
  /// re-entered.
  private void notifyClosed(@Nullable IOException reason) {
    Network.ConnectionListener last = listener;
    listener = null;
    if (last != null) {
      incarnation.after(0, "closed", () -> last.closed(reason));
    }
  }
}
