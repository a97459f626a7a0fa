package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One client's access to the cluster. The client stays on its endpoint, even if that is cut off
/// from the others, and uses the next one only if no connection can be opened. Like a load
/// balancer, it returns once the restarted process serves requests. Not thread-safe.
final class Session {
  static final Duration BACKOFF = Duration.ofMillis(50);
  private static final Duration REQUIRED_TIMEOUT = Duration.ofMinutes(1);

  private final Traffic traffic;
  private final int home;

  /// The endpoints that have refused a connection, and have not served a request since.
  private final Set<String> restarting = new HashSet<>();

  private int endpoint;

  /// @param error the error code, or empty if there is none
  record Reply(Outcome outcome, String error, Map<String, AttributeValue> body) {
    boolean isSuccess() {
      return outcome == Outcome.WRITTEN
          || outcome == Outcome.READ
          || outcome == Outcome.EVENTUALLY_READ;
    }
  }

  /// @param client selects the endpoint, modulo their number
  Session(Traffic traffic, int client) {
    this.traffic = traffic;
    this.home = client % traffic.urls().size();
    this.endpoint = home;
  }

  void useOwnEndpoint() {
    endpoint = home;
  }

  void useNextEndpoint() {
    endpoint = (endpoint + 1) % traffic.urls().size();
  }

  /// Sends a request once and records its outcome. Waits briefly after a failure.
  ///
  /// @param success the outcome if the request succeeds
  /// @param rejections the errors that the request may get from a working cluster
  /// @throws Violation if it gets another error that an SDK would not retry
  Reply call(
      String operation,
      AttributeValue.M request,
      Outcome success,
      String owner,
      String... rejections)
      throws InterruptedException {
    long start = System.nanoTime();
    Reply reply = send(operation, request, success, List.of(rejections));
    traffic.listener().record(reply.outcome, owner, Duration.ofNanos(System.nanoTime() - start));
    if (reply.outcome.isFailure() || reply.outcome == Outcome.THROTTLED) {
      Thread.sleep(BACKOFF);
    }
    return reply;
  }

  /// Sends a request once without recording it. Returns null if it may be retried, and then moves
  /// to the next endpoint.
  @Nullable Map<String, AttributeValue> attempt(
      String operation, AttributeValue.M request, String... retried) throws InterruptedException {
    Reply reply = send(operation, request, Outcome.READ, List.of(retried));
    if (reply.isSuccess()) {
      return reply.body;
    }
    useNextEndpoint();
    Thread.sleep(BACKOFF);
    return null;
  }

  /// Repeats an idempotent request until it succeeds.
  ///
  /// @param retried further errors to retry
  Map<String, AttributeValue> require(String operation, AttributeValue.M request, String... retried)
      throws InterruptedException {
    long start = System.nanoTime();
    while (System.nanoTime() - start < REQUIRED_TIMEOUT.toNanos()) {
      @Nullable Map<String, AttributeValue> response = attempt(operation, request, retried);
      if (response != null) {
        return response;
      }
    }
    throw new Violation(
        operation
            + " kept failing for "
            + REQUIRED_TIMEOUT.toSeconds()
            + " s: "
            + JsonText.text(request));
  }

  /// Returns all items of a table, using consistent reads.
  List<AttributeValue> scan(String table) throws InterruptedException {
    return scan(object("TableName", table, "ConsistentRead", true));
  }

  List<AttributeValue> scan(AttributeValue.M request) throws InterruptedException {
    List<AttributeValue> items = new ArrayList<>();
    Map<String, AttributeValue> members = new HashMap<>(request.values());
    while (true) {
      Map<String, AttributeValue> page = require("Scan", AttributeValue.M.of(members));
      items.addAll(Responses.elements(page.get("Items")));
      @Nullable AttributeValue last = page.get("LastEvaluatedKey");
      if (last == null) {
        return items;
      }
      members.put("ExclusiveStartKey", last);
    }
  }

  private Reply send(
      String operation, AttributeValue.M request, Outcome success, List<String> rejections)
      throws InterruptedException {
    List<String> urls = traffic.urls();
    for (int i = 0; i < urls.size(); i++) {
      Transport.Endpoint to = new Transport.Endpoint(urls.get((endpoint + i) % urls.size()));
      if (restarting.contains(to.url()) && !isServing(to)) {
        continue;
      }
      restarting.remove(to.url());
      try {
        return new Reply(success, "", traffic.transport().call(to, operation, request));
      } catch (ClientException e) {
        if (e.wasSent()) {
          return new Reply(outcome(operation, e, rejections), e.code(), Map.of());
        }
        restarting.add(to.url());
      }
    }
    return new Reply(Outcome.NOT_SENT, "", Map.of());
  }

  private boolean isServing(Transport.Endpoint to) throws InterruptedException {
    try {
      traffic.transport().call(to, "ListTables", object("Limit", 1));
      return true;
    } catch (ClientException e) {
      return !e.isServerFailure();
    }
  }

  private static Outcome outcome(
      String operation, ClientException failure, List<String> rejections) {
    if (failure.isServerFailure()) {
      return failure.status() == 0 ? Outcome.NO_RESPONSE : Outcome.SERVER_ERROR;
    }
    if (failure.isThrottled()) {
      return Outcome.THROTTLED;
    }
    if (rejections.contains(failure.code())) {
      return Outcome.REJECTED;
    }
    throw new Violation(
        "a valid "
            + operation
            + " request was rejected with "
            + failure.code()
            + ": "
            + failure.reason());
  }
}
