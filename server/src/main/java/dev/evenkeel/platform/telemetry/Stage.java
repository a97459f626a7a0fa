package dev.evenkeel.platform.telemetry;

import java.util.List;
import java.util.Locale;

/// Where a request spends its time. The order is part of the wire format.
public enum Stage {
  /// Waiting for a thread, or behind other work on the table or partition.
  QUEUE,
  /// Authentication, parsing, authorization and admission control.
  ADMISSION,
  /// Finding the replica, including attempts without a response and pauses before retries.
  ROUTING,
  /// The way to a replica in another process, and back.
  NETWORK,
  /// Reading, evaluating and applying.
  STORAGE,
  /// Waiting for the leader's log.
  SYNC,
  /// Waiting for the other members' logs.
  QUORUM,
  /// Building the response, and waiting for earlier responses on the connection.
  RESPONSE;

  public static final List<Stage> ALL = List.of(values());

  /// Returns the name in metrics, logs and responses.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns the position in [#ALL].
  @SuppressWarnings("EnumOrdinal") // Arrays indexed by stage keep the request path cheap.
  int index() {
    return ordinal();
  }
}
