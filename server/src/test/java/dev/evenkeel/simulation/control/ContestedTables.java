package dev.evenkeel.simulation.control;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.invariant.TableHistory;
import dev.evenkeel.simulation.invariant.TableHistory.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Clients that concurrently create, update and delete the same table names through random
/// processes.
final class ContestedTables {
  private static final int CLIENTS_PER_NAME = 3;
  private static final long THINK_NANOS_MAX = 200 * Calls.MILLI;

  /// How long a client waits after an unknown outcome, since each one doubles the checker's work.
  private static final long AFTER_UNKNOWN_NANOS = 2 * Calls.SECOND;

  /// The time after which every process's view of the catalogue is up to date.
  private static final long CONVERGENCE_NANOS = 2 * Calls.SECOND;

  private final Calls calls;
  private final RandomGenerator random;
  private final Map<TableRequests, TableHistory> tables = new LinkedHashMap<>();
  private boolean isRunning;
  private int activeClients;

  ContestedTables(Calls calls) {
    this.calls = calls;
    this.random = calls.simulator.stream("contested tables");
    for (String name : List.of("first", "second")) {
      tables.put(new TableRequests(name, random), new TableHistory());
    }
  }

  void start() {
    isRunning = true;
    for (int i = 0; i < CLIENTS_PER_NAME; i++) {
      tables.forEach((table, history) -> {
        activeClients++;
        next(table, history);
      });
    }
  }

  private void next(TableRequests table, TableHistory history) {
    if (!isRunning) {
      activeClients--;
      return;
    }
    TableRequests.Request request = table.next();
    ZonedNode process = calls.anyProcess();
    long begin = calls.simulator.nowNanos();
    calls.send(
        process,
        request.operation(),
        request.body(),
        response -> {
          table.received(request, response);
          String description =
              "process %d: %s %s %s %.160s"
                  .formatted(
                      process.number(),
                      request.operation(),
                      response.kind(),
                      response.error(),
                      request.body());
          @Nullable Step effect = request.effect();
          if (effect != null && response.isUnknown()) {
            history.unknown(description, begin, effect);
          } else if (effect != null) {
            @Nullable Step step =
                response.isOk() ? effect : TableRequests.rejection(request.operation(), response);
            if (step != null) {
              history.completed(description, begin, calls.simulator.nowNanos(), step);
            }
          }
          long delay =
              response.isUnknown() ? AFTER_UNKNOWN_NANOS : random.nextLong(THINK_NANOS_MAX);
          calls.simulator.after(delay, "think", () -> next(table, history));
        });
  }

  /// Stops the clients, waits for their operations to finish, and checks that every process reports
  /// a state that the model allows.
  void stopAndCheck() {
    isRunning = false;
    calls.await("the clients stop", () -> activeClients == 0);
    calls.await("all processes serve", calls.region::serves);
    calls.sleep(CONVERGENCE_NANOS);
    calls.until("ListBackups", "{'BackupType':'ALL'}", ContestedTables::isSettled);
    for (TableRequests table : tables.keySet()) {
      for (String name : List.of(table.name(), table.name() + "-copy")) {
        calls.until(
            "DescribeTable",
            Calls.named(name),
            response ->
                isSettled(response) || response.error().equals("ResourceNotFoundException"));
      }
    }
    calls.sleep(CONVERGENCE_NANOS);
    for (ZonedNode process : calls.region.nodes()) {
      tables.forEach((table, history) -> history.check(table.observe(calls, process)));
    }
  }

  private static boolean isSettled(ClientResponse response) {
    return response.isOk() && !response.body().matches(".*Status\":\"(CREAT|UPDAT|DELET)ING\".*");
  }
}
