package dev.evenkeel.chaos;

import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A client that is the only writer of its items, so it can predict the response to every request.
final class Client {
  private static final int ITEMS = 24;

  private static final int PADDING_MAX = 1_000;
  private static final String COUNTER = "counter";

  private final String owner;
  private final Random random;
  private final Paddings paddings;
  private final List<Register> registers = new ArrayList<>();
  private int writes;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private int rejected;
  private int increments;
  private int uncertainIncrements;
  private long sentAt;

  /// The distribution of item sizes. Most items are small.
  ///
  /// @param largeMax the maximum padding of a large item, in characters
  /// @param largeOneIn one in this many items is large
  record Paddings(int largeMax, int largeOneIn) {}

  Client(int number, long seed, Paddings paddings) {
    this.paddings = paddings;
    this.owner = "client-" + number;
    this.random = new Random(seed * 1_000 + number);
    for (int i = 0; i < ITEMS; i++) {
      registers.add(new Register("item-" + i));
    }
  }

  /// Sends requests until it is stopped or the connection breaks.
  ///
  /// @throws IOException if a request got no response; its possible effect has been recorded
  void run(int port, BooleanSupplier stopped) throws IOException {
    try (Connection connection = Connection.open(port)) {
      try {
        while (!stopped.getAsBoolean()) {
          step(connection);
        }
      } finally {
        sentAt = connection.sentAt();
      }
    }
  }

  private void step(Connection connection) throws IOException {
    Register register = registers.get(random.nextInt(ITEMS));
    if (!register.isCertain()) {
      read(connection, register);
      return;
    }
    switch (random.nextInt(10)) {
      case 0 -> read(connection, register);
      case 1 -> increment(connection);
      case 2 -> write(connection, register, null, "DeleteItem", delete(register, ""), true);
      case 3 -> deleteIfPresent(connection, register);
      case 4, 5 -> putIfAbsent(connection, register);
      case 6, 7 -> updateIfUnchanged(connection, register);
      default -> put(connection, register);
    }
  }

  private void put(Connection connection, Register register) throws IOException {
    String value = nextValue();
    String body = "\"Item\": " + Table.item(owner, register.name(), value);
    write(connection, register, value, "PutItem", body, true);
  }

  private void putIfAbsent(Connection connection, Register register) throws IOException {
    String value = nextValue();
    String body =
        "\"ConditionExpression\": \"attribute_not_exists(v)\", \"Item\": "
            + Table.item(owner, register.name(), value);
    write(connection, register, value, "PutItem", body, register.value() == null);
  }

  private void updateIfUnchanged(Connection connection, Register register) throws IOException {
    String value = nextValue();
    String known = Objects.requireNonNullElse(register.value(), "none");
    String body =
        "\"UpdateExpression\": \"SET v = :new\", \"ConditionExpression\": \"v = :old\","
            + " \"ExpressionAttributeValues\": {\":new\": {\"S\": \""
            + value
            + "\"}, \":old\": {\"S\": \""
            + known
            + "\"}}, \"Key\": "
            + Table.key(owner, register.name());
    write(connection, register, value, "UpdateItem", body, register.value() != null);
  }

  private void deleteIfPresent(Connection connection, Register register) throws IOException {
    String condition = "\"ConditionExpression\": \"attribute_exists(v)\", ";
    String body = delete(register, condition);
    write(connection, register, null, "DeleteItem", body, register.value() != null);
  }

  private String delete(Register register, String condition) {
    return condition + "\"Key\": " + Table.key(owner, register.name());
  }

  /// Sends a write that must either succeed or fail its condition, as `succeeds` specifies.
  private void write(
      Connection connection,
      Register register,
      @Nullable String value,
      String operation,
      String body,
      boolean succeeds)
      throws IOException {
    if (succeeds) {
      register.mayBecome(value);
    }
    Response response = call(connection, operation, body);
    if (response.isServerError()) {
      rejected++;
      return;
    }
    if (succeeds ? !response.isSuccess() : !response.isConditionFailed()) {
      throw new AssertionError(owner + "/" + register + ": " + operation + " answered " + response);
    }
    if (succeeds) {
      register.becomes(value);
      acknowledged.incrementAndGet();
    }
  }

  private void increment(Connection connection) throws IOException {
    String body =
        "\"UpdateExpression\": \"ADD n :one\", \"ExpressionAttributeValues\":"
            + " {\":one\": {\"N\": \"1\"}}, \"Key\": "
            + Table.key(COUNTER, COUNTER);
    uncertainIncrements++;
    Response response = call(connection, "UpdateItem", body);
    if (response.isSuccess()) {
      uncertainIncrements--;
      increments++;
    } else if (!response.isServerError()) {
      throw new AssertionError("increment answered " + response);
    }
  }

  private Response call(Connection connection, String operation, String body) throws IOException {
    return connection.call(operation, "{\"TableName\": \"chaos\", " + body + "}");
  }

  private void read(Connection connection, Register register) throws IOException {
    check(register, Table.get(connection, owner, register.name()));
  }

  private void check(Register register, @Nullable String found) {
    if (!register.mayBe(found)) {
      throw new AssertionError(owner + "/" + register + " reads as " + Register.brief(found));
    }
    register.becomes(found);
  }

  /// Checks that each of this client's items has one of its possible values.
  void verify(Connection connection) throws IOException {
    Map<String, String> found = Table.query(connection, owner);
    for (Register register : registers) {
      check(register, found.remove(register.name()));
    }
    if (!found.isEmpty()) {
      throw new AssertionError(owner + " never wrote " + found.keySet());
    }
  }

  /// Reads the shared counter. Returns 0 if it does not exist.
  static long counter(Connection connection) throws IOException {
    Response response =
        connection.call(
            "GetItem",
            "{\"TableName\": \"chaos\", \"ConsistentRead\": true, \"Key\": "
                + Table.key(COUNTER, COUNTER)
                + "}");
    Object number = Json.at(response.json(), "Item", "n", "N");
    return number == null ? 0 : Long.parseLong((String) number);
  }

  private String nextValue() {
    writes++;
    boolean isLarge = random.nextInt(paddings.largeOneIn) == 0;
    int padding = isLarge ? paddings.largeMax : PADDING_MAX;
    return owner + "-" + writes + "-" + "x".repeat(random.nextInt(padding));
  }

  int acknowledged() {
    return acknowledged.get();
  }

  int rejected() {
    return rejected;
  }

  int increments() {
    return increments;
  }

  int uncertainIncrements() {
    return uncertainIncrements;
  }

  /// Returns [Connection#sentAt] for the last request of the last run.
  long sentAt() {
    return sentAt;
  }
}
