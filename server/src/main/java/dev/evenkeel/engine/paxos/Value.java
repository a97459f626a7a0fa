package dev.evenkeel.engine.paxos;

import java.util.Arrays;

/// The value that the group agrees on for a slot.
public sealed interface Value {
  /// A no-op, used to fill a hole or as a new leader's barrier.
  record Noop() implements Value {}

  /// An opaque command from the host. The array must not be modified after it is passed in.
  @SuppressWarnings("ArrayRecordComponent")
  record Command(byte[] bytes) implements Value {
    @Override
    public boolean equals(Object other) {
      return other instanceof Command(var theirs) && Arrays.equals(bytes, theirs);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
      return "Command[" + bytes.length + " bytes]";
    }
  }

  /// A configuration change. Once chosen, it takes effect at the next slot (R6).
  record Reconfigure(Configuration next) implements Value {}

  /// Ends the group and replaces it with two child groups (R9). Only no-ops and configurations may
  /// follow.
  ///
  /// @param first the ballot in which the split was first proposed; unchanged when it is
  ///   re-proposed
  /// @param children the host's description of the children; must not be modified after it is
  ///   passed in
  @SuppressWarnings("ArrayRecordComponent")
  record Split(Ballot first, byte[] children) implements Value {
    @Override
    public boolean equals(Object other) {
      return other instanceof Split(var theirs, var bytes)
          && first.equals(theirs)
          && Arrays.equals(children, bytes);
    }

    @Override
    public int hashCode() {
      return 31 * first.hashCode() + Arrays.hashCode(children);
    }

    @Override
    public String toString() {
      return "Split[first " + first + ", " + children.length + " bytes]";
    }
  }

  /// Returns the approximate size in bytes, in memory or in a message.
  default int size() {
    return switch (this) {
      case Noop _ -> 16;
      case Command(var bytes) -> 16 + bytes.length;
      case Reconfigure(var next) -> 32 + 16 * next.members().size();
      case Split(_, var children) -> 40 + children.length;
    };
  }
}
