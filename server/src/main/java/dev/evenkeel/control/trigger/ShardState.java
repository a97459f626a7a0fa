package dev.evenkeel.control.trigger;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.data.stream.Position;

/// A trigger's checkpoint in one shard, and what operators see of its work there. Times are in
/// epoch milliseconds, and 0 means never.
///
/// @param claim the worker that may change this state
/// @param pendingMillis the commit time of the oldest record that the worker has not completed
record ShardState(Position position, Claim claim, long pendingMillis, Outcomes outcomes) {
  /// @param node the identity of the worker's process
  /// @param run see [dev.evenkeel.cluster.catalogue.RegionHistory.Run]
  record Claim(long node, long run) {
    static final Claim RELEASED = new Claim(0, 0);
  }

  /// @param succeededMillis the time of the last successful call
  /// @param error the last error, which may have been overcome
  /// @param discarded the number of records that were given up after retries or for their age
  /// @param lostMillis when the stream was last found to have removed unread records
  record Outcomes(
      long succeededMillis,
      String error,
      long errorMillis,
      boolean isFailing,
      long discarded,
      long lostMillis) {
    static final Outcomes NONE = new Outcomes(0, "", 0, false, 0, 0);

    Outcomes succeeded(long now) {
      return new Outcomes(now, error, errorMillis, false, discarded, lostMillis);
    }

    Outcomes failed(String reason, long now) {
      return new Outcomes(succeededMillis, reason, now, true, discarded, lostMillis);
    }

    Outcomes recovered() {
      return new Outcomes(succeededMillis, error, errorMillis, false, discarded, lostMillis);
    }

    Outcomes plusDiscarded(int count) {
      return new Outcomes(
          succeededMillis, error, errorMillis, isFailing, discarded + count, lostMillis);
    }

    Outcomes lost(String reason, long now) {
      return new Outcomes(succeededMillis, reason, now, isFailing, discarded, now);
    }

    /// Combines the outcomes of two shards. A current error hides one that has been overcome.
    Outcomes plus(Outcomes other) {
      boolean isOwnError =
          isFailing == other.isFailing ? errorMillis >= other.errorMillis : isFailing;
      Outcomes shown = isOwnError ? this : other;
      return new Outcomes(
          Math.max(succeededMillis, other.succeededMillis),
          shown.error,
          shown.errorMillis,
          shown.isFailing,
          discarded + other.discarded,
          Math.max(lostMillis, other.lostMillis));
    }
  }

  static ShardState at(Position position) {
    return new ShardState(position, Claim.RELEASED, 0, Outcomes.NONE);
  }

  ShardState with(Claim other) {
    return new ShardState(position, other, pendingMillis, outcomes);
  }

  ItemFields encode() {
    return new ItemFields()
        .put("position", position.encode())
        .put("node", claim.node)
        .put("run", claim.run)
        .put("pending", pendingMillis)
        .put("succeeded", outcomes.succeededMillis)
        .put("error", outcomes.error)
        .put("errorAt", outcomes.errorMillis)
        .put("failing", outcomes.isFailing)
        .put("discarded", outcomes.discarded)
        .put("lost", outcomes.lostMillis);
  }

  static ShardState decode(ItemFields item) {
    return new ShardState(
        Position.decode(item.text("position")),
        new Claim(item.number("node"), item.number("run")),
        item.number("pending"),
        new Outcomes(
            item.number("succeeded"),
            item.text("error"),
            item.number("errorAt"),
            item.bool("failing"),
            item.number("discarded"),
            item.number("lost")));
  }
}
