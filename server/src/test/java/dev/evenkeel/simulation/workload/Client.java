package dev.evenkeel.simulation.workload;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Service;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A simulated client that sends one request at a time, with a pause in between.
final class Client {
  private static final long THINK_NANOS_MAX = 2_000_000;
  private static final long BACK_OFF_NANOS = 20_000_000;

  private final Session session;
  private final RandomGenerator random;
  private final Consumer<Client> act;

  /// @param act must call [#call] once, immediately or later
  Client(Session session, String name, Consumer<Client> act) {
    this.session = session;
    this.random = session.region().simulator().stream(name);
    this.act = act;
  }

  RandomGenerator random() {
    return random;
  }

  void start() {
    next(random.nextLong(THINK_NANOS_MAX));
  }

  private void next(long nanos) {
    region()
        .simulator()
        .after(
            nanos,
            "think",
            () -> {
              if (session.isRunning()) {
                act.accept(this);
              }
            });
  }

  /// Schedules the next action, for workloads that do not use [#call].
  void scheduleNext() {
    next(random.nextLong(THINK_NANOS_MAX));
  }

  Service region() {
    return session.region();
  }

  /// @param settled receives the response before the client continues
  void call(String operation, String body, Consumer<ClientResponse> settled) {
    region().call(operation, body, reply(operation, settled));
  }

  /// Returns a response callback that also schedules the next action, for workloads that call a
  /// specific node.
  Consumer<ClientResponse> reply(String operation, Consumer<ClientResponse> settled) {
    return response -> {
      settled.accept(response);
      session.checkResponse(operation, response);
      boolean rejected = !response.isOk() && !response.isConditionFailed();
      next(random.nextLong(THINK_NANOS_MAX) + (rejected ? BACK_OFF_NANOS : 0));
    };
  }
}
