package dev.evenkeel.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.model.Table;
import dev.evenkeel.replica.ArchivedLog;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storagenode.StorageNode;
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
public final class Rehearsals implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Rehearsals.class.getName());
  private static final Duration LOOK_MAX = Duration.ofMinutes(1);
  private static final int ATTEMPTS_MAX = 15;
  private static final Duration AGAIN_AFTER = Duration.ofSeconds(2);

  private final ArchiveParts parts;
  private final Environment environment;
  private final RandomGenerator random;
  private final Duration every;
  private final Faults faults;
  private final Comparison comparison;
  private final Routine routine;
  private volatile Last last = Last.NEVER;

  /// The result of the latest verification.
  ///
  /// @param millis when it ended, in wall-clock milliseconds since the epoch; 0 if it never ran
  /// @param partitions the number of partitions compared
  /// @param problem empty if all partitions matched
  public record Last(long millis, int partitions, String problem) {
    static final Last NEVER = new Last(0, 0, "");

    private byte[] encode() {
      return (millis + "\n" + partitions + "\n" + problem).getBytes(UTF_8);
    }

    private static Last decode(byte[] encoded) throws IOException {
      String[] parts = new String(encoded, UTF_8).split("\n", 3);
      try {
        return new Last(Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[2]);
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        throw new IOException("the stored result of the last archive verification is damaged", e);
      }
    }
  }

  public Rehearsals(ArchiveParts parts) {
    this.parts = parts;
    this.every = parts.options().pace().rehearsed();
    this.environment = parts.environment();
    this.faults = new Faults(parts.telemetry());
    this.random = environment.entropy().stream("rehearsals");
    this.comparison = new Comparison(parts.archive(), parts.stores());
    Duration look = every.compareTo(LOOK_MAX) < 0 ? every : LOOK_MAX;
    this.routine = new Routine(environment.tasks(), "rehearsals", look, this::look);
  }

  public void start() {
    if (!every.isZero()) {
      routine.start();
    }
  }

  @Override
  public void close() {
    routine.close();
  }

  /// Returns this node's latest verification result. Thread-safe.
  public Last last() {
    return last;
  }

  private String name() {
    return parts.archive().folder().rehearsals() + parts.node();
  }

  private void look() throws InterruptedException {
    try {
      if (last.millis == 0) {
        byte[] known = parts.archive().objects().get(name());
        last =
            known == null ? new Last(environment.clock().wallMillis(), 0, "") : Last.decode(known);
        parts.archive().objects().put(name(), last.encode());
      }
      if (environment.clock().wallMillis() - last.millis >= every.toMillis()) {
        last = rehearse();
        parts.archive().objects().put(name(), last.encode());
      }
    } catch (IOException e) {
      if (!routine.isClosed()) {
        LOGGER.log(System.Logger.Level.WARNING, "archive verification postponed: " + e.getMessage());
      }
    }
  }

  private Last rehearse() throws IOException, InterruptedException {
    Set<Long> chosen = chosen();
    int compared = 0;
    String problem = "";
    for (StorageNode node : parts.here()) {
      for (StorageReplica replica : node.replicas()) {
        if (chosen.contains(replica.partition().table()) && replica.serves()) {
          String found = difference(replica);
          compared++;
          parts.telemetry().probes().hit("archive.rehearsed");
          problem = problem.isEmpty() ? found : problem;
        }
      }
    }
    if (!problem.isEmpty()) {
      faults.found(Faults.Kind.REHEARSAL, "the archive differs from the stored data: " + problem);
    }
    return new Last(environment.clock().wallMillis(), compared, problem);
  }

  private Set<Long> chosen() {
    List<Table> tables =
        parts.archived().stream()
            .filter(table -> table.restoration() == null)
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
    for (StorageNode node : parts.here()) {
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
  ///     behind, or the node is shutting down
  private String difference(StorageReplica replica) throws IOException, InterruptedException {
    try (ArchivedLog.Snapshot snapshot = replica.progress().archived().snapshot()) {
      @Nullable String problem = null;
      for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
        if (routine.isClosed()) {
          throw new IOException("the node is shutting down");
        }
        if (replica.progress().archived().released() >= snapshot.state().appliedSlot()) {
          try {
            return comparison.of(snapshot);
          } catch (IOException | RuntimeException e) {
            // Blame the archive only if the object store is reachable. Otherwise this call throws.
            parts.archive().objects().get(name());
            problem = "the archive is unusable: " + e.getMessage();
          }
        }
        environment.tasks().pause(AGAIN_AFTER);
      }
      if (problem == null) {
        throw new IOException("the archive is far behind");
      }
      return problem;
    }
  }
}
