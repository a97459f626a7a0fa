package dev.evenkeel.replica;

import dev.evenkeel.storage.StalledStoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Applies chosen entries and retries when the store rejects them. Accessed only on the serial
/// executor.
///
/// Retries against a stalled store back off exponentially, because the store counts each attempt as
/// a wait. If the stall persists, it is reported as a problem so that another member can take over
/// leadership.
final class Applying {
  /// The delay before retrying a write that the store failed.
  private static final Duration AGAIN_AFTER = Duration.ofMillis(200);

  private static final Duration STALL_MIN = Duration.ofMillis(1);
  private static final Duration STALL_MAX = Duration.ofSeconds(1);

  /// A follower within this lag counts as caught up. It exceeds the clock skew between nodes.
  private static final long LEVEL_MICROS = 2_000_000;

  private final StorageReplica replica;
  private final NodeParts node;
  private final Applier applier;
  private final Executor serial;
  private @Nullable String problem;
  private boolean waits;

  /// The delay to use after the next stall.
  private Duration stall = STALL_MIN;

  Applying(StorageReplica replica, NodeParts node, Applier applier, Executor serial) {
    this.replica = replica;
    this.node = node;
    this.applier = applier;
    this.serial = serial;
  }

  void apply() {
    if (waits || !replica.state().isServing() || replica.hasFailed()) {
      return;
    }
    try {
      applier.apply();
      problem(null);
      stall = STALL_MIN;
      long halves = applier.takeHalves();
      if (halves > 0 && !replica.participant().leads() && isLevel()) {
        replica.use().followed(halves);
      }
      if (applier.takeRecorded()) {
        node.watch().recorded(replica);
      }
    } catch (StalledStoreException e) {
      node.probes().hit("replica.store-stalled");
      if (stall.compareTo(STALL_MAX) >= 0) {
        problem("the store is stalled: " + e.getMessage());
      }
      again(stall);
      stall = stall.compareTo(STALL_MAX) < 0 ? stall.multipliedBy(2) : stall;
    } catch (IOException e) {
      problem("the store rejects writes: " + e.getMessage());
      again(AGAIN_AFTER);
    }
  }

  /// Whether the follower is caught up. Catch-up traffic does not count as load, because throttling
  /// the leader would not reduce it.
  private boolean isLevel() {
    return node.clocks().wallMicros() - replica.state().newestCommit() < LEVEL_MICROS;
  }

  private void again(Duration after) {
    waits = true;
    node.environment().tasks().after(after, () -> serial.execute(this::again));
  }

  private void again() {
    waits = false;
    apply();
  }

  /// Returns why entries cannot be applied, or null if they can.
  @Nullable String problem() {
    return problem;
  }

  /// Clears the reported problem when the replica stops.
  void end() {
    problem(null);
  }

  private void problem(@Nullable String reason) {
    if ((problem == null) != (reason == null)) {
      node.watch().stalled(replica, reason != null);
    }
    problem = reason;
  }
}
