package dev.evenkeel.replication.partition;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A command that has been proposed for a slot but not yet applied.
public final class Proposal {
  public final long slot;
  public final Command command;

  /// The proposed payload. The same array instance is passed back when it is chosen.
  public final byte[] bytes;

  private final List<Waiter> waiters = new ArrayList<>(1);

  /// Waits for the proposal's outcome. The first waiter is the proposing request, followed by the
  /// requests that depend on it.
  public interface Waiter {
    /// Called when the proposal has been applied.
    public void applied();

    /// Called when a different value was chosen for the slot, so the proposal had no effect.
    public void displaced();

    /// Called when it is unknown whether the proposal will be applied.
    public void lost(String reason);

    /// Returns the time at which the waiter gives up, on the node's monotonic clock.
    long deadline();
  }

  public Proposal(long slot, Command command, byte[] bytes) {
    this.slot = slot;
    this.command = command;
    this.bytes = bytes;
  }

  /// Returns whichever proposal has the later slot, or null if both are null.
  static @Nullable Proposal later(@Nullable Proposal one, @Nullable Proposal other) {
    return one == null || (other != null && one.slot < other.slot) ? other : one;
  }

  public void addWaiter(Waiter waiter) {
    waiters.add(waiter);
  }

  public void applied() {
    waiters.forEach(Waiter::applied);
    waiters.clear();
  }

  public void displaced() {
    waiters.forEach(Waiter::displaced);
    waiters.clear();
  }

  /// Fails the waiters whose deadline has passed. The command itself may still be applied.
  public void expire(long now, String reason) {
    waiters.removeIf(waiter -> {
      boolean isDue = now - waiter.deadline() >= 0;
      if (isDue) {
        waiter.lost(reason);
      }
      return isDue;
    });
  }

  /// Whether any request is waiting for the outcome.
  public boolean isAwaited() {
    return !waiters.isEmpty();
  }

  public void lost(String reason) {
    waiters.forEach(waiter -> waiter.lost(reason));
    waiters.clear();
  }
}
