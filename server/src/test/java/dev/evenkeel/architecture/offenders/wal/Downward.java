package dev.evenkeel.architecture.offenders.wal;

import dev.evenkeel.architecture.offenders.model.Upward;

/// Uses a package in a lower layer, which is allowed.
public class Downward {
  Upward below = new Upward();
}
