package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.AccessClient.Result;
import dev.evenkeel.node.SampleRequests;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that what requests leave behind cannot end a process with little memory.
///
/// Set `CHAOS_OPERATIONS` to a regular expression to repeat only some operations.
@Tag("chaos")
@Tag("deep")
@SuppressWarnings("NullAway.Init")
class RetainedMemoryTest {
  private static final Executable SERVER = Executable.SHIPPED.with(List.of(LiveHeap.JVM_OPTION));
  private static final Pattern SELECTED =
      Pattern.compile(System.getenv().getOrDefault("CHAOS_OPERATIONS", ""));

  private static final int ROUND_REQUESTS = 400;
  private static final Duration ROUND_TIME = Duration.ofSeconds(5);
  private static final Duration OPERATION_TIME = Duration.ofMinutes(10);

  /// The heap has stopped growing once a round adds less than this for each request.
  private static final int BYTES_PER_REQUEST = 200;

  /// Beyond this, the next operation gets a new server, because it might be rejected untested.
  private static final long USED_UP_BYTES = 24 << 20;

  /// These must be accepted, or the test would not reach what they keep.
  private static final Pattern MUST_SUCCEED =
      Pattern.compile(
          "(Dynamo.*\\.|iam:|sts:)(PutItem|GetItem|UpdateItem|Query|CreateTable|CreateBackup|TagResource|PutResourcePolicy|CreateUser|CreateRole|CreatePolicy|AssumeRole)");

  @TempDir Path directory;
  private Path data;
  private ServerProcess server;
  private LiveHeap heap;
  private AccessClient root;
  private EverNewRequests requests;

  @AfterEach
  void stop() throws IOException {
    if (heap != null) {
      heap.close();
    }
    if (server != null) {
      server.close();
    }
  }

  private void launch(String... arguments) throws IOException {
    stop();
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--partitions", "1"));
    server =
        ServerProcess.launch(
            SERVER, ProcessNetwork.LOCAL, data, ServerProcess.freePort(), all, Map.of());
  }

  private void start(String... arguments) throws Exception {
    launch(arguments);
    Await.until(Duration.ofMinutes(3), "the server starts", this::isReady);
    heap = new LiveHeap(server);
    root = new AccessClient(URI.create(server.endpoint()), "any", "any", "");
  }

  private boolean isReady() {
    try {
      return server.get("/health/ready", Duration.ofSeconds(5)).status() == 200;
    } catch (IOException _) {
      return false;
    }
  }

  private void startWithKey(boolean hasTestControls) throws Exception {
    data = Files.createTempDirectory(directory, "data");
    Path bucket = Files.createTempDirectory(directory, "bucket");
    SERVER.start(bucket, List.of("keys", "add", "--data-dir", data.toString())).waitFor();
    List<String> key =
        Files.readAllLines(bucket.resolve("output")).stream()
            .filter(line -> line.matches(".*AWS_\\w+=.*"))
            .map(line -> line.substring(line.indexOf('=') + 1))
            .toList();
    start(
        "--memory=400MB",
        "--buckets=bucket=file:" + bucket,
        "--functions=audit=http://127.0.0.1:" + ServerProcess.freePort(),
        "--test-controls=" + hasTestControls);
    root = root.as(key.getFirst(), key.getLast());
    requests = new EverNewRequests(root);
  }

  @Test
  void everyOperationIsRejectedOrStopsAddingToTheHeap() throws Exception {
    SampleRequests all = SampleRequests.ofServer();
    startWithKey(false);
    for (String operation :
        Stream.concat(all.targets().stream(), all.identityActions().stream())
            .filter(SELECTED.asPredicate())
            .sorted()
            .toList()) {
      requests.prepare();
      boolean isTestControl =
          operation.startsWith("EvenkeelAdmin")
              && requests.send(operation).body().contains("--test-controls");
      if (isTestControl) {
        startWithKey(true);
        requests.prepare();
      }
      boolean isRejected = repeat(operation);
      assertThat(server.isAlive()).as("%s: %s", operation, server.errors()).isTrue();
      if (isTestControl || isRejected || heap.bytes() > USED_UP_BYTES) {
        startWithKey(false);
      }
    }
  }

  /// Returns whether the server has rejected a request because of a limit.
  private boolean repeat(String operation) throws IOException {
    Map<String, Integer> outcomes = new TreeMap<>();
    Instant deadline = Instant.now().plus(OPERATION_TIME);
    long first = heap.bytes();
    long live = first;
    boolean isRejected = false;
    String invalid = "";
    long mark = first;
    int rounds = 0;
    int lastGrowing = 0;
    // One high reading hides steady growth for a while, so a longer rise needs a longer calm.
    while (!isRejected && rounds <= lastGrowing + Math.ceilDiv(lastGrowing, 2)) {
      assertThat(Instant.now()).as("%s still adds to the heap", operation).isBefore(deadline);
      Instant end = Instant.now().plus(ROUND_TIME);
      int sent = 0;
      for (; sent < ROUND_REQUESTS && !isRejected && Instant.now().isBefore(end); sent++) {
        Result result = send(operation);
        String code = result.code();
        invalid = code.matches("Validation.*|Malformed.*|Invalid.*") ? result.body() : invalid;
        outcomes.merge(code, 1, Integer::sum);
        isRejected = code.startsWith("LimitExceeded");
      }
      live = heap.bytes();
      requireRoom(operation, live);
      rounds++;
      if (live - mark > (long) BYTES_PER_REQUEST * sent) {
        mark = live;
        lastGrowing = rounds;
      }
    }
    System.out.printf(
        "chaos: %s: %d to %d KB; %s %.300s%n",
        operation, first >> 10, live >> 10, outcomes, invalid);
    if (MUST_SUCCEED.matcher(operation).matches()) {
      assertThat(outcomes).as(operation).containsKey("OK");
    }
    return isRejected;
  }

  private Result send(String operation) throws IOException {
    try {
      return requests.send(operation);
    } catch (AssertionError e) {
      throw new AssertionError(operation + " did not finish: " + server.errors(), e);
    }
  }

  /// Requests need the rest of the heap.
  private void requireRoom(String cause, long live) {
    assertThat(live).as("the live heap after %s", cause).isLessThan(heap.bytesMax() * 3 / 4);
  }

  @Test
  void isolatedDatabasesAndTheirItemsShareOneHeap() throws Exception {
    data = directory;
    start("--memory=400MB", "--in-memory", "--isolated-databases=256");
    List<AccessClient> databases = new ArrayList<>();
    Result created;
    do {
      databases.add(root.as("key" + databases.size(), "any"));
      created = databases.getLast().createTable("things", "");
    } while (created.status() == 200);
    assertThat(created.body()).contains("no memory", "--memory");
    databases.removeLast();
    assertThat(databases).hasSizeGreaterThan(30);

    for (AccessClient database : databases) {
      for (int i = 0; put(database, i).status() == 200; i++) {
        assertThat(i).as("items in one database").isLessThan(2_000);
      }
      database.call("EvenkeelAdmin_1.Save", "{}");
      requireRoom("the items of " + database.id(), heap.bytes());
    }

    // A full server must still be able to get rid of its data.
    databases.getFirst().call("EvenkeelAdmin_1.Reset", "{}").ok();
    databases.getFirst().createTable("things", "").ok();
  }

  private static Result put(AccessClient database, int key) {
    return database.call(
        "PutItem",
        "{'TableName':'things','Item':{'p':{'S':'%d'},'v':{'S':'%s'}}}"
            .formatted(key, "x".repeat(100_000)));
  }

  @Test
  void aServerWithTooManyReplicasNamesTheMemoryThatItNeeds() throws Exception {
    data = directory;
    start("--memory=1500MB");
    EverNewRequests tables = new EverNewRequests(root);
    List<String> names = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      names.add(tables.send("DynamoDB_20120810.CreateTable").ok().get("TableName"));
    }
    heap.close();
    server.terminate();
    assertThat(server.exitsWithin(Duration.ofMinutes(1))).isTrue();

    launch("--memory=400MB");
    assertThat(server.exitsWithin(Duration.ofMinutes(1))).isTrue();
    String advice = server.errors().replaceFirst("(?s).*start with --memory (\\d+MB).*", "$1");
    assertThat(advice).matches("\\d+MB");

    start("--memory=" + advice);
    root.call("DeleteTable", "{'TableName':'" + names.getFirst() + "'}").ok();
  }
}
