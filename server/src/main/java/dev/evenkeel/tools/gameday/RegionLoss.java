package dev.evenkeel.tools.gameday;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.cluster.Timing;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The game day in which a global table loses its coordinating region under load, and the operator
/// removes that region. It needs a server that runs the [#REGIONS].
public final class RegionLoss {
  public static final List<String> REGIONS = List.of("east", "west", "north");

  private static final String LOST = REGIONS.getFirst();
  private static final String TABLE = "evenkeel-gameday-regions";
  private static final int DELAY_MILLIS = 80;
  private static final Duration WARM_UP = Duration.ofSeconds(4);

  private final List<DynamoClient> regions;
  private final DynamoClient operator;
  private final Scenario scenario;
  private final Timing timing;
  private final Consumer<String> log;
  private final List<Result.Check> checks = new ArrayList<>();

  public RegionLoss(URI endpoint, Scenario scenario, Timing timing, Consumer<String> log) {
    this.regions =
        REGIONS.stream()
            .map(region ->
                new DynamoClient(new Target(endpoint, region, null), Duration.ofSeconds(10)))
            .toList();
    this.operator = regions.get(1);
    this.scenario = scenario;
    this.timing = timing;
    this.log = log;
  }

  public Result run() throws ClientException, InterruptedException {
    Instant started = Instant.now();
    Supplier<Duration> stopwatch = timing.stopwatch();
    createTable();
    try (RegionTraffic traffic = new RegionTraffic(TABLE, regions, scenario)) {
      timing.sleep(WARM_UP);
      log.accept("isolating " + LOST + ", which coordinates the table");
      call(operator, DynamoClient.ADMIN + "SetLink", "Regions", List.of(LOST), "Cut", true);
      Instant lostAt = Instant.now();
      timing.sleep(scenario.hold());
      check(
          "Detection",
          "the survivors report " + LOST + " as unreachable",
          () ->
              Responses.text(lostReplica().get("problem")).isEmpty()
                  ? Optional.of(LOST + " is still reported as reachable")
                  : Optional.empty());
      String receivedUpTo = Responses.text(lostReplica().get("receivedUpTo"));
      log.accept("removing " + LOST + " from the table");
      call(
          operator,
          DynamoClient.ADMIN + "RemoveLostReplicas",
          "TableName",
          TABLE,
          "Regions",
          List.of(LOST));
      check(
          "Removal",
          "the table is ACTIVE with the two remaining replicas",
          () -> unlessActive(operator));
      traffic.stop();
      check(
          "Convergence",
          "the survivors have the same items",
          () ->
              scan(operator).equals(scan(regions.getLast()))
                  ? Optional.empty()
                  : Optional.of("the survivors have different items"));
      checkTraffic(traffic, receivedUpTo.isEmpty() ? started : Instant.parse(receivedUpTo), lostAt);
    }
    checkFencing();
    return new Result(
        "three local regions with " + DELAY_MILLIS + " ms round trips",
        scenario,
        started,
        stopwatch.get(),
        List.of(),
        checks,
        "");
  }

  private void createTable() throws ClientException, InterruptedException {
    DynamoClient first = regions.getFirst();
    call(
        first,
        "CreateTable",
        "TableName",
        TABLE,
        "BillingMode",
        "PAY_PER_REQUEST",
        "AttributeDefinitions",
        List.of(JsonText.object("AttributeName", "id", "AttributeType", "S")),
        "KeySchema",
        List.of(JsonText.object("AttributeName", "id", "KeyType", "HASH")));
    for (int i = 1; i < REGIONS.size(); i++) {
      timing.await(scenario.timeout(), () -> unlessActive(first));
      call(
          first,
          "UpdateTable",
          "TableName",
          TABLE,
          "ReplicaUpdates",
          List.of(JsonText.object("Create", JsonText.object("RegionName", REGIONS.get(i)))));
      for (String other : REGIONS.subList(0, i)) {
        call(
            first,
            DynamoClient.ADMIN + "SetLink",
            "Regions",
            List.of(other, REGIONS.get(i)),
            "DelayMillis",
            DELAY_MILLIS);
      }
    }
    timing.await(scenario.timeout(), () -> unlessActive(first));
  }

  private void checkTraffic(RegionTraffic traffic, Instant receivedUpTo, Instant lostAt)
      throws ClientException, InterruptedException {
    long failures = REGIONS.stream().skip(1).mapToLong(traffic::failures).sum();
    add("Availability", failures == 0, failures + " requests failed in the surviving regions");
    Set<String> kept = scan(operator).keySet();
    List<RegionTraffic.Write> missing =
        traffic.acknowledged().stream().filter(write -> !kept.contains(write.key())).toList();
    long unexplained =
        missing.stream()
            .filter(write ->
                !write.region().equals(LOST) || write.acknowledged().isBefore(receivedUpTo))
            .count();
    long window =
        missing.stream()
            .mapToLong(write -> Duration.between(write.acknowledged(), lostAt).toMillis())
            .max()
            .orElse(0);
    add(
        "Durability",
        unexplained == 0 && !kept.isEmpty(),
        unexplained > 0
            ? unexplained
                + " acknowledged writes are missing, although they were reported as replicated"
            : missing.size()
                + " of "
                + traffic.acknowledged().size()
                + " counted writes were lost"
                + (missing.isEmpty()
                    ? ""
                    : ", all from the last " + Math.max(0, window) + " ms of " + LOST));
  }

  private void checkFencing() throws ClientException, InterruptedException {
    Map<String, AttributeValue> before = scan(operator);
    log.accept("reconnecting " + LOST);
    call(operator, DynamoClient.ADMIN + "SetLink", "Regions", List.of(LOST), "Cut", false);
    check(
        "Fencing",
        LOST + " rejects writes after its return, and has not changed the survivors",
        () -> {
          try {
            regions
                .getFirst()
                .callOnce(
                    "PutItem",
                    JsonText.object(
                            "TableName",
                            TABLE,
                            "Item",
                            JsonText.object("id", JsonText.object("S", "late")))
                        .values());
            return Optional.of(LOST + " still accepts writes");
          } catch (ClientException e) {
            return !e.reason().contains("removed")
                ? Optional.of(e.reason())
                : scan(operator).equals(before)
                    ? Optional.empty()
                    : Optional.of(LOST + " has changed the survivors");
          }
        });
  }

  private void check(String name, String success, Timing.Obstacle<ClientException> obstacle)
      throws ClientException, InterruptedException {
    Optional<String> problem = timing.await(scenario.timeout(), obstacle);
    add(name, problem.isEmpty(), problem.orElse(success));
  }

  private void add(String name, boolean hasPassed, String detail) {
    checks.add(
        new Result.Check(name, hasPassed ? Result.Verdict.PASSED : Result.Verdict.FAILED, detail));
  }

  private Map<String, AttributeValue> lostReplica() throws ClientException, InterruptedException {
    Map<String, AttributeValue> table =
        Responses.objects(
                call(operator, DynamoClient.ADMIN + "DescribeReplicas", "TableName", TABLE)
                    .get("tables"))
            .getFirst();
    return Responses.objects(table.get("replicas")).getFirst();
  }

  private static Optional<String> unlessActive(DynamoClient region)
      throws ClientException, InterruptedException {
    String status =
        Responses.text(
            Responses.members(call(region, "DescribeTable", "TableName", TABLE).get("Table"))
                .get("TableStatus"));
    return status.equals("ACTIVE") ? Optional.empty() : Optional.of("the table is still " + status);
  }

  private static Map<String, AttributeValue> scan(DynamoClient region)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> items = new HashMap<>();
    Map<String, AttributeValue> request =
        new HashMap<>(JsonText.object("TableName", TABLE, "ConsistentRead", true).values());
    do {
      Map<String, AttributeValue> page = region.call("Scan", request);
      for (AttributeValue item : Responses.elements(page.get("Items"))) {
        items.put(
            Responses.text(Responses.members(Responses.members(item).get("id")).get("S")), item);
      }
      request.compute("ExclusiveStartKey", (_, _) -> page.get("LastEvaluatedKey"));
    } while (request.containsKey("ExclusiveStartKey"));
    return items;
  }

  private static Map<String, AttributeValue> call(
      DynamoClient region, String operation, Object... members)
      throws ClientException, InterruptedException {
    return region.call(operation, JsonText.object(members).values());
  }
}
