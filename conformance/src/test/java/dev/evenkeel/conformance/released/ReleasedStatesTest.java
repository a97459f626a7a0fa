package dev.evenkeel.conformance.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.NodeLauncher;
import java.io.IOException;
import java.io.Reader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the states that operating a released version leaves behind, such as a recovery or a
/// refill. The package documentation describes the history of each sample.
@Timeout(120)
@Tag("extended")
final class ReleasedStatesTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String NOTES = "{'TableName':'notes'}";
  private static final String STREAM = "arn:aws:kinesis:us-east-1:000000000000:stream/changes";

  @TempDir Path home;

  static List<Archive> configured() throws IOException {
    return Archive.of(Form.CONFIGURED);
  }

  static List<Archive> retained() throws IOException {
    return Archive.of(Form.RETAINED);
  }

  static List<Archive> recovered() throws IOException {
    return Archive.of(Form.RECOVERED);
  }

  static List<Archive> undone() throws IOException {
    return Archive.of(Form.UNDONE);
  }

  static List<Archive> refilling() throws IOException {
    return Archive.of(Form.REFILLING);
  }

  static List<Archive> unfinalized() throws IOException {
    return Archive.of(Form.UNFINALIZED);
  }

  @ParameterizedTest
  @MethodSource("configured")
  @Execution(CONCURRENT)
  void accessKeysKeepTheirPermissions(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory)) {
      AccessClient root = root(region);
      new Notes(root).assertHas("first");
      assertThat(root.as("root", "another-secret").read("notes"))
          .isEqualTo("InvalidSignatureException");
      assertThat(root.as("removed", "secret-of-the-removed-key").read("notes"))
          .isEqualTo("UnrecognizedClientException");

      Notes reader = new Notes(root.as("reader", "secret-of-the-reader-key"));
      reader.assertHas("first");
      assertThat(reader.put("denied", 0).code()).isEqualTo("AccessDeniedException");

      AccessClient writer = root.as(fact(directory, "writer-id"), fact(directory, "writer-secret"));
      new Notes(writer).put("new", 0).ok();
      assertThat(writer.read("notes")).isEqualTo("AccessDeniedException");
    }
  }

  @ParameterizedTest
  @MethodSource("configured")
  @Execution(CONCURRENT)
  void clusterSettingsApply(Archive archive) throws Exception {
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), archive.unpack(home))) {
      AccessClient root = root(region);
      Map<String, String> stored = new TreeMap<>();
      for (Object setting : list(admin(root, "ListSettings", "{}"), "settings")) {
        if (Json.at(setting, "stored") instanceof String value && !value.isEmpty()) {
          stored.put(String.valueOf(Json.at(setting, "name")), value);
        }
      }
      assertThat(stored)
          .isEqualTo(Map.of("partitions", "2", "tables-max", "2", "ttl-delay", "15m"));

      root.createTable("second", "").ok();
      assertThat(list(admin(root, "ListPartitions", "{'TableName':'second'}"), "Partitions"))
          .hasSize(2);
      assertThat(root.createTable("third", "").code()).isEqualTo("LimitExceededException");
    }
  }

  /// Unpacking makes the cluster a copy, which disables its destinations.
  @ParameterizedTest
  @MethodSource("configured")
  @Execution(CONCURRENT)
  void kinesisDestinationKeepsDelivering(Archive archive) throws Exception {
    Queue<String> records = new ConcurrentLinkedQueue<>();
    HttpServer kinesis = startKinesis(records);
    try (ReleasedRegion region =
        ReleasedRegion.start(
            archive.form(),
            archive.unpack(home),
            "kinesis-endpoint=http://127.0.0.1:" + kinesis.getAddress().getPort(),
            "kinesis-streams=changes")) {
      AccessClient root = root(region);
      AccessClient.Result destination = awaitDestination(root, "ACTIVE");
      assertThat(destination.all("StreamArn")).containsExactly(STREAM);

      new Notes(root).write("new");
      Await.until(
          LIMIT,
          "the new batch is delivered",
          () -> Notes.values("new").stream().allMatch(each -> isDelivered(records, each)));
    } finally {
      kinesis.stop(0);
    }
  }

  private static boolean isDelivered(Queue<String> records, String value) {
    return records.stream().anyMatch(each -> each.contains('"' + value + '"'));
  }

  private static AccessClient.Result awaitDestination(AccessClient client, String status) {
    return Await.value(
        LIMIT,
        "the destination is " + status,
        () -> client.call("DescribeKinesisStreamingDestination", NOTES).ok(),
        result -> result.all("DestinationStatus").equals(List.of(status)));
  }

  private static HttpServer startKinesis(Queue<String> records) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            List<String> data = new AccessClient.Result(200, request).all("Data");
            data.forEach(each -> records.add(new String(Base64.getDecoder().decode(each), UTF_8)));
            String response =
                "{'StreamDescriptionSummary':{'StreamStatus':'ACTIVE'},'Records':%s}"
                    .formatted(Collections.nCopies(data.size(), "{'SequenceNumber':'1'}"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(Json.bytes(response));
          }
        });
    server.start();
    return server;
  }

  @ParameterizedTest
  @MethodSource("retained")
  @Execution(CONCURRENT)
  void keptDataSurvivesPruningAndRestores(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory)) {
      AccessClient client = region.client();
      AccessClient.Result expired =
          awaitCleanup(client, admin(client, "DescribeExpiredData", "{'Refresh':true}"));
      String prune = "{'Code':'" + expired.get("code") + "'}";
      AccessClient.Result left = awaitCleanup(client, admin(client, "DeleteExpiredData", prune));

      assertThat(list(left, "expired"))
          .filteredOn(each -> "kept".equals(Json.at(each, "state")))
          .map(each -> String.valueOf(Json.at(each, "description")))
          .satisfiesExactlyInAnyOrder(
              backup -> assertThat(backup).contains("backup", "dropped"),
              history -> assertThat(history).contains("history", "notes"));
      new Notes(client, "dropped").restoreBackup("dropped$DeletedTableBackup").assertHas("dropped");
      new Notes(client)
          .restore("kept", "'At':" + fact(directory, "after-gap"))
          .assertHas("first", "ahead", "corrected", "later");
    }
  }

  private static AccessClient.Result awaitCleanup(AccessClient client, AccessClient.Result start) {
    AccessClient.Result end =
        awaitAdmin(
            client,
            "DescribeExpiredData",
            each -> number(each, "requestsUpTo") >= number(start, "request"));
    assertThat(end.get("problem")).isEmpty();
    return end;
  }

  /// A restore to a time in the gap would silently omit the batches `ahead` and `corrected`.
  @ParameterizedTest
  @MethodSource("retained")
  @Execution(CONCURRENT)
  void gapFromAWrongClockIsReportedAndEarlierTimesRestore(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory)) {
      Notes notes = new Notes(region.client());
      notes.assertHas("first", "ahead", "corrected", "later", "last");

      AccessClient.Result inGap = notes.requestRestore("gap", "'At':" + fact(directory, "in-gap"));
      assertThat(inGap.code()).isEqualTo("ValidationException");
      assertThat(inGap.body()).contains("clock was set back");
      notes.restore("before", "'At':" + fact(directory, "before-gap")).assertHas("first");
    }
  }

  @ParameterizedTest
  @MethodSource("recovered")
  @Execution(CONCURRENT)
  void recoveredClusterHasItsDataAndItsOldTimeline(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory)) {
      Notes notes = new Notes(region.client());
      notes.write("new");
      notes.assertHas("first", "second", "recovered", "new");
      assertFirstTimelineAndBackupRestore(notes, directory);
    }
  }

  /// With a second former member, it could form a quorum and serve old data.
  @ParameterizedTest
  @MethodSource("recovered")
  @Execution(CONCURRENT)
  void formerMemberOfARecoveredClusterDoesNotStart(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    assertThatThrownBy(() -> ReleasedRegion.startAlone(directory, "former-node-2", 2).close())
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("recover");
  }

  @ParameterizedTest
  @MethodSource("undone")
  @Execution(CONCURRENT)
  void undoneRecoveryLeavesTheOriginalDataAndBothOldTimelines(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory)) {
      Notes notes = new Notes(region.client());
      notes.write("new");
      notes.assertHas("first", "second", "undone", "new");
      assertFirstTimelineAndBackupRestore(notes, directory);
      notes
          .restore("abandoned", "'Region':'" + fact(directory, "abandoned-timeline") + "'")
          .assertHas("first", "second", "abandoned");
    }
  }

  private static void assertFirstTimelineAndBackupRestore(Notes notes, Path directory)
      throws IOException {
    String moment =
        "'Region':'%s','At':%s"
            .formatted(fact(directory, "first-timeline"), fact(directory, "first-time"));
    notes.restore("earlier", moment).assertHas("first");
    notes.restoreBackup("first").assertHas("first");
  }

  @ParameterizedTest
  @MethodSource("refilling")
  @Execution(CONCURRENT)
  void replicaThatWasBeingRefilledRejoins(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    assertThat(dump(directory.resolve("regions/eu-west-1"))).contains("deleted-0", "fenced-0");
    assertThat(dump(directory.resolve("regions/us-east-1")))
        .doesNotContain("deleted-0", "fenced-0");

    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory)) {
      Notes east = new Notes(region.client().in("us-east-1"));
      Notes west = new Notes(region.client().in("eu-west-1"));
      awaitAdmin(
          west.client(), "DescribeReplicas", each -> each.all("status").contains("OUTDATED"));
      String table = "{'TableName':'notes'}";
      AccessClient.Result unsent =
          Await.value(
              LIMIT,
              "the unsent writes",
              () -> admin(west.client(), "ListUnsentWrites", table),
              each -> each.status() == 200);
      assertThat(unsent.all("S")).contains("fenced-0").doesNotContain("first-0");
      String rejoin = "{'TableName':'notes','Code':'%s'}".formatted(unsent.all("code").getFirst());
      Await.value(
          LIMIT,
          "the rejoin",
          () -> admin(west.client(), "RejoinReplica", rejoin),
          each -> each.status() == 200);
      Await.value(
          LIMIT,
          "the new replica",
          () -> west.client().call("Scan", table),
          each -> each.all("S").contains("east-0"));
      west.write("fenced");
      for (Notes replica : List.of(west, east)) {
        replica.awaitHas("first", "east", "west", "fenced");
        AccessClient.Result health =
            awaitAdmin(
                replica.client(),
                "DescribeReplicas",
                each -> each.all("problem").stream().allMatch(String::isEmpty));
        assertThat(list(health, "tables"))
            .singleElement()
            .satisfies(each -> assertThat(Json.at(each, "damaged")).hasToString("0"));
      }
      west.write("new");
      east.awaitHas("first", "east", "west", "fenced", "new");
    }
  }

  /// Returns the notes in the directory of a stopped region.
  private String dump(Path data) throws CommandException, IOException {
    Path output = home.resolve("dump-" + data.getFileName());
    assertThat(new NodeLauncher().dump(List.of(data), output, _ -> {})).isTrue();
    return Files.readString(output.resolve("notes.jsonl"));
  }

  @ParameterizedTest
  @MethodSource("unfinalized")
  @Execution(CONCURRENT)
  void unfinalizedClusterIsMigratedAndCanBeFinalized(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory)) {
      AccessClient client = region.client();
      Notes notes = new Notes(client);
      notes.write("new");
      notes.restoreBackup("first").assertHas("first");
      assertThat(number(admin(client, "DescribeUpgrade", "{}"), "clusterVersion"))
          .isEqualTo(Feature.OLDEST);

      // Finalization is rejected until the nodes have reported their versions to each other.
      Await.value(
          LIMIT,
          "the finalization is accepted",
          () -> client.call("EvenkeelAdmin_1.FinalizeUpgrade", "{}"),
          result -> result.status() == 200);
      awaitAdmin(
          client, "DescribeUpgrade", each -> number(each, "clusterVersion") == Feature.NEWEST);
      notes.assertHas("first", "second", "third", "new");
      notes.restoreBackup("second").assertHas("first", "second");
      notes
          .restore("earlier", "'At':" + fact(directory, "second-time"))
          .assertHas("first", "second");
    }
  }

  /// Returns a value that was only known when the sample was written.
  private static String fact(Path directory, String name) throws IOException {
    Properties facts = new Properties();
    try (Reader reader = Files.newBufferedReader(directory.resolve("facts.properties"))) {
      facts.load(reader);
    }
    return Objects.requireNonNull(facts.getProperty(name), name);
  }

  private static AccessClient root(ReleasedRegion region) {
    return region.client().as("root", "secret-of-the-root-key");
  }

  private static AccessClient.Result admin(AccessClient client, String operation, String json) {
    return client.call("EvenkeelAdmin_1." + operation, json).ok();
  }

  private static AccessClient.Result awaitAdmin(
      AccessClient client, String operation, Predicate<AccessClient.Result> isAccepted) {
    return Await.value(LIMIT, operation, () -> admin(client, operation, "{}"), isAccepted);
  }

  private static long number(AccessClient.Result result, String member) {
    return Long.parseLong(String.valueOf(Json.object(result.body()).get(member)));
  }

  private static List<Object> list(AccessClient.Result result, String member) {
    return List.copyOf((List<?>) Objects.requireNonNull(Json.object(result.body()).get(member)));
  }
}
