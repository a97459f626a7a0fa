package dev.evenkeel.simulation;

/// Unwinds a node's stack at the disk operation where its machine loses power. It never escapes the
/// simulation: the code that drives the node catches it and crashes the disk.
public final class PowerLoss extends Error {
  private static final long serialVersionUID = 1L;

  PowerLoss() {
    super("the machine lost power", null, false, false);
  }
}
