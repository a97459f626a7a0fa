package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.Kills;
import dev.evenkeel.simulation.fault.Moves;
import dev.evenkeel.simulation.fault.StoreTrouble;
import dev.evenkeel.simulation.fault.UnreliableObjects;
import dev.evenkeel.simulation.fault.ZonePowerLosses;
import dev.evenkeel.simulation.invariant.NothingLeftOver;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// Restores a table with a local index into a different partition layout while nodes crash and the
/// stores and archive fail. All nodes lose power as soon as the table is ACTIVE.
public final class PreloadScenario {
  private static final int ITEMS = 150;
  private static final int COLLECTIONS = 30;
  private static final Pattern ARN = Pattern.compile("\"BackupArn\":\"([^\"]+)\"");
  private static final Pattern TOTAL = Pattern.compile("\"(ItemCount|\\w+SizeBytes)\":\\d+");

  final Calls calls;
  private final String backup;
  private final List<String> expected;

  /// Creates and fills the table, and backs it up.
  PreloadScenario(Calls calls) {
    this.calls = calls;
    calls.ok(
        "CreateTable",
        """
        {"TableName":"tab","BillingMode":"PAY_PER_REQUEST",
         "AttributeDefinitions":[{"AttributeName":"p","AttributeType":"S"},
           {"AttributeName":"s","AttributeType":"N"},{"AttributeName":"l","AttributeType":"N"}],
         "KeySchema":[{"AttributeName":"p","KeyType":"HASH"},{"AttributeName":"s","KeyType":"RANGE"}],
         "LocalSecondaryIndexes":[{"IndexName":"local","Projection":{"ProjectionType":"KEYS_ONLY"},
           "KeySchema":[{"AttributeName":"p","KeyType":"HASH"},{"AttributeName":"l","KeyType":"RANGE"}]}]}
        """);
    calls.awaitActive("tab");
    for (int i = 0; i < ITEMS; i++) {
      calls.ok(
          "PutItem",
          """
          {"TableName":"tab","Item":{"p":{"S":"%d"},"s":{"N":"%d"},"l":{"N":"%d"},"v":{"S":"%s"}}}
          """
              .formatted(i % COLLECTIONS, i, -i, "x".repeat(20_000)));
    }
    calls.ok("SplitPartition", "{\"TableName\":\"tab\"}");
    this.backup =
        ARN.matcher(
                calls.ok("CreateBackup", "{\"TableName\":\"tab\",\"BackupName\":\"first\"}").body())
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    calls.untilOk("DescribeBackup", "{\"BackupArn\":\"" + backup + "\"}", "AVAILABLE");
    this.expected = content("tab");
  }

  /// Starts the restore without waiting for it.
  void restore() {
    calls.region.call(
        "RestoreTableFromBackup",
        "{\"TargetTableName\":\"copy\",\"BackupArn\":\"" + backup + "\"}",
        response -> {
          if (!response.isOk() && !Calls.outcome(response).startsWith("TableAlreadyExists")) {
            restore();
          }
        });
  }

  void assertRestored() {
    assertThat(content("copy")).as("the restored items").isEqualTo(expected);
  }

  /// Returns a hash of each item collection in the table and the index, followed by the table's
  /// totals.
  private List<String> content(String table) {
    List<String> content = new ArrayList<>();
    for (int i = 0; i < COLLECTIONS; i++) {
      for (String index : List.of("", "\"IndexName\":\"local\",")) {
        content.add(
            Integer.toHexString(calls.ok("Query", query(table, index, i)).body().hashCode()));
      }
    }
    calls.sleep(2 * Calls.SECOND);
    TOTAL
        .matcher(calls.ok("DescribeTable", "{\"TableName\":\"" + table + "\"}").body())
        .results()
        .forEach(total -> content.add(total.group()));
    return content;
  }

  private static String query(String table, String index, int collection) {
    return """
    {"TableName":"%s",%s"ConsistentRead":true,"KeyConditionExpression":"p = :p",
     "ExpressionAttributeValues":{":p":{"S":"%d"}}}
    """
        .formatted(table, index, collection);
  }

  public static void run(long seed) {
    Calls calls =
        Calls.start(
            seed,
            3 + (int) (seed % 2),
            1,
            each -> {
              if (seed % 3 != 0) {
                each.archiveAll(new UnreliableObjects(each.archive(), each.simulator()));
              }
            });
    PreloadScenario scenario = new PreloadScenario(calls);
    ZonedRegion region = calls.region;
    RandomGenerator random = calls.simulator.stream("preload");
    long mean = Calls.SECOND / 10 + random.nextLong(3 * Calls.SECOND);
    region.nodes().forEach(node -> node.machine().store().writeFailures(random.nextDouble(0.2)));
    new Kills().begin(region, mean);
    new StoreTrouble().begin(region, mean);
    new ZonePowerLosses().begin(region, mean);
    new Moves().begin(region, mean);
    calls.simulator.after(5 * mean, "heal", region::heal);

    scenario.restore();
    calls.awaitActive("copy");

    region.heal();

    region.nodes().forEach(node -> node.losePower(CrashLoss.EVERYTHING, 0));
    calls.await(region::serves);
    ReplicasAgree agreement = new ReplicasAgree(region);
    calls.await(agreement::isQuiescent);
    agreement.check();
    scenario.assertRestored();
    new NothingLeftOver(calls.region).await();
  }

  /// Runs on a single node whose store rejects half of all writes, so there is no other replica to
  /// copy from.
  public static void runAlone(long seed) {
    Calls calls = Calls.start(seed, 1, 1);
    PreloadScenario scenario = new PreloadScenario(calls);
    calls.region.nodes().forEach(node -> node.machine().store().writeFailures(0.5));
    scenario.restore();
    // Under these failures, a restore can need hundreds of attempts.
    calls.simulator.after(50 * Calls.SECOND, "heal", calls.region::heal);
    calls.sleep(10 * Calls.SECOND);
    calls.awaitActive("copy");
    calls.region.heal();
    scenario.assertRestored();
    new NothingLeftOver(calls.region).await();
  }
}
