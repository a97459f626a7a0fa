package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.cluster.OwnTables.item;
import static dev.evenkeel.tools.cluster.OwnTables.string;

import dev.evenkeel.data.model.AttributeValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// The only writer of one partition key's items. Each of its puts, updates and deletes changes the
/// item if it is applied.
final class StreamWriter {
  private static final int KEYS = 4;

  /// A key is replaced by a new one after this many mutations.
  private static final int MUTATIONS_MAX = 40;

  private final String table;
  private final Session session;
  private final Random random;
  private final String owner;
  private final Map<String, Mutations> items = new HashMap<>();
  private final String[] live = new String[KEYS];
  private int values;

  StreamWriter(String table, Traffic traffic, int number) {
    this.table = table;
    this.session = new Session(traffic, number);
    this.random = traffic.random(number);
    this.owner = "writer-" + number;
    Arrays.fill(live, "");
  }

  String owner() {
    return owner;
  }

  /// Returns the mutations by item name. Call after the writer has stopped.
  Map<String, Mutations> items() {
    return items;
  }

  void operate() throws InterruptedException {
    int index = random.nextInt(KEYS);
    @Nullable Mutations item = items.get(live[index]);
    if (item == null || !item.isCertain() || item.size() >= MUTATIONS_MAX) {
      item = new Mutations();
      live[index] = "item-" + items.size();
      items.put(live[index], item);
    }
    mutate(live[index], item);
  }

  private void mutate(String name, Mutations item) throws InterruptedException {
    String value = owner + "-" + values++;
    AttributeValue key = item(owner, name);
    switch (random.nextInt(item.value().isEmpty() ? 1 : 4)) {
      case 0 ->
          send(
              item,
              value,
              "PutItem",
              object("TableName", table, "Item", item(owner, name, "v", string(value))));
      case 1 ->
          send(
              item,
              "",
              "DeleteItem",
              object("TableName", table, "Key", key, "ConditionExpression", "attribute_exists(v)"));
      default ->
          send(
              item,
              value,
              "UpdateItem",
              object(
                  "TableName",
                  table,
                  "Key",
                  key,
                  "UpdateExpression",
                  "SET v = :v",
                  "ExpressionAttributeValues",
                  object(":v", string(value))));
    }
  }

  private void send(Mutations item, String value, String operation, AttributeValue.M request)
      throws InterruptedException {
    Session.Reply reply =
        session.call(operation, request, Outcome.WRITTEN, owner, "ConditionalCheckFailedException");
    if (reply.outcome() == Outcome.REJECTED) {
      throw new Violation(
          "an item of "
              + owner
              + " is missing, although the write of '"
              + item.value()
              + "' was acknowledged");
    }
    if (reply.isSuccess()) {
      item.happened(value);
    } else if (reply.outcome().isUnknown()) {
      item.mayHaveHappened(value);
    }
  }
}
