package dev.evenkeel.control.recovery;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.RecordFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// An entry in a surviving log.
///
/// @param isChosen whether the log proves that the entry was chosen
record Vote(Entry entry, boolean isChosen) {
  /// Returns the vote that a new leader would have to adopt (P4).
  static @Nullable Vote best(@Nullable Vote one, @Nullable Vote other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    boolean isBetter =
        one.isChosen == other.isChosen
            ? other.entry.ballot().isAbove(one.entry.ballot())
            : other.isChosen;
    return isBetter ? other : one;
  }

  byte[] encode() {
    return RecordFormat.encode(new AcceptorRecord.Accepted(entry, isChosen ? entry.slot() : 0));
  }

  static @Nullable Vote decode(byte @Nullable [] encoded) throws IOException {
    return encoded != null
            && RecordFormat.decode(encoded)
                instanceof AcceptorRecord.Accepted(var entry, long chosen)
        ? new Vote(entry, chosen > 0)
        : null;
  }
}
