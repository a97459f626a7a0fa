package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Outcome;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Stage;

/// Ends the timer of a call with what its outcome shows.
final class TimedOutcomes {
  private TimedOutcomes() {}

  static void end(CallTimer timer, long group, Outcome outcome) {
    switch (outcome) {
      case ReadOutcome.Item _, WriteOutcome.Applied _ -> {}
      case PageOutcome.Read(var page) -> timer.onPage(page.evaluated(), page.items().size());
      case ReadRejected(var error) when error.isBusyPartition() -> timer.onThrottled();
      case WriteOutcome.Rejected(var error) when error.isBusyPartition() -> timer.onThrottled();
      case ReadFailed(var reason) -> timer.onFailure(reason);
      case WriteOutcome.Unavailable(var reason) -> timer.onFailure(reason);
      case WriteOutcome.Unknown(var reason) -> timer.onFailure(reason);
      default -> {}
    }
    timer.end(group);
  }

  /// Ends a direct call to a replica in this process, unless that replica does not lead.
  ///
  /// @return whether the outcome is final
  static boolean endLocal(CallTimer timer, long group, Outcome outcome) {
    timer.lap(Stage.STORAGE);
    if (outcome instanceof NotLeader) {
      return false;
    }
    end(timer, group, outcome);
    return true;
  }
}
