package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.cluster.OwnTables.attribute;
import static dev.evenkeel.tools.cluster.OwnTables.item;
import static dev.evenkeel.tools.cluster.OwnTables.string;

import dev.evenkeel.data.model.AttributeValue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A client that sends conditional and unconditional writes and both kinds of reads.
///
/// @param logicalClock orders the starts and ends of all clients' operations
record RegisterClient(String table, Session session, Random random, AtomicLong logicalClock) {
  void operate(SharedKey key) throws InterruptedException {
    switch (random.nextInt(10)) {
      case 0, 1, 2, 3 -> write(key, key.lastSeen());
      case 4 -> write(key, null);
      case 5, 6, 7 -> read(key);
      default -> readEventually(key);
    }
  }

  /// @param expected the value that the condition requires, or null for an unconditional write
  private void write(SharedKey key, @Nullable String expected) throws InterruptedException {
    long start = logicalClock.incrementAndGet();
    String value = "v" + start;
    Operation.Step step = state -> expected == null || state.equals(expected) ? value : null;
    Session.Reply reply =
        session.call(
            "PutItem",
            put(key, value, expected),
            Outcome.WRITTEN,
            key.owner(),
            "ConditionalCheckFailedException");
    String text = "put " + value + (expected == null ? "" : " if '" + expected + "'");
    if (reply.outcome() == Outcome.REJECTED) {
      Operation.Step failed = state -> step.apply(state) == null ? state : null;
      key.record(ended(text + ": condition failed", start, failed), null, true);
    } else if (reply.isSuccess()) {
      key.record(ended(text, start, step), value, true);
    } else if (reply.outcome().isUnknown()) {
      Operation operation = new Operation(text, start, step);
      operation.unknown();
      key.record(operation, value, true);
    }
  }

  private AttributeValue.M put(SharedKey key, String value, @Nullable String expected) {
    AttributeValue item = item(key.owner(), key.name(), "v", string(value));
    if (expected == null) {
      return object("TableName", table, "Item", item);
    }
    return expected.isEmpty()
        ? object("TableName", table, "Item", item, "ConditionExpression", "attribute_not_exists(v)")
        : object(
            "TableName",
            table,
            "Item",
            item,
            "ConditionExpression",
            "v = :e",
            "ExpressionAttributeValues",
            object(":e", string(expected)));
  }

  private void read(SharedKey key) throws InterruptedException {
    long start = logicalClock.incrementAndGet();
    @Nullable String value = get(key, Outcome.READ);
    if (value != null) {
      key.record(
          ended("read '" + value + "'", start, state -> state.equals(value) ? state : null),
          value,
          false);
    }
  }

  private void readEventually(SharedKey key) throws InterruptedException {
    @Nullable String value = get(key, Outcome.EVENTUALLY_READ);
    if (value != null) {
      key.recordEventualRead(value);
    }
  }

  /// Returns the item's value, an empty string if it does not exist, or null if the read failed.
  private @Nullable String get(SharedKey key, Outcome kind) throws InterruptedException {
    AttributeValue.M request =
        object(
            "TableName",
            table,
            "Key",
            item(key.owner(), key.name()),
            "ConsistentRead",
            kind == Outcome.READ);
    Session.Reply reply = session.call("GetItem", request, kind, key.owner());
    return reply.isSuccess() ? attribute(reply.body().get("Item"), "v") : null;
  }

  private Operation ended(String text, long start, Operation.Step step) {
    Operation operation = new Operation(text, start, step);
    operation.returned(logicalClock.incrementAndGet(), step);
    return operation;
  }
}
