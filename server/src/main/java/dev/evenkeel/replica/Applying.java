package dev.evenkeel.replica;

import dev.evenkeel.storage.StalledStoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Applies what was chosen, and once more after a while what the store refused. Serial executor
/// only.
///
/// A store that is behind is given a little more time with each refusal: it counts an attempt as if
/// that had waited. It is a problem, for which others had better lead, when that goes on.
final class Applying {
  /// How long to wait before the store is asked again to take what it refused.
  private static final Duration AGAIN_AFTER = Duration.ofMillis(200);

  private static final Duration STALL_MIN = Duration.ofMillis(1);
  private static final Duration STALL_MAX = Duration.ofSeconds(1);

  /// More than the clocks of two nodes differ.
  private static final long LEVEL_MICROS = 2_000_000;

  private final StorageReplica replica;
  private final NodeParts node;
  private final Applier applier;
  private final Executor serial;
  private @Nullable String problem;
  private boolean waits;

  /// How long to wait when the store says next that it is behind.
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
        problem("the store is behind: " + e.getMessage());
      }
      again(stall);
      stall = stall.compareTo(STALL_MAX) < 0 ? stall.multipliedBy(2) : stall;
    } catch (IOException e) {
      problem("the store takes no writes: " + e.getMessage());
      again(AGAIN_AFTER);
    }
  }

  /// What a follower catches up on would not become less if its leader refused writes.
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

  /// Why the store is behind; null when it is not.
  @Nullable String problem() {
    return problem;
  }

  /// Nothing is applied any more.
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
