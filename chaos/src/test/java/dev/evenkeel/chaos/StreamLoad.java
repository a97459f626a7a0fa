package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// A workload that writes to a table with a stream and a global index while a consumer reads the
/// stream. The records must match the acknowledged writes, and the index must converge to the
/// table.
final class StreamLoad implements Workload {
  static final String INDEX = "byValue";

  private static final int WRITERS_PER_NODE = 4;
  private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(60);
  private static final Duration IDLE = Duration.ofMillis(10);

  /// An item written last for each writer. A consumer that has received it has all of that writer's
  /// records.
  private static final String MARKER = "marker";

  /// How long the consumer keeps polling for extra records after the markers.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  private final long seed;
  private final RegionCounts counts = new RegionCounts();
  private final ClientThreads writing;
  private final ClientThreads following;
  private final List<StreamWriter> writers = new ArrayList<>();
  private final StreamRecords records = new StreamRecords();
  private @Nullable StreamFollower consumer;

  StreamLoad(long seed) {
    this(seed, Duration.ZERO);
  }

  /// @param pause how long a client waits before each operation
  StreamLoad(long seed, Duration pause) {
    this.writing = new ClientThreads(pause);
    this.following = new ClientThreads(pause);
    this.seed = seed;
  }

  @Override
  public void prepare(Connection connection) throws Exception {
    Table.createIndexed(
        connection,
        INDEX,
        ", \"StreamSpecification\": {\"StreamEnabled\": true,"
            + " \"StreamViewType\": \"NEW_AND_OLD_IMAGES\"}");
  }

  @Override
  public void start(RegionProcesses region) {
    for (int i = 0; i < WRITERS_PER_NODE * RegionProcesses.NODES; i++) {
      StreamWriter writer = new StreamWriter(this, new Sessions(region, i), seed, i);
      writers.add(writer);
      writing.start(writer.owner(), writer);
    }
    Sessions sessions = new Sessions(region, 0);
    StreamFollower follower = new StreamFollower(sessions, new Random(seed), records::add);
    consumer = follower;
    following.start("consumer", () -> follow(sessions, follower));
  }

  private void follow(Sessions sessions, StreamFollower follower) {
    try (sessions) {
      while (following.awaitTurn()) {
        if (follower.poll() == 0) {
          Await.sleep(IDLE);
        }
      }
    }
  }

  @Override
  public RegionCounts counts() {
    return counts;
  }

  boolean awaitTurn() {
    return writing.awaitTurn();
  }

  /// Stops the writers. The consumer continues until it has received everything.
  @Override
  public void stop() throws InterruptedException {
    writing.stop();
  }

  @Override
  public void verify(RegionProcesses region) throws Exception {
    try (Connection connection = region.connect(0)) {
      for (StreamWriter writer : writers) {
        assertThat(Table.put(connection, writer.owner(), MARKER, MARKER).isSuccess()).isTrue();
      }
      try {
        Await.until(
            CATCH_UP_LIMIT,
            "the consumer has everything",
            () ->
                writers.stream().noneMatch(writer -> records.of(writer.owner(), MARKER).isEmpty()));
        Await.sleep(GRACE_PERIOD);
      } finally {
        following.stop();
      }
      Await.until(
          CATCH_UP_LIMIT,
          "the index is what the table is",
          () -> Table.entries(connection, INDEX).equals(Table.entries(connection, "")));
      int items = 0;
      int mutations = 0;
      for (StreamWriter writer : writers) {
        items += verify(writer, Table.query(connection, writer.owner()));
        for (String name : writer.items().keySet()) {
          mutations += records.of(writer.owner(), name).size();
        }
      }
      long interruptions = consumer == null ? 0 : consumer.interruptions();
      assertThat(interruptions).as("interruptions of the consumer").isPositive();
      counts.report(
          "verdict: the %d records of %d items are the mutations that were acknowledged, and %d of"
              + " %d of unknown outcome; the consumer was interrupted %d times",
          mutations, items, mutations - counts.writes.get(), counts.unknown.get(), interruptions);
    }
  }

  /// @param table this writer's items in the table
  private int verify(StreamWriter writer, Map<String, String> table) {
    writer
        .items()
        .forEach((name, mutations) -> {
          List<String> found = records.of(writer.owner(), name);
          assertThat(mutations.areExactly(found))
              .as("%s/%s: records %s, mutations %s", writer.owner(), name, found, mutations)
              .isTrue();
          assertThat(table.getOrDefault(name, ""))
              .as("%s/%s in the table", writer.owner(), name)
              .isEqualTo(found.isEmpty() ? "" : found.getLast());
        });
    return writer.items().size();
  }
}
