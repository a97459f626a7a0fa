package dev.evenkeel.simulation;

import java.nio.ByteBuffer;

/// Observes every frame that the simulated network delivers or tampers with.
public interface NetworkObserver {
  /// What happened to a frame.
  enum Fate {
    DELIVERED,
    LOST,
    DUPLICATED,
    REORDERED,
    CORRUPTED
  }

  /// @param frame must not be modified
  void frame(int from, int to, Fate fate, ByteBuffer frame);
}
