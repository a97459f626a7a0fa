package dev.evenkeel.engine.paxos;

/// The leader's view of one member's replication progress in the current ballot.
final class Progress {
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

  /// The last slot of each in-flight message, oldest first.
  private final long[] window;

  private int inWindow;

  /// The slot at which sending resumed after a gap, or 0 once the resent entries are acknowledged.
  private long resumedFrom;

  Progress(long node, int windowMax, long next, long now) {
    this.node = node;
    this.window = new long[windowMax];
    this.next = next;
    this.progressedAt = now;
    this.requestedAt = now;
    this.owingSince = now;
  }

  boolean canSend() {
    return responded && !fetching && inWindow < window.length;
  }

  boolean isIdle() {
    return inWindow == 0;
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
  void sent(long last, long now) {
    if (inWindow == 0) {
      progressedAt = now;
      owingSince = resumedFrom == 0 ? now : owingSince;
    }
    window[inWindow++] = last;
    next = last + 1;
  }

  void accepted(long upTo, long now) {
    if (upTo > match) {
      match = upTo;
      owingSince = now;
      progressedAt = now;
      next = Math.max(next, match + 1);
    }
    int done = 0;
    while (done < inWindow && window[done] <= upTo) {
      done++;
    }
    System.arraycopy(window, done, window, 0, inWindow - done);
    inWindow -= done;
    if (done > 0) {
      resumedFrom = 0;
    }
  }

  /// Handles a gap: the member expected `slot` but received a later one. After a restart, `slot`
  /// may be below `match` if the member has forgotten that slots were chosen.
  ///
  /// Every out-of-order message triggers such a report, but only the first has an effect. It treats
  /// all in-flight messages as lost, and resumes sending at `slot`.
  void missing(long slot, long now) {
    if (inWindow == 0 || resumedFrom != slot) {
      inWindow = 0;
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
