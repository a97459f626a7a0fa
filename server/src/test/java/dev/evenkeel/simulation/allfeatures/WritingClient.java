package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.guarantees.Write;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes with every operation of the data API.
final class WritingClient extends Client {
  private static final long YEAR_SECONDS = 365 * 86_400;

  /// In JSON, because [Calls] replaces the character itself.
  private static final String APOSTROPHE = "\\u0027";

  /// Items that are written once, and perhaps deleted much later.
  private final Deque<String> lasting = new ArrayDeque<>();

  private final List<Runnable> operations =
      List.of(
          this::writeBatch,
          () -> write(anyAction(keys(1).getFirst())),
          this::changeLastingItem,
          () -> transact(actions(2)),
          this::execute,
          this::executeTogether);

  private boolean hasLargeItemsDue;
  private int transactions;

  /// A write of one item.
  ///
  /// @param kind `Put`, `Update` or `Delete`
  /// @param item the JSON of each attribute; only the key for a deletion
  private record Action(String kind, String key, Map<String, String> item, Write write) {
    Stream<String> assigned() {
      return item.keySet().stream().filter(name -> !name.equals("h") && !name.equals("p"));
    }
  }

  WritingClient(CheckedTable table) {
    super(table);
  }

  /// Makes the next request a large one.
  void writeLargeItems() {
    hasLargeItemsDue = true;
  }

  /// Returns the number of acknowledged transactions.
  int transactions() {
    return transactions;
  }

  @Override
  boolean skipsTurn() {
    return !hasLargeItemsDue && super.skipsTurn();
  }

  /// Each table has a preferred operation, so that trouble is likely to meet it.
  @Override
  void act() {
    if (hasLargeItemsDue) {
      hasLargeItemsDue = false;
      int bytes = table.schema.paddingBytesMax();
      transact(
          List.of(
              put("Put", "shared0", YEAR_SECONDS, bytes),
              put("Update", "shared1", YEAR_SECONDS, bytes)));
    } else if (all.random.nextBoolean()) {
      operations.get(all.variant(table.name) % operations.size()).run();
    } else {
      all.any(operations).run();
    }
  }

  private Action put(String kind, String key, long lifeSeconds, int paddingBytes) {
    String value = all.unique(table.cluster.name());
    long expires = table.cluster.seconds() + lifeSeconds;
    Write write = table.view.write(key, value, all.now());
    write.expireAt(expires * 1_000_000);
    return new Action(kind, key, all.items.create(key, value, expires, paddingBytes), write);
  }

  private Action delete(String key) {
    return new Action(
        "Delete", key, Items.keyAttributes(key), table.view.write(key, null, all.now()));
  }

  private Action anyAction(String key) {
    if (all.random.nextInt(5) == 0) {
      return delete(key);
    }
    long life = all.random.nextInt(4) == 0 ? all.random.nextInt(-2, 2) : YEAR_SECONDS;
    return put(all.random.nextBoolean() ? "Put" : "Update", key, life, 0);
  }

  private List<Action> actions(int count) {
    return keys(count).stream().map(this::anyAction).toList();
  }

  private void changeLastingItem() {
    if (lasting.size() > all.random.nextInt(3 * KEYS)) {
      write(delete(lasting.removeFirst()), null);
    } else {
      lasting.add(all.unique("lasting"));
      write(put("Put", lasting.getLast(), YEAR_SECONDS, 0), null);
    }
  }

  /// Returns the group that a condition requires, or null for no condition.
  private @Nullable String anyCondition() {
    return all.random.nextInt(4) == 0 ? all.any(List.of("even", "odd")) : null;
  }

  /// Returns the members that describe an action, alone or in a transaction.
  private String members(Action action, @Nullable String group) {
    StringBuilder members = new StringBuilder("'TableName':'" + table.name + "',");
    members.append(
        action.kind.equals("Put")
            ? "'Item':" + Items.object(action.item)
            : "'Key':" + Items.key(action.key));
    Map<String, String> values = new TreeMap<>();
    if (action.kind.equals("Update")) {
      action.assigned().forEach(name -> values.put(":" + name, action.item.get(name)));
      members.append(
          ",'UpdateExpression':'SET v = :v, g = :g, e = :e, #t = :ttl, padding = :padding','ExpressionAttributeNames':{'#t':'ttl'}");
    }
    if (group != null) {
      values.put(":c", Items.string(group));
      members.append(
          ",'ReturnValuesOnConditionCheckFailure':'ALL_OLD','ConditionExpression':'%s'"
              .formatted(equality("g", ":c")));
    }
    return members
        + (values.isEmpty() ? "" : ",'ExpressionAttributeValues':" + Items.object(values));
  }

  private void write(Action action) {
    write(action, anyCondition());
  }

  private void write(Action action, @Nullable String group) {
    send(
        action.kind + "Item",
        "{%s,'ReturnValues':'ALL_OLD'}".formatted(members(action, group)),
        (response, period) -> {
          if (response.isOk() || response.isConditionFailed()) {
            checkOldItem(
                action,
                response.json().get(response.isOk() ? "Attributes" : "Item"),
                group,
                response.isOk(),
                period);
          }
          record(action, response);
        });
  }

  /// The old item is a consistent read, and must explain the result of the condition.
  private void checkOldItem(
      Action action,
      @Nullable AttributeValue item,
      @Nullable String group,
      boolean hasPassed,
      Period period) {
    @Nullable String old = all.items.value(item);
    table.view.checkRead(action.key, old, period);
    Guarantee.READS.require(
        hasPassed == (group == null || (old != null && Items.group(old).equals(group))),
        "the condition of",
        action.write,
        "is",
        hasPassed,
        "for",
        String.valueOf(old));
  }

  private void writeBatch() {
    List<Action> actions = actions(3);
    List<String> requests =
        actions.stream()
            .map(each ->
                (each.kind.equals("Delete") ? "{'DeleteRequest':{'Key':" : "{'PutRequest':{'Item':")
                    + Items.object(each.item)
                    + "}}")
            .toList();
    send(
        "BatchWriteItem",
        "{'RequestItems':{'%s':%s}}".formatted(table.name, requests),
        (response, _) -> {
          List<String> unprocessed = response.strings("p");
          actions.forEach(each ->
              record(
                  each, response.isOk() && !unprocessed.contains(each.key), response.isUnknown()));
        });
  }

  private void transact(List<Action> actions) {
    Action first = actions.getFirst();
    @Nullable String group = anyCondition();
    List<String> items =
        actions.stream()
            .map(each ->
                "{'%s':{%s}}"
                    .formatted(each.kind, members(each, each.equals(first) ? group : null)))
            .toList();
    send(
        "TransactWriteItems",
        transaction("'TransactItems':" + items, actions),
        (response, period) -> {
          if (Calls.member(response, "Code").equals("ConditionalCheckFailed")) {
            checkOldItem(
                first,
                Responses.objects(response.json().get("CancellationReasons"))
                    .getFirst()
                    .get("Item"),
                group,
                false,
                period);
          }
          transactions += response.isOk() ? 1 : 0;
          actions.forEach(each -> record(each, response));
        });
  }

  private String transaction(String members, List<Action> actions) {
    Write.transaction(actions.stream().map(Action::write).toArray(Write[]::new));
    return "{"
        + members
        + (all.random.nextBoolean() ? "}" : ",'ClientRequestToken':'" + all.unique("token") + "'}");
  }

  /// `INSERT` fails if the item exists, and `UPDATE` if it does not.
  private String statement(Action action) {
    List<String> parameters = new ArrayList<>(action.assigned().map(action.item::get).toList());
    parameters.addAll(Items.keyAttributes(action.key).values());
    String text =
        switch (action.kind) {
          case "Put" ->
              "INSERT INTO %s VALUE "
                  + Stream.concat(action.assigned(), Stream.of("h", "p"))
                      .map(name -> APOSTROPHE + name + APOSTROPHE + ": ?")
                      .collect(Collectors.joining(", ", "{", "}"));
          case "Update" ->
              "UPDATE %s "
                  + action.assigned().map("SET %s = ? "::formatted).collect(Collectors.joining())
                  + "WHERE h = ? AND p = ?";
          default -> "DELETE FROM %s WHERE h = ? AND p = ?";
        };

    return "{'Statement':'%s','Parameters':%s}".formatted(text.formatted(quotedName()), parameters);
  }

  private void execute() {
    Action action = actions(1).getFirst();
    send("ExecuteStatement", statement(action), (response, _) -> record(action, response));
  }

  private void executeTogether() {
    List<Action> actions = actions(2);
    List<String> statements = actions.stream().map(this::statement).toList();
    if (all.random.nextBoolean()) {
      send(
          "ExecuteTransaction",
          transaction("'TransactStatements':" + statements, actions),
          (response, _) -> actions.forEach(each -> record(each, response)));
      return;
    }
    send(
        "BatchExecuteStatement",
        "{'Statements':" + statements + "}",
        (response, _) -> {
          for (int i = 0; i < actions.size(); i++) {
            if (response.isOk()) {
              String code =
                  Responses.text(
                      Responses.members(
                              Responses.objects(response.json().get("Responses"))
                                  .get(i)
                                  .get("Error"))
                          .get("Code"));
              record(actions.get(i), code.isEmpty(), code.equals("InternalServerError"));
            } else {
              record(actions.get(i), response);
            }
          }
        });
  }

  private void record(Action action, ClientResponse response) {
    record(action, response.isOk(), response.isUnknown());
  }

  private void record(Action action, boolean isAcknowledged, boolean isUnknown) {
    if (isAcknowledged) {
      action.write.acknowledge(all.now());
    } else if (isUnknown) {
      action.write.abandon(all.now());
    } else {
      action.write.reject();
    }
  }
}
