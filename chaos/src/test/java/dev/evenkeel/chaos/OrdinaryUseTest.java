package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.tools.workload.StreamFollower;
import dev.evenkeel.tools.workload.StreamRecords;
import dev.evenkeel.tools.workload.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that valid requests and documented procedures neither crash a process nor lose data. No
/// faults are injected.
@Tag("chaos")
class OrdinaryUseTest {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String OWNER = "all";
  private static final String TABLE = "{\"TableName\": \"" + Table.NAME + "\"}";
  private static final String STREAM =
      ", \"StreamSpecification\": {\"StreamEnabled\": true, \"StreamViewType\": \"KEYS_ONLY\"}";

  private static final int ITEMS = 100;

  /// [#ITEMS] values of this size exceed the 16 MB limit for a message between processes.
  private static final String LARGE = "x".repeat(180_000);

  private static final int RECREATIONS = 10;

  @TempDir private Path directory;

  /// A test body that runs against a cluster in which the table already exists.
  private interface Scenario {
    void run(RegionProcesses region, ServerProcess router) throws Exception;
  }

  private void withRouter(List<String> nodeArguments, Scenario scenario) throws Exception {
    try (RegionProcesses region =
        new RegionProcesses(directory, RegionSetup.plain().withEach(nodeArguments))) {
      region.start();
      try (ServerProcess router = region.launchRouter(ProcessNetwork.LOCAL).started()) {
        try (Connection connection = router.connect()) {
          Table.create(connection);
        }
        scenario.run(region, router);
      }
    }
  }

  @Test
  void anOversizedTransactionFailsOnlyItself() throws Exception {
    withRouter(
        List.of("--partitions", "1"),
        (region, router) -> {
          putItems(router, LARGE);
          String reads = transaction("Get", "");
          String checks =
              transaction(
                  "ConditionCheck",
                  ", \"ConditionExpression\": \"attribute_not_exists(v)\","
                      + " \"ReturnValuesOnConditionCheckFailure\": \"ALL_OLD\"");
          for (ServerProcess each :
              List.of(region.node(0), region.node(1), region.node(2), router)) {
            assertThat(call(each, "TransactGetItems", reads).body())
                .contains("response is too large");
            assertThat(call(each, "TransactWriteItems", checks).body())
                .contains("response is too large");
          }
          awaitHealthy(router);
        });
  }

  /// Builds a transaction that applies the same action to every item.
  private static String transaction(String action, String members) {
    return IntStream.range(0, ITEMS)
        .mapToObj(item -> Table.key(OWNER, Integer.toString(item)))
        .map(key ->
            "{\"%s\": {\"TableName\": \"%s\", \"Key\": %s%s}}"
                .formatted(action, Table.NAME, key, members))
        .collect(Collectors.joining(",", "{\"TransactItems\": [", "]}"));
  }

  @Test
  void taggingThroughARouterDoesNotBringADeletedTableBack() throws Exception {
    withRouter(
        List.of(),
        (region, router) -> {
          try (Connection node = region.connect(0)) {
            for (int round = 0; round < RECREATIONS; round++) {
              String arn = describe(router, "TableArn");
              recreate(node, "");
              String id = describe(region.node(0), "TableId");
              assertDone(Table.put(node, OWNER, "item", "new"));
              String tag =
                  "{\"ResourceArn\": \"%s\", \"Tags\": [{\"Key\": \"round\", \"Value\": \"%d\"}]}"
                      .formatted(arn, round);
              assertDone(call(router, "TagResource", tag));
              assertThat(describe(region.node(0), "TableId")).isEqualTo(id);
              assertThat(Table.get(node, OWNER, "item")).isEqualTo("new");
            }
            recreate(node, ", \"DeletionProtectionEnabled\": true");
            assertThat(call(router, "DeleteTable", TABLE).body()).contains("protected");
            assertThat(describe(region.node(0), "TableStatus")).isEqualTo("ACTIVE");
          }
        });
  }

  private static void recreate(Connection connection, String members) throws Exception {
    delete(connection);
    Table.create(connection, Table.NAME, members);
  }

  private static void delete(Connection connection) throws Exception {
    assertDone(connection.call("DeleteTable", TABLE));
    Await.until(
        LIMIT,
        "a deleted table",
        () -> connection.call("DescribeTable", TABLE).isError("ResourceNotFoundException"));
  }

  private static String describe(ServerProcess process, String member) throws IOException {
    Response response = call(process, "DescribeTable", TABLE);
    return (String)
        Objects.requireNonNull(Json.at(response.json(), "Table", member), response.body());
  }

  @Test
  void aDrainKeepsTheStreamRecordsOfASplitTable() throws Exception {
    drainFirstNode(false);
  }

  @Test
  void aDrainKeepsTheStreamRecordsOfADeletedTable() throws Exception {
    drainFirstNode(true);
  }

  private void drainFirstNode(boolean deletesTable) throws Exception {
    try (RegionProcesses region =
        new RegionProcesses(directory, RegionSetup.of(1, List.of("--partitions", "1")))) {
      region.start();
      try (Connection connection = region.connect(0)) {
        Table.create(connection, Table.NAME, STREAM);
        putItems(region.node(0), "value");
        assertDone(connection.call("SplitPartition", TABLE));
        if (deletesTable) {
          delete(connection);
        }
      }
      try (ServerProcess second = region.join(2, 'a');
          ServerProcess third = region.join(3, 'b');
          ServerProcess fourth = region.join(4, 'c')) {
        for (ServerProcess each : List.of(second, third, fourth)) {
          each.awaitReady();
        }
        String first = "{\"Node\": 1}";
        assertDone(call(second, "DrainNode", first));
        Await.until(LIMIT, "a finished drain", () -> isDrained(second));
        region.kill(0);
        Await.until(
            LIMIT,
            "a decommissioned node",
            () -> call(second, "DecommissionNode", first).isSuccess());
        awaitAllRecords(third);
      }
    }
  }

  private static boolean isDrained(ServerProcess process) throws IOException {
    Object jobs = Objects.requireNonNull(call(process, "ListJobs", "{}").json().get("Jobs"));
    return ((List<?>) jobs)
        .stream()
            .anyMatch(job ->
                "drain".equals(Json.at(job, "kind")) && "done".equals(Json.at(job, "state")));
  }

  private static void awaitAllRecords(ServerProcess process) throws Exception {
    StreamRecords records = new StreamRecords();
    ProcessTransport transport = new ProcessTransport(List.of(process::connect));
    Traffic traffic =
        new Traffic(transport, transport.urls(), new RegionCounts(), 0, Duration.ZERO);
    StreamFollower follower = new StreamFollower(Table.NAME, traffic, records);
    Await.until(
        LIMIT,
        "all stream records",
        () -> {
          follower.poll();
          return records.size() == ITEMS;
        });
  }

  @Test
  void disksCanBeReplacedInTurnWheneverARouterReportsAHealthyRegion() throws Exception {
    // At this rate a rebuild takes several seconds, which is longer than a restart.
    withRouter(
        List.of("--copy-max", "2MB"),
        (region, router) -> {
          putItems(router, LARGE);
          for (int node = 0; node < region.count(); node++) {
            awaitHealthy(router);
            region.kill(node);
            region.wipe(node);
            region.launch(node);
          }
          awaitHealthy(router);
          try (Connection connection = router.connect()) {
            for (int item = 0; item < ITEMS; item++) {
              assertThat(Table.get(connection, OWNER, Integer.toString(item))).hasSameSizeAs(LARGE);
            }
          }
        });
  }

  private static void awaitHealthy(ServerProcess process) throws Exception {
    Await.until(
        LIMIT,
        "a healthy region",
        () -> "sound".equals(process.get("/status", LIMIT).json().get("state")));
  }

  private static void putItems(ServerProcess process, String value) throws IOException {
    try (Connection connection = process.connect()) {
      for (int item = 0; item < ITEMS; item++) {
        assertDone(Table.put(connection, OWNER, Integer.toString(item), value));
      }
    }
  }

  private static Response call(ServerProcess process, String operation, String body)
      throws IOException {
    try (Connection connection = process.connect()) {
      return connection.call(operation, body);
    }
  }

  private static void assertDone(Response response) {
    assertThat(response.isSuccess()).as(response.body()).isTrue();
  }
}
