package dev.evenkeel.engine.rpc;

import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/// The metrics and probes of a messenger.
final class RpcMetrics {
  static final String CONNECTED = "rpc.connected";
  static final String CONNECTION_LOST = "rpc.connection-lost";
  static final String CONNECTION_REPLACED = "rpc.connection-replaced";
  static final String CORRUPT_FRAME = "rpc.corrupt-frame";
  static final String HANDSHAKE_SLOW = "rpc.handshake-slow";
  static final String LANE_OPENED = "rpc.lane-opened";
  static final String LATE_RESPONSE = "rpc.late-answer";
  static final String PEER_SILENT = "rpc.peer-silent";
  static final String CONNECTED_THROUGH_RELAY = "rpc.connected-through-relay";
  static final String REJECTED = "rpc.refused";
  static final String REQUEST_REJECTED = "rpc.request-turned-away";
  static final String UNREADABLE_MESSAGE = "rpc.unreadable-message";

  /// Why a message was dropped before it was sent.
  enum Drop {
    UNREACHABLE("away"),
    OTHER_INCARNATION("other-incarnation"),
    FULL("full"),
    TOO_LARGE("too-large");

    private final String label;

    Drop(String label) {
      this.label = label;
    }
  }

  final Counter sent;
  final Counter sentBytes;
  final Counter received;
  final Counter receivedBytes;
  final Counter relayed;

  /// The time from a call to its response. Excludes failed calls.
  final LatencyHistogram callLatency;

  private final Probes probes;
  private final LongAdder inFlight = new LongAdder();
  private final Counter responses;
  private final Map<Drop, Counter> drops = new EnumMap<>(Drop.class);
  private final Map<CallOutcome.Reason, Counter> failures = new EnumMap<>(CallOutcome.Reason.class);

  RpcMetrics(Telemetry telemetry) {
    probes = telemetry.probes();
    sent = telemetry.counter("rpc.frames.sent", "Frames queued for other nodes.");
    sentBytes = telemetry.counter("rpc.bytes.sent", "Bytes of frames queued for other nodes.");
    received = telemetry.counter("rpc.frames.received", "Frames received from other nodes.");
    receivedBytes =
        telemetry.counter("rpc.bytes.received", "Bytes of frames received from other nodes.");
    relayed = telemetry.counter("rpc.frames.relayed", "Frames forwarded between two other nodes.");
    callLatency =
        telemetry.latency("rpc.call", "Time from a call to another node until its response.");
    responses = outcome(telemetry, "answered");
    for (CallOutcome.Reason reason : CallOutcome.Reason.values()) {
      failures.put(reason, outcome(telemetry, reason.label()));
    }
    for (Drop drop : Drop.values()) {
      drops.put(
          drop,
          telemetry.counter(
              "rpc.messages.dropped", "Messages never sent, by reason.", "reason", drop.label));
    }
    telemetry.gauge("rpc.calls.in-flight", "Calls waiting for a response.", inFlight::sum);
  }

  static void gaugePeers(Telemetry telemetry, Messenger<?> messenger) {
    telemetry.gauge("rpc.peers", "Nodes connected.", () -> messenger.connected().size());
    telemetry.gauge(
        "rpc.peers.relayed",
        "Nodes connected only through a relay.",
        () -> messenger.relayed().size());
  }

  private static Counter outcome(Telemetry telemetry, String label) {
    return telemetry.counter("rpc.calls", "Calls to other nodes, by outcome.", "outcome", label);
  }

  void hit(String event) {
    probes.hit(event);
  }

  void dropped(Drop reason) {
    count(drops, reason);
  }

  void called() {
    inFlight.increment();
  }

  void responded(long nanos) {
    inFlight.decrement();
    responses.increment();
    callLatency.record(nanos);
  }

  /// Counts a call that failed while in flight.
  void failed(CallOutcome.Reason reason) {
    inFlight.decrement();
    count(failures, reason);
  }

  /// Counts a call that was rejected before it was sent.
  void rejected(CallOutcome.Reason reason) {
    count(failures, reason);
  }

  private static <K> void count(Map<K, Counter> counters, K key) {
    Counter counter = counters.get(key);
    if (counter != null) {
      counter.increment();
    }
  }
}
