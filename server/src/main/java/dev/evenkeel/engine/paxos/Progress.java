package dev.evenkeel.engine.paxos;

import java.util.ArrayDeque;

/// The leader's view of one member's replication progress in the current ballot.
final class Progress {
  /// The least that a message counts for, which limits the number of small ones.
  private static final int MESSAGE_BYTES_MIN = 16 << 10;

  final long node;

  /// The member has durably accepted every slot up to this one, or knows it to be chosen.
  long match;

  /// The slot to send next.
  long next;

  /// The highest chosen slot sent to the member. The message may have been lost.
  long chosenSent;

  /// The member knows every slot up to this one to be chosen.
  long chosen;

  /// The support epoch in which the member adopted the ballot, or −1 if it has not.
  long epoch = -1;

  /// Slots up to this one are durable in the member's store.
  long stored;

  /// The sum of the two stored slots (by all and by a quorum) last sent to the member, which grows
  /// whenever either does. The message may have been lost.
  long storesSent;

  /// Whether the member has responded in this ballot. Entries are sent only after it has.
  boolean responded;

  /// Whether entries for the member are being read from disk.
  boolean fetching;

  /// When the member last acknowledged new entries, or when sending to it started, resumed or timed
  /// out.
  long progressedAt;

  /// Since when the member has owed an acknowledgement. Resending does not change it.
  long owingSince;

  /// When a response was last requested from the member.
  long requestedAt;

  private final Options options;

  /// Oldest first.
  private final ArrayDeque<Sent> inFlight = new ArrayDeque<>(0);

  private long bytesInFlight;

  /// The slot at which sending resumed after a gap, or 0 once the resent entries are acknowledged.
  private long resumedFrom;

  private record Sent(long lastSlot, int bytes) {}

  Progress(long node, Options options, long next, long now) {
    this.node = node;
    this.options = options;
    this.next = next;
    this.progressedAt = now;
    this.requestedAt = now;
    this.owingSince = now;
  }

  boolean canSend() {
    return responded
        && !fetching
        && (inFlight.size() < options.window() || bytesInFlight < options.linkBytes());
  }

  boolean isIdle() {
    return inFlight.isEmpty();
  }

  /// Whether the member needs a message only to learn that slots are chosen. While entries are in
  /// flight or open, the next message tells it. After the last entry, it must not have to wait for
  /// its own sync.
  boolean missesChosen(long chosenSlot, long lastSlot) {
    return isIdle()
        ? chosenSent < Math.min(chosenSlot, match)
        : chosenSlot == lastSlot && chosenSent < chosenSlot && chosenSlot < next;
  }

  /// Records a sent message that ends at slot `last`.
  void sent(long last, int bytes, long now) {
    if (isIdle()) {
      progressedAt = now;
      owingSince = resumedFrom == 0 ? now : owingSince;
    }
    inFlight.add(new Sent(last, Math.max(bytes, MESSAGE_BYTES_MIN)));
    bytesInFlight += inFlight.getLast().bytes;
    next = last + 1;
  }

  void accepted(long upTo, long now) {
    if (upTo > match) {
      match = upTo;
      owingSince = now;
      progressedAt = now;
      next = Math.max(next, match + 1);
    }
    while (!isIdle() && inFlight.getFirst().lastSlot <= upTo) {
      bytesInFlight -= inFlight.remove().bytes;
      resumedFrom = 0;
    }
  }

  /// Handles a gap: the member expected `slot` but received a later one. After a restart, `slot`
  /// may be below `match` if the member has forgotten that slots were chosen.
  ///
  /// Every out-of-order message triggers such a report, but only the first has an effect. It treats
  /// all in-flight messages as lost, and resumes sending at `slot`.
  void missing(long slot, long now) {
    if (isIdle() || resumedFrom != slot) {
      inFlight.clear();
      bytesInFlight = 0;
      resumedFrom = slot;
      next = slot;
      fetching = false;
      progressedAt = now;
    }
  }

  /// Lets the next report of a gap take effect, because resent entries can be lost too.
  void allowResend(long now) {
    resumedFrom = 0;
    progressedAt = now;
  }
}
