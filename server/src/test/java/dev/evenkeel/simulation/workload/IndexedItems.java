package dev.evenkeel.simulation.workload;

import dev.evenkeel.simulation.ClientResponse;
import java.util.random.RandomGenerator;

/// Writes items so that they enter, move within and leave global indexes: it puts, updates and
/// deletes items, and sets and removes their index keys. One index exists from the start. A second
/// is added during the run and backfilled while the table changes and its stream is turned on and
/// off.
///
/// `IndexesMatch` checks the resulting index contents.
public final class IndexedItems implements Workload {
  public static final String TABLE = "Indexed";

  private static final int COLLECTIONS = 6;
  private static final int ITEMS = 12;
  private static final int INDEX_KEYS = 4;
  private static final int LARGE_ONE_IN = 3;
  private static final int PADDING_MAX = 6_000;

  /// The maximum delay before the second index is added.
  private static final long ADDED_WITHIN_NANOS = 1_500_000_000;

  /// The maximum delay before the table's stream is toggled again.
  private static final long CHANGED_WITHIN_NANOS = 20_000_000;

  private static final String DEFINITIONS =
      """
      {"AttributeName":"pk","AttributeType":"S"},{"AttributeName":"sk","AttributeType":"S"},\
      {"AttributeName":"g","AttributeType":"S"}\
      """;
  private static final String OF_H = ",{\"AttributeName\":\"h\",\"AttributeType\":\"S\"}";

  private static final String BY_H =
      """
      {"IndexName":"byH","KeySchema":[{"AttributeName":"h","KeyType":"HASH"},\
      {"AttributeName":"g","KeyType":"RANGE"}],"Projection":{"ProjectionType":"INCLUDE",\
      "NonKeyAttributes":["filler"]}}\
      """;

  private final Session session;
  private final int clients;
  private final RandomGenerator random;

  public IndexedItems(Session session, int clients) {
    this.session = session;
    this.clients = clients;
    this.random = session.region().simulator().stream("indexed/another");
  }

  /// Returns the CreateTable request body, including the first index.
  public static String creation() {
    return """
    {"TableName":"%s","BillingMode":"PAY_PER_REQUEST","AttributeDefinitions":[%s],"KeySchema":[\
    {"AttributeName":"pk","KeyType":"HASH"},{"AttributeName":"sk","KeyType":"RANGE"}],\
    "GlobalSecondaryIndexes":[{"IndexName":"byG","KeySchema":[\
    {"AttributeName":"g","KeyType":"HASH"}],"Projection":{"ProjectionType":"ALL"}}]}\
    """
        .formatted(TABLE, DEFINITIONS);
  }

  @Override
  public void start() {
    for (int i = 0; i < clients; i++) {
      new Client(session, "indexed/" + i, this::act).start();
    }
    session
        .region()
        .simulator()
        .after(
            random.nextLong(ADDED_WITHIN_NANOS),
            "add an index",
            () -> {
              addIndex();
              changeStream(true);
            });
  }

  /// Retries until the second index is known to exist or the run ends.
  private void addIndex() {
    if (!session.isRunning()) {
      return;
    }
    String body =
        """
        {"TableName":"%s","AttributeDefinitions":[%s%s],\
        "GlobalSecondaryIndexUpdates":[{"Create":%s}]}\
        """
            .formatted(TABLE, DEFINITIONS, OF_H, BY_H);
    session
        .region()
        .call(
            "UpdateTable",
            body,
            response -> {
              if (response.isOk() || response.body().contains("already exists")) {
                session.region().hit("simulation.index-added");
              } else {
                session.region().simulator().after(50_000_000, "ask again", this::addIndex);
              }
            });
  }

  /// Toggles the table's stream, which forces schema updates on its partitions, until the new index
  /// is active.
  private void changeStream(boolean on) {
    if (!session.isRunning()) {
      return;
    }
    String stream = on ? "true,\"StreamViewType\":\"KEYS_ONLY\"" : "false";
    String body =
        "{\"TableName\":\"%s\",\"StreamSpecification\":{\"StreamEnabled\":%s}}"
            .formatted(TABLE, stream);
    session
        .region()
        .call(
            "UpdateTable",
            body,
            response -> {
              int index = response.body().indexOf("\"IndexName\":\"byH\"");
              if (index < 0 || response.body().indexOf("\"IndexStatus\":\"ACTIVE\"", index) < 0) {
                long pause = random.nextLong(CHANGED_WITHIN_NANOS);
                session
                    .region()
                    .simulator()
                    .after(pause, "change the stream", () -> changeStream(!on));
              }
            });
  }

  private void act(Client client) {
    RandomGenerator random = client.random();
    String key =
        "\"pk\":{\"S\":\"i%d\"},\"sk\":{\"S\":\"%d\"}"
            .formatted(random.nextInt(COLLECTIONS), random.nextInt(ITEMS));
    String marker = client.region().markers().create();
    String g = "{\"S\":\"g" + random.nextInt(INDEX_KEYS) + "\"}";
    String h = "{\"S\":\"h" + random.nextInt(INDEX_KEYS) + "\"}";
    switch (random.nextInt(8)) {
      case 0, 1, 2 -> {
        String keys =
            (random.nextInt(3) > 0 ? ",\"g\":" + g : "")
                + (random.nextInt(3) > 0 ? ",\"h\":" + h : "");
        put(client, key + keys, marker);
      }
      case 3 -> update(client, key, "SET g = :g, v = :v", ",\":g\":" + g, marker);
      case 4 -> update(client, key, "SET h = :h, v = :v", ",\":h\":" + h, marker);
      case 5 -> {
        String lost = random.nextBoolean() ? "g" : "h";
        update(client, key, "SET v = :v REMOVE " + lost, "", marker);
      }
      case 6 -> update(client, key, "SET v = :v", "", marker);
      default ->
          client.call(
              "DeleteItem", "{\"TableName\":\"%s\",\"Key\":{%s}}".formatted(TABLE, key), _ -> {});
    }
  }

  private void put(Client client, String attributes, String marker) {
    RandomGenerator random = client.random();
    int length = random.nextInt(random.nextInt(LARGE_ONE_IN) == 0 ? PADDING_MAX : 50);
    String body =
        "{\"TableName\":\"%s\",\"Item\":{%s,\"v\":{\"S\":\"%s\"},\"filler\":{\"S\":\"%s\"}}}"
            .formatted(TABLE, attributes, marker, "p".repeat(length));
    client.call("PutItem", body, response -> settle(response, marker));
  }

  private void update(Client client, String key, String update, String value, String marker) {
    String body =
        """
        {"TableName":"%s","Key":{%s},"UpdateExpression":"%s",\
        "ExpressionAttributeValues":{":v":{"S":"%s"}%s}}\
        """
            .formatted(TABLE, key, update, marker, value);
    client.call("UpdateItem", body, response -> settle(response, marker));
  }

  private void settle(ClientResponse response, String marker) {
    if (response.isOk()) {
      session.requireDurable(marker);
    }
  }
}
