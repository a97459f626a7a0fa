package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.cluster.OwnTables.attribute;
import static dev.evenkeel.tools.cluster.OwnTables.definition;
import static dev.evenkeel.tools.cluster.OwnTables.item;
import static dev.evenkeel.tools.cluster.OwnTables.string;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.cluster.OwnTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Writes to a table with a stream and a global secondary index while a consumer reads the stream.
/// The records must match the acknowledged writes, and the index must converge to the table.
public final class StreamWorkload implements Workload {
  public static final String INDEX = "byValue";
  public static final int WRITERS = 12;

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration IDLE = Duration.ofMillis(10);

  /// An item written last for each writer. A consumer that has received it has all of that writer's
  /// records.
  private static final String MARKER = "marker";

  /// How long the consumer keeps polling for extra records after the markers.
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

  private final Traffic traffic;
  private final String table;
  private final ClientThreads clients;
  private final List<StreamWriter> writers = new ArrayList<>();
  private final StreamRecords records = new StreamRecords();
  private final StreamFollower consumer;

  private interface Condition {
    boolean holds() throws InterruptedException;
  }

  public StreamWorkload(Traffic traffic, String table) {
    this.traffic = traffic;
    this.table = table;
    this.clients = new ClientThreads(traffic.pause());
    this.consumer = new StreamFollower(table, traffic, records);
  }

  @Override
  public void prepare(OwnTables tables) throws ClientException, InterruptedException {
    tables.create(
        table,
        "AttributeDefinitions",
        List.of(
            definition(OwnTables.PARTITION_KEY), definition(OwnTables.SORT_KEY), definition("v")),
        "StreamSpecification",
        object("StreamEnabled", true, "StreamViewType", "NEW_AND_OLD_IMAGES"),
        "GlobalSecondaryIndexes",
        List.of(
            object(
                "IndexName", INDEX,
                "KeySchema", List.of(object("AttributeName", "v", "KeyType", "HASH")),
                "Projection", object("ProjectionType", "ALL"))));
  }

  @Override
  public void start() {
    for (int i = 0; i < WRITERS; i++) {
      StreamWriter writer = new StreamWriter(table, traffic, i);
      writers.add(writer);
      clients.repeat(writer.owner(), writer::operate);
    }
    clients.repeat("consumer", this::consume);
  }

  private void consume() throws InterruptedException {
    if (consumer.poll() == 0) {
      Thread.sleep(IDLE);
    }
  }

  @Override
  public ClientThreads clients() {
    return clients;
  }

  @Override
  public String verify() throws InterruptedException {
    Session session = new Session(traffic, 0);
    for (StreamWriter writer : writers) {
      session.require(
          "PutItem",
          object("TableName", table, "Item", item(writer.owner(), MARKER, "v", string(MARKER))));
    }
    await(
        "the stream did not deliver the last writes",
        () -> {
          consume();
          return writers.stream()
              .noneMatch(writer -> records.of(writer.owner() + "/" + MARKER).isEmpty());
        });
    Thread.sleep(GRACE_PERIOD);
    consume();
    await(
        "the index did not converge to its table",
        () ->
            values(session.scan(object("TableName", table, "IndexName", INDEX)))
                .equals(values(session.scan(table))));
    Map<String, List<String>> stored = values(session.scan(table));
    for (StreamWriter writer : writers) {
      writer
          .items()
          .forEach((name, mutations) -> verify(writer.owner() + "/" + name, mutations, stored));
    }
    return "the stream's "
        + records.size()
        + " records match the writes, and the index matches its table";
  }

  private void verify(String item, Mutations mutations, Map<String, List<String>> stored) {
    List<String> found = records.of(item);
    if (!mutations.areExactly(found)) {
      throw new Violation(
          "the stream has the values "
              + found
              + " for item "
              + item
              + ", but its writes were "
              + mutations);
    }
    String value = stored.getOrDefault(item, List.of("")).getFirst();
    if (!value.equals(found.isEmpty() ? "" : found.getLast())) {
      throw new Violation(
          "item " + item + " has the value '" + value + "', but its stream records are " + found);
    }
  }

  /// Groups the values by item, because a wrong index can have several entries for one.
  private static Map<String, List<String>> values(List<AttributeValue> items) {
    return items.stream()
        .collect(
            Collectors.groupingBy(
                OwnTables::id,
                Collectors.mapping(item -> attribute(item, "v"), Collectors.toList())));
  }

  private static void await(String failure, Condition condition) throws InterruptedException {
    long start = System.nanoTime();
    while (!condition.holds()) {
      if (System.nanoTime() - start > CATCH_UP_TIMEOUT.toNanos()) {
        throw new Violation(failure + " within " + CATCH_UP_TIMEOUT.toSeconds() + " s");
      }
      Thread.sleep(IDLE);
    }
  }
}
