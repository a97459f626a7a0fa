package dev.evenkeel.platform.memory;

/// A part of the heap with a limit, as metrics report it. Thread-safe.
public interface MemoryUse {
  long capacity();

  long reservedBytes();
}
