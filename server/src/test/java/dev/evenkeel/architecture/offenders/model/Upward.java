package dev.evenkeel.architecture.offenders.model;

import dev.evenkeel.architecture.offenders.wal.Downward;
import org.jspecify.annotations.Nullable;

/// Violates the layering by using a package in a higher layer.
public class Upward {
  @Nullable Downward[] above = {};
}
