package dev.evenkeel.tools.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.node.NodeLauncher;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
@Tag("long")
class MigrationFaultsTest extends MigrationFixture {
  private static final int NO_ROLLOVER = Integer.MAX_VALUE;

  @Test
  void resumesACopyThatOutlastsTheRetention() throws Exception {
    source.create("").fill(0, 100, 1);
    AwsLikeProxy proxy = proxySource(25);
    AtomicInteger scans = new AtomicInteger();
    proxy.interceptor =
        (operation, _) -> {
          if (operation.equals("Scan") && scans.incrementAndGet() > 3) {
            throw new ClientException("ThrottlingException", "Rate exceeded", 400, false);
          }
        };
    Invocation first = migrate("--yes", "--segments", "1", "--read-units", "1000");
    first.await(() -> scans.get() > 3);
    source.fill(0, 60, 2);
    for (int number = 60; number < 100; number++) {
      source.delete(number);
    }
    first.await(() -> spooledChanges() == 100);
    cutover().assertExit(1, "the copy is not complete");
    first.close();

    proxy.trim();
    Set<Boolean> resumesScan = ConcurrentHashMap.newKeySet();
    proxy.interceptor =
        (operation, request) -> {
          if (operation.equals("Scan")) {
            resumesScan.add(request.values().containsKey("ExclusiveStartKey"));
          }
        };
    awaitEqual(follow());
    assertThat(resumesScan).containsOnly(true);
    assertThat(proxy.rollovers()).isGreaterThan(1);
  }

  private int spooledChanges() throws IOException {
    try (StateDirectory directory = new StateDirectory(state)) {
      long end = Objects.requireNonNull(directory.read()).spooled();
      ByteBuffer frames =
          ByteBuffer.wrap(end == 0 ? new byte[0] : Files.readAllBytes(state.resolve("spool/0")));
      int count = 0;
      while (frames.position() < end) {
        byte[] payload = new byte[frames.getInt()];
        frames.position(frames.position() + Integer.BYTES).get(payload);
        count += Change.decode(payload).size();
      }
      return count;
    }
  }

  @Test
  void failsIfUnreadRecordsWereTrimmed() throws Exception {
    source.create("");
    AwsLikeProxy proxy = proxySource(NO_ROLLOVER);
    Invocation migration = follow();
    source.fill(0, 10, 1);
    awaitEqual(migration);
    migration.close();
    source.fill(0, 10, 2);
    proxy.trim();
    migrate().assertExit(1, "were trimmed");
  }

  @Test
  void stopsIfTheSourceIsRecreated() throws Exception {
    source.create("").fill(0, 3, 1);
    Invocation migration = follow();
    recreate(source);
    migration.assertExit(1, "evenkeel: ");
    assertThat(migration.err()).containsAnyOf("created again", "not found", "was disabled");
    assertThat(target.items()).hasSize(3);
  }

  @Test
  void writesNothingToARecreatedTarget() throws Exception {
    source.create("").fill(0, 3, 1);
    Invocation migration = follow();
    recreate(target);
    source.fill(0, 3, 2);
    migration.assertExit(1, "evenkeel: ");
    assertThat(target.items()).isEmpty();
  }

  /// The route either holds the write and delivers it late, or fails it so that it is retried.
  @ParameterizedTest
  @CsvSource({"recreated, late", "recreated, retried", "cut over, retried"})
  void aStalledWriteLeavesALiveTableAlone(String fate, String delivery) throws Exception {
    source.create("").fill(0, 3, 1);
    AwsLikeProxy route = proxyTarget();
    Invocation migration = follow();
    CountDownLatch stalled = new CountDownLatch(1);
    CountDownLatch back = new CountDownLatch(1);
    route.interceptor =
        (operation, _) -> {
          boolean isFirstWrite = operation.equals(Endpoint.WRITE) && back.getCount() > 0;
          if (isFirstWrite) {
            stalled.countDown();
          }
          if (stalled.getCount() == 0 && back.getCount() > 0) {
            back.await();
            if (!isFirstWrite) {
              // The regular check of the tables must not be what saves the target.
              Thread.sleep(Long.MAX_VALUE);
            } else if (delivery.equals("retried")) {
              throw new ClientException("InternalServerError", "no route", 500, false);
            }
          }
        };
    source.delete(0);
    stalled.await();

    if (fate.equals("recreated")) {
      recreate(target);
    } else {
      String arn = AccessClient.TABLE + target.name();
      target
          .client()
          .callRaw(
              "UntagResource",
              "{\"ResourceArn\":\"%s\",\"TagKeys\":[\"%s\"]}"
                  .formatted(arn, RemoteTable.MARK)
                  .getBytes(UTF_8));
    }
    Thread.sleep(Pipeline.LEASE);
    target.fill(0, 3, 2);
    back.countDown();

    migration.assertExit(
        delivery.equals("late") ? 4 : 1,
        fate.equals("recreated") ? "created again" : "it was cut over");
    assertThat(target.items()).hasSize(3);
  }

  @Test
  void writesNothingAfterACutoverWithACopyOfItsState() throws Exception {
    source.create("").fill(0, 3, 1);
    AwsLikeProxy proxy = proxySource(NO_ROLLOVER);
    Invocation migration = follow();
    Path original = state;
    state = Files.createDirectory(original.resolveSibling("copy"));
    for (String file : List.of("id", "state.json")) {
      Files.copy(original.resolve(file), state.resolve(file));
    }
    // The regular check of both tables now never ends.
    CountDownLatch stalled = new CountDownLatch(1);
    proxy.interceptor =
        (operation, _) -> {
          if (operation.equals("DescribeTable")) {
            stalled.countDown();
            Thread.sleep(Long.MAX_VALUE);
          }
        };
    stalled.await();
    proxySource(NO_ROLLOVER);
    cutover("--settle", "0").assertExit(0, "ready: ");

    source.delete(0);
    migration.assertExit(1, "it was cut over");
    assertThat(target.items()).hasSize(3);
  }

  @Test
  void rejectsTwoReplicasOfOneTable(@TempDir Path directory) throws Exception {
    Settings settings = SettingsFixture.of(directory, "in-memory=true", "regions=east,west");
    from =
        "http://127.0.0.1:"
            + closedLater(new NodeLauncher().start(settings, _ -> {})).address().getPort();
    to = from;
    Target east = new Target(URI.create(from), "east", null);
    SampleTable table = new SampleTable(new DynamoClient(east, Duration.ZERO), source.name());
    table.create("").call("UpdateTable", "'ReplicaUpdates':[{'Create':{'RegionName':'west'}}]");
    while (table.describe().contains("ING\"")) {
      Thread.sleep(10);
    }
    variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "any", "AWS_SECRET_ACCESS_KEY", "any"));

    migrate("--from-region", "east", "--to-region", "west")
        .assertExit(1, "replicas of one global table");
  }

  @Test
  void cutoverDoesNotTrustEmptyPages() throws Exception {
    source.create("").fill(0, 10, 1);
    AwsLikeProxy proxy = proxySource(NO_ROLLOVER);
    follow().close();
    proxy.withholdsRecords = true;
    source.fill(0, 1, 2);

    Invocation cutover = cutover("--settle", "0");
    cutover.await(() -> cutover.out().contains("different"));
    proxy.withholdsRecords = false;

    cutover.assertExit(0, "repeating it");
    assertThat(target.items()).isEqualTo(source.items());
  }

  @Test
  void cutoverWaitsForALateWriteAndRepairsItOnRequest() throws Exception {
    source.create("").enableTtl();
    AwsLikeProxy proxy = proxyTarget();
    Invocation migration = follow();
    CompletableFuture<AttributeValue.M> delayed = new CompletableFuture<>();
    proxy.interceptor =
        (operation, request) -> {
          if (operation.equals("BatchWriteItem") && delayed.complete(request)) {
            throw new ClientException("InternalServerError", "outcome unknown", 500, false);
          }
        };
    source.fill(0, 1, 1);
    awaitEqual(migration);
    source.fill(0, 1, 2);
    awaitEqual(migration);

    typed = "\n";
    try (Invocation waiting = cutover("--settle", "1h")) {
      waiting.awaitOutput("for writes with an unknown outcome");
      target.client().call("BatchWriteItem", delayed.join().values());
    }
    cutover("--settle", "0").assertExit(1, "the tables differ in 1 key");
    assertThat(target.describe()).doesNotContain("ENABLED");

    cutover("--settle", "0", "--repair").assertExit(0, "ready: ");
    assertThat(target.items()).isEqualTo(source.items());
  }

  @Test
  void aCutoverUnderWritesFailsAndTheMigrationContinues() throws Exception {
    source.create("");
    Invocation migration = follow();
    Invocation cutover = cutover("--timeout", "2s");
    AtomicInteger version = new AtomicInteger();
    cutover.await(() -> {
      source.fill(0, 1, version.incrementAndGet());
      return !cutover.err().isEmpty();
    });
    cutover.assertExit(1, "changes are still arriving");
    source.fill(1, 2, 1);
    awaitEqual(migration);
  }

  @Test
  void aCutoverThatFailsAfterItsVerificationIsUndone() throws Exception {
    source.create("");
    proxyTarget().interceptor =
        (operation, _) -> {
          if (operation.equals("GetShardIterator")) {
            throw new ClientException("AccessDeniedException", "not authorized", 400, false);
          }
        };
    Invocation migration = follow();
    Invocation cutover = cutover("--reverse");
    cutover.assertExit(1, "not authorized");
    assertThat(cutover.err()).contains("the tables are equal").doesNotContain("ready");
    source.fill(0, 1, 1);
    awaitEqual(migration);
  }

  @Test
  void reversesTheDirectionWhileTtlDeletesItems() throws Exception {
    source.create("").enableTtl();
    long now = Instant.now().getEpochSecond();
    for (int number = 0; number < 120; number++) {
      source.put(number, "'ttl':{'N':'" + (now + 1 + number) + "'}");
    }
    Invocation forward = follow();
    forward.await(() -> target.items().size() < 120);

    Invocation back = cutover("--reverse");
    back.awaitOutput("ready: ");
    forward.assertExit(0, "the cutover is complete");
    target.fill(200, 210, 1);
    awaitEqual(back);

    back.close();
    target.delete(201);
    try (Invocation repeated = cutover("--reverse")) {
      awaitEqual(repeated);
    }
    migrate().assertExit(1, "only one direction may run");
    target.delete(200);
    swapDirection();
    awaitEqual(migrate());
  }

  @Test
  void theWayBackTakesOverADisabledTtl() throws Exception {
    source.create("").enableTtl();
    follow();
    cutover("--reverse").awaitOutput("ready: ");
    target.call(
        "UpdateTimeToLive", "'TimeToLiveSpecification':{'Enabled':false,'AttributeName':'ttl'}");

    swapDirection();
    cutover().assertExit(0, "ready: ");

    assertThat(source.describe()).contains("\"TimeToLiveStatus\":\"DISABLED\"");
  }

  @Test
  void aReadBudgetSpreadsTheScanOverSmallPages() throws Exception {
    source.create("");
    for (int number = 0; number < 30; number++) {
      source.put(number, "'x':{'S':'" + "x".repeat(8_000) + "'}");
    }
    List<Long> limits = new CopyOnWriteArrayList<>();
    proxySource(NO_ROLLOVER).interceptor =
        (operation, request) -> {
          if (operation.equals("Scan")) {
            limits.add(Responses.number(request.values().get("Limit")));
          }
        };
    awaitEqual(follow("--read-units", "40"));
    // Each of four segments may use 10 units at once, and an item takes about 2.
    assertThat(limits).allMatch(limit -> limit <= 5).contains(5L);
  }
}
