package dev.evenkeel.control.alarm;

import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.data.monitoring.PathCounts;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// The process that the recent failures of canaries and applications point to.
///
/// @param node its node number
/// @param cause a description for an alarm
public record Blame(int node, String cause) {
  private static final int FAILURES_MIN = 3;

  /// Paths that do not involve the process may have this share of its failures.
  private static final double OTHERS_MAX = 0.1;

  /// Returns the one process that is the endpoint or the leader on almost all failed paths,
  /// provided that other paths work.
  public static Optional<Blame> of(List<PathCounts> paths, List<ClientEndpoint> endpoints) {
    List<Blame> all = endpoints.stream().flatMap(each -> of(paths, each).stream()).toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }

  private static Optional<Blame> of(List<PathCounts> paths, ClientEndpoint process) {
    long through = 0;
    long led = 0;
    long otherFailures = 0;
    long otherSuccesses = 0;
    SortedSet<String> senders = new TreeSet<>();
    for (PathCounts path : paths) {
      PathCounts.Key key = path.key();
      if (process.isAt(key.endpoint())) {
        through += path.failures();
      } else if (key.leader() == process.node()) {
        led += path.failures();
      } else {
        // A canary's transaction also involves leaders that it does not know.
        otherFailures += key.leader() == 0 && !key.canary().isEmpty() ? 0 : path.failures();
        otherSuccesses += path.requests() - path.failures();
        continue;
      }
      if (path.failures() > 0) {
        senders.add(key.sender());
      }
    }
    if (through + led < FAILURES_MIN
        || otherFailures > OTHERS_MAX * (through + led)
        || otherSuccesses == 0) {
      return Optional.empty();
    }
    String cause =
        led == 0
            ? "requests fail only through node "
                + process.node()
                + " ("
                + process.url()
                + "), from "
                + String.join(", ", senders)
            : "requests fail only for the partitions that node "
                + process.node()
                + " leads"
                + (through == 0 ? "" : ", or through it");
    return Optional.of(new Blame(process.node(), cause));
  }
}
