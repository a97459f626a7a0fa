package dev.evenkeel.simulation.campaign;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A synchronous client for a simulated region, for tests that act as an operator.
public record RegionCalls(Simulator simulator, ZonedRegion region) {
  public static final long SECOND = 1_000_000_000;
  private static final int ATTEMPTS_MAX = 1_000;

  /// Starts a region with the given number of nodes and waits until it serves requests.
  static RegionCalls start(long seed, int nodes, int partitions) {
    return start(seed, nodes, partitions, _ -> {});
  }

  /// @param before configures the region before its first start
  public static RegionCalls start(
      long seed, int nodes, int partitions, Consumer<ZonedRegion> before) {
    return start(new ZonedRegion(new Simulator(seed), nodes), partitions, before);
  }

  /// Like [#start], for a region that further nodes can join.
  public static RegionCalls startGrowing(
      long seed, int nodes, int partitions, Consumer<ZonedRegion> before) {
    return start(
        ZonedRegion.growing(new Simulator(seed), nodes, ZonedRegion.LOG), partitions, before);
  }

  static RegionCalls start(ZonedRegion region, int partitions, Consumer<ZonedRegion> before) {
    RegionCalls calls = new RegionCalls(region.simulator(), region);
    calls.region.partitions(partitions);
    before.accept(calls.region);
    calls.region.start();
    calls.await(calls.region::serves);
    return calls;
  }

  void await(BooleanSupplier condition) {
    simulator.runUntil(condition, 120 * SECOND);
  }

  public void sleep(long nanos) {
    boolean[] isOver = new boolean[1];
    simulator.after(nanos, "rest", () -> isOver[0] = true);
    await(() -> isOver[0]);
  }

  /// Retries on random nodes until the operation succeeds or reports that the table already exists.
  public ClientResponse call(String operation, String body) {
    ClientResponse response = once(operation, body);
    for (int i = 0; !response.isOk() && !response.error().startsWith("TableAlreadyExists"); i++) {
      if (i == ATTEMPTS_MAX) {
        throw new AssertionError(operation + " meets " + response);
      }
      if (i > ATTEMPTS_MAX / 2) {
        // All nodes may be without power for seconds.
        sleep(SECOND / 50);
      }
      response = once(operation, body);
    }
    return response;
  }

  /// Sends a request to a random node, without retries.
  ClientResponse once(String operation, String body) {
    return awaitResponse(reply -> region.call(operation, body, reply));
  }

  /// Sends a request to the given node, without retries.
  public ClientResponse once(ZonedNode node, String operation, String body) {
    return awaitResponse(reply -> region.call(node, operation, body, reply));
  }

  private ClientResponse awaitResponse(Consumer<Consumer<ClientResponse>> request) {
    ClientResponse[] response = new ClientResponse[1];
    request.accept(each -> response[0] = each);
    await(() -> response[0] != null);
    return response[0];
  }

  /// Returns the median of the nodes' clocks, in seconds since the epoch.
  long seconds() {
    await(region::serves);
    return Math.round(millis() / 1e3);
  }

  /// Returns the median of the running nodes' clocks in ms since the epoch, or 0 if none is
  /// running.
  long millis() {
    long[] all =
        region.nodes().stream()
            .map(ZonedNode::storage)
            .filter(Objects::nonNull)
            .mapToLong(storage -> storage.peers().time().wallMillis())
            .sorted()
            .toArray();
    return all.length == 0 ? 0 : all[all.length / 2];
  }

  /// Turns point-in-time recovery on or off.
  void recovery(String table, boolean isOn) {
    call(
        "UpdateContinuousBackups",
        "{\"TableName\":\"%s\",\"PointInTimeRecoverySpecification\":{\"PointInTimeRecoveryEnabled\":%s}}"
            .formatted(table, isOn));
  }

  /// Returns the body of a RestoreTableToPointInTime request.
  static String asOf(String table, String copy, long seconds) {
    return "{\"SourceTableName\":\"%s\",\"TargetTableName\":\"%s\",\"RestoreDateTime\":%d}"
        .formatted(table, copy, seconds);
  }

  void restore(String table, String copy, long seconds) {
    call("RestoreTableToPointInTime", asOf(table, copy, seconds));
    awaitActive(copy);
  }

  String scan(String table) {
    return call("Scan", "{\"TableName\":\"" + table + "\",\"ConsistentRead\":true}").body();
  }

  void deleteTable(String table) {
    call("DeleteTable", "{\"TableName\":\"" + table + "\"}");
    until("ListTables", "{}", body -> !body.contains('"' + table + '"'));
  }

  /// Polls an operation until its response body satisfies the predicate.
  void until(String operation, String body, Predicate<String> wanted) {
    for (int i = 0; !wanted.test(call(operation, body).body()); i++) {
      if (i == ATTEMPTS_MAX) {
        throw new AssertionError(
            operation + body + " stays as it is; jobs: " + call("ListJobs", "{}").body());
      }
      sleep(i * SECOND / 2_000);
    }
  }

  /// Creates a table with the string partition key `p`.
  public void createTable(String name) {
    call(
        "CreateTable",
        """
        {"TableName":"%s","BillingMode":"PAY_PER_REQUEST",
         "AttributeDefinitions":[{"AttributeName":"p","AttributeType":"S"}],
         "KeySchema":[{"AttributeName":"p","KeyType":"HASH"}]}\
        """
            .formatted(name));
    awaitActive(name);
  }

  void awaitActive(String table) {
    until(
        "DescribeTable",
        "{\"TableName\":\"" + table + "\"}",
        body -> body.contains("\"TableStatus\":\"ACTIVE\""));
  }
}
