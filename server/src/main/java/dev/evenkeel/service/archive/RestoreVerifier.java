package dev.evenkeel.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.replication.replica.ArchivedLog;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Periodically verifies that the archive can be restored. Rebuilds the locally led partitions of
/// the smallest table, the largest table and a random table, and compares them with the live data.
public final class RestoreVerifier {
  private static final Duration POLL_INTERVAL_MAX = Duration.ofMinutes(1);
  private static final int ATTEMPTS_MAX = 15;
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final ArchiveContext context;
  private final Environment environment;
  private final RandomGenerator random;
  private final Duration interval;
  private final ArchiveFaults faults;

  private final BackgroundTask task;
  private volatile Result last = Result.NEVER;

  /// The result of the latest verification.
  ///
  /// @param millis when it ended, in wall-clock milliseconds since the epoch; 0 if it never ran
  /// @param partitions the number of partitions compared
  /// @param problem empty if all partitions matched
  public record Result(long millis, int partitions, String problem) {
    static final Result NEVER = new Result(0, 0, "");

    private byte[] encode() {
      return (millis + "\n" + partitions + "\n" + problem).getBytes(UTF_8);
    }

    /// Returns [#NEVER] if the object is damaged.
    private static Result decode(byte[] encoded) {
      String[] fields = new String(encoded, UTF_8).split("\n", 3);
      try {
        return new Result(Long.parseLong(fields[0]), Integer.parseInt(fields[1]), fields[2]);
      } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
        return NEVER;
      }
    }
  }

  public RestoreVerifier(ArchiveContext context) {
    this.context = context;
    this.interval = context.options().timing().verifyInterval();
    this.environment = context.environment();
    this.faults = new ArchiveFaults(context);
    this.random = environment.entropy().stream("rehearsals");

    Duration pollInterval =
        interval.compareTo(POLL_INTERVAL_MAX) < 0 ? interval : POLL_INTERVAL_MAX;
    this.task = BackgroundTask.every("restore-verifier", pollInterval, this::runOnce);
  }

  public BackgroundTask task() {
    return task;
  }

  /// Returns this node's latest verification result. Thread-safe.
  public Result lastResult() {
    return last;
  }

  private String name() {
    return context.archive().layout().verifications() + context.node();
  }

  private void runOnce() throws IOException, InterruptedException {
    if (last.millis == 0) {
      byte[] known = context.archive().objects().get(name());
      last =
          known == null
              ? new Result(environment.clock().wallMillis(), 0, "")
              : Result.decode(known);
      context.archive().objects().put(name(), last.encode());
    }
    if (environment.clock().wallMillis() - last.millis >= interval.toMillis()) {
      last = verify();
      context.archive().objects().put(name(), last.encode());
    }
  }

  private Result verify() throws IOException, InterruptedException {
    Set<Long> chosen = chooseTables();
    int compared = 0;
    String problem = "";
    for (StorageReplica replica : context.localNodes().replicas()) {
      if (chosen.contains(replica.partition().table()) && replica.serves()) {
        String found = difference(replica);
        compared++;
        context.telemetry().probes().hit("archive.rehearsed");
        problem = problem.isEmpty() ? found : problem;
      }
    }
    if (!problem.isEmpty()) {
      faults.report(
          ArchiveFaults.Kind.REHEARSAL, "the archive differs from the stored data: " + problem);
    }
    return new Result(environment.clock().wallMillis(), compared, problem);
  }

  private Set<Long> chooseTables() {
    List<Table> tables =
        context.archivedTables().stream()
            .filter(table -> table.restoreState() == null)
            .sorted(Comparator.comparingLong(this::bytes))
            .toList();
    Set<Long> chosen = new HashSet<>();
    if (!tables.isEmpty()) {
      chosen.add(tables.getFirst().id());
      chosen.add(tables.getLast().id());
      chosen.add(tables.get(random.nextInt(tables.size())).id());
    }
    return chosen;
  }

  /// Returns the size of the table's replicas in this process.
  private long bytes(Table table) {
    long bytes = 0;
    for (StorageNode node : context.localNodes()) {
      for (long group : table.schema().partitioning().groups()) {
        StorageReplica replica = node.replica(group);
        bytes += replica == null ? 0 : replica.state().items().bytes();
      }
    }
    return bytes;
  }

  /// Compares a replica with the archive, allowing for the archive to lag by a few seconds.
  ///
  /// @throws IOException if the result is inconclusive because the archive is unreachable or far
  ///   behind, or the node is shutting down
  private String difference(StorageReplica replica) throws IOException, InterruptedException {
    try (ArchivedLog.Snapshot snapshot = replica.progress().archived().snapshot()) {
      @Nullable String problem = null;
      long attempts =
          ATTEMPTS_MAX + context.options().timing().archiveInterval().dividedBy(RETRY_DELAY);
      for (int attempt = 0; attempt < attempts; attempt++) {
        if (task.isStopped()) {
          throw new IOException("the node is shutting down");
        }
        long released = replica.progress().archived().released();
        if (released == Long.MAX_VALUE) {
          // The replica has moved or its table was deleted, so the archive may never catch up.
          throw new IOException("partition " + replica.group() + " is no longer archived here");
        }
        if (released >= snapshot.state().appliedSlot()) {
          try (ArchiveReader reader = context.readers().open(context.archive().region())) {
            ReplicaComparison comparison = new ReplicaComparison(reader, context.stores());
            try {
              return comparison.compare(snapshot);
            } catch (IOException | RuntimeException e) {
              // Blame the archive only if the object store is reachable. Otherwise this call
              // throws.
              if (comparison.startsAfter(snapshot)) {
                throw new IOException(
                    "the first snapshot of partition " + replica.group() + " is too recent", e);
              }
              problem = "the archive is unusable: " + e.getMessage();
            }
          }
        }
        environment.tasks().pause(RETRY_DELAY);
      }
      if (problem == null) {
        throw new IOException("the archive is far behind");
      }
      return problem;
    }
  }
}
