package dev.evenkeel.cluster.message;

import dev.evenkeel.engine.paxos.PeerDisks;
import dev.evenkeel.engine.paxos.Support;

/// Heartbeats and support, which drive failure detection and leases. All are one-way.
public sealed interface LivenessMessage extends NodeMessage {
  /// A heartbeat, which requests support; see [Support].
  ///
  /// @param wallMicros the sender's wall clock time, for [ClockOffsets]; 0 if not provided
  /// @param trustedMicros the sender's trusted time; 0 if it has none
  record Heartbeat(
      Support.Heartbeat heartbeat,
      long wallMicros,
      long trustedMicros,
      PeerDisks.State disks,
      NodeReport report)
      implements LivenessMessage {}

  /// Grants support in response to a heartbeat.
  record Supports(Support.Supported supported) implements LivenessMessage {}

  /// Announces that the sender has stopped serving and holds no leases.
  record ShuttingDown() implements LivenessMessage {}
}
