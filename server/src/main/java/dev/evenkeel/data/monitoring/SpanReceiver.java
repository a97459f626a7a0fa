package dev.evenkeel.data.monitoring;

import dev.evenkeel.platform.telemetry.RequestRecord;
import org.jspecify.annotations.Nullable;

/// Receives the requests that are sampled for tracing. Methods are called on event loops, and must
/// not block.
public interface SpanReceiver {
  /// @param parent null if the client sent none
  boolean samples(@Nullable TraceParent parent);

  /// Adds a request that has just finished.
  void add(RequestRecord request, @Nullable TraceParent parent);
}
