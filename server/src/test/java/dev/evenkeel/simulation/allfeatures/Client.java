package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.guarantees.Period;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/// Sends one request at a time to a [CheckedTable], and tells the checker what happens.
abstract class Client {
  /// All regions use this many keys. Each also has as many of its own, where a loss is more
  /// evident.
  static final int KEYS = 5;

  final CheckedTable table;
  final Deployment all;

  private boolean isRunning;
  private boolean isIdle = true;

  Client(CheckedTable table) {
    this.table = table;
    this.all = table.cluster.deployment;
  }

  /// Sends a request.
  abstract void act();

  void resume() {
    isRunning = true;
    if (isIdle) {
      wake();
    }
  }

  void stop() {
    isRunning = false;
  }

  boolean isIdle() {
    return isIdle;
  }

  boolean isRunning() {
    return isRunning;
  }

  /// Whether a client of the rarely used table omits its turn.
  boolean skipsTurn() {
    return !table.hasRecovery() && all.random.nextInt(20) > 0;
  }

  private void wake() {
    isIdle = !isRunning;
    if (isRunning) {
      if (skipsTurn()) {
        rest();
      } else {
        act();
      }
    }
  }

  private void rest() {
    all.simulator.after(all.random.nextLong(400 * Calls.MILLI), "client", this::wake);
  }

  /// Returns distinct keys.
  List<String> keys(int count) {
    String prefix = all.random.nextBoolean() ? "shared" : table.cluster.name();
    int first = all.random.nextInt(KEYS);
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      keys.add(prefix + (first + i) % KEYS);
    }
    if (all.hasLargeItems && all.random.nextInt(20) == 0) {
      keys.set(0, Items.LONGEST_KEY);
    }
    return keys;
  }

  /// Returns the table's name as PartiQL needs it.
  String quotedName() {
    return "\\'" + table.name + "\\'";
  }

  /// Returns an expression that tests for equality.
  String equality(String attribute, String placeholder) {
    return all.random.nextInt(3) > 0
        ? attribute + " = " + placeholder
        : longEquality(attribute, placeholder);
  }

  /// Returns one that is nearly as long as the API allows, and so costly that a page needs several
  /// slices.
  static String longEquality(String attribute, String placeholder) {
    String in =
        attribute
            + " IN ("
            + String.join(",", Collections.nCopies(Limits.IN_OPERANDS_MAX, placeholder))
            + ")";
    return String.join(
        " OR ", Collections.nCopies(Limits.EXPRESSION_BYTES_MAX / (in.length() + 4), in));
  }

  void send(String operation, String body, BiConsumer<ClientResponse, Period> check) {
    exchange(
        operation,
        body,
        (response, period) -> {
          check.accept(response, period);
          return true;
        });
  }

  /// @param check returns false if it has sent another request
  void exchange(String operation, String body, BiPredicate<ClientResponse, Period> check) {
    long start = all.now();
    Calls calls = table.cluster.calls;
    ZonedNode process = calls.anyProcess();
    if (process.machine().isPaused()) {
      // The request then meets the fault, instead of waiting until it is over.
      process =
          calls.region.nodes().stream()
              .filter(each -> !each.machine().isPaused())
              .findFirst()
              .orElse(process);
    }
    calls.send(
        process,
        operation,
        body,
        response -> {
          if (isInvalid(response)) {
            throw new AssertionError(
                "%s rejects %s %.500s: %s".formatted(table.view, operation, body, response));
          }
          if (check.test(response, all.since(start))) {
            rest();
          }
        });
  }

  /// Every request is valid, but an index may not be ready.
  private static boolean isInvalid(ClientResponse response) {
    String body = response.body();
    return (body.contains("Validation") || body.contains("Serialization"))
        && !body.contains("backfilling")
        && !body.contains("specified index: " + CheckedVectors.INDEX);
  }
}
