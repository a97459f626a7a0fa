package dev.evenkeel.control.epoch;

import dev.evenkeel.control.membership.Hosts;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides from the fingerprints of the data directories whether a starting process is part of a
/// copy. Methods block. Not thread-safe.
///
/// A node that finds itself in a new directory may have moved alone, or with the whole cluster. It
/// marks itself and waits. A running node shows that this is the original, because a copy has none.
/// If most nodes have marked themselves instead, the cluster is a copy.
final class DirectoryCheck {
  /// Leaves the original's running nodes the time to connect.
  private static final Duration MAJORITY_WAIT = Duration.ofSeconds(3);

  /// Leaves the listed nodes the time to mark themselves.
  private static final Duration NEWCOMER_WAIT = Duration.ofSeconds(10);

  /// If the nodes that could settle a move stay down for this long, the operator must decide.
  private static final Duration MINORITY_WAIT = Duration.ofMinutes(5);

  enum Result {
    ORIGINAL,
    UNDECIDED,
    COPY
  }

  private final EpochContext context;
  private final long startedAt;

  /// When most nodes were first seen to be marked, on the monotonic clock.
  private @Nullable Long majorityAt;

  DirectoryCheck(EpochContext context) {
    this.context = context;
    this.startedAt = now();
  }

  Result run() {
    EpochOptions options = context.options();
    if (options.directory() == null) {
      return !context.isMultiProcess() || context.hasRunningPeer()
          ? Result.ORIGINAL
          : Result.UNDECIDED;
    }
    LocalNodes nodes = context.region().localNodes();
    List<Hosts.Host> hosts = context.hosts().all();
    Hosts.@Nullable Host own =
        hosts.stream().filter(host -> host.node() == nodes.self()).findFirst().orElse(null);
    if (hosts.isEmpty() || context.catalogue().isUnused() || (own != null && isInPlace(own))) {
      return Result.ORIGINAL;
    }
    if (!context.isMultiProcess()) {
      // A zone that was rebuilt has a new identity, but the same directory.
      return isInPlace(hosts.getFirst()) ? Result.ORIGINAL : Result.COPY;
    }
    if (context.hasRunningPeer()) {
      return Result.ORIGINAL;
    }
    long moved = hosts.stream().filter(Hosts.Host::hasMoved).count();
    if (own != null && !own.hasMoved()) {
      context.hosts().markMoved(options.fingerprint());
      return run();
    }
    return decide(moved);
  }

  private boolean isInPlace(Hosts.Host host) {
    return !host.hasMoved()
        && (host.fingerprint().equals(context.options().fingerprint())
            || host.fingerprint().equals(context.options().withoutArchive()));
  }

  private Result decide(long moved) {
    if (moved == 0) {
      return hasLasted(startedAt, NEWCOMER_WAIT) ? Result.ORIGINAL : Result.UNDECIDED;
    }
    int members = context.hosts().members();
    majorityAt = 2 * moved <= members ? null : majorityAt == null ? (Long) now() : majorityAt;
    boolean isCopy =
        moved == members
            || (majorityAt != null && hasLasted(majorityAt, MAJORITY_WAIT))
            || hasLasted(startedAt, MINORITY_WAIT);
    return isCopy ? Result.COPY : Result.UNDECIDED;
  }

  private boolean hasLasted(long since, Duration time) {
    return now() - since >= time.toNanos();
  }

  private long now() {
    return context.environment().clock().monotonicNanos();
  }
}
