package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.chaos.LargeJobs.Shape;
import dev.evenkeel.chaos.LargeRequests.Kind;
import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that no request and no job ends a process with little memory.
@Tag("chaos")
@Tag("deep")
@Tag("timed")
@SuppressWarnings("NullAway.Init")
class SmallMemoryTest {
  private static final int CLIENTS = 64;
  private static final int MIXED_ROUNDS = 6;
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /// Errors that state a shortage, or a conflict between the clients. A timeout is neither.
  private static final Pattern REFUSAL =
      Pattern.compile("(?i)memory|too many|Throttling|TransactionConflict");

  /// The three nodes share one machine, so a few requests run out of time.
  private static final Pattern TIMEOUT =
      Pattern.compile("did not respond|in time|deadline|took too long|not known yet");

  private static final int TIMEOUT_PERCENT_MAX = 2;

  /// The shipped collector matters here, and the optimizing compiler would only compete for the
  /// CPU.
  private static final Executable SERVER =
      Executable.SHIPPED.with(List.of("-XX:TieredStopAtLevel=1"));

  private final long seed = Seed.choose();
  private final Random random = new Random(seed);
  private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
  private final List<String> unexpected = new ArrayList<>();
  private int timeouts;

  private HttpServer function;
  private RegionProcesses region;

  private void startForRequests(Path directory) throws Exception {
    function = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    function.createContext(
        "/",
        call -> {
          try (call) {
            call.getRequestBody().transferTo(OutputStream.nullOutputStream());
            call.sendResponseHeaders(204, -1);
          }
        });
    function.start();

    startCluster(
        directory,
        List.of(
            "--memory=400MB",
            "--functions=audit=http://127.0.0.1:" + function.getAddress().getPort()));
  }

  private void startCluster(Path directory, List<String> arguments) throws Exception {
    List<String> all = new ArrayList<>(arguments);
    all.add("--archive=file:" + directory.resolve("archive"));
    region = new RegionProcesses(directory, RegionSetup.plain().withEach(all));
    region.installEverywhere(SERVER);
    region.start();
  }

  @AfterEach
  void stop() {
    clients.shutdownNow();
    if (function != null) {
      function.stop(0);
    }
    if (region != null) {
      region.close();
    }
  }

  /// The three zones of one process share its heap, so each job needs its memory up to three times.
  @ParameterizedTest
  @EnumSource
  void everyJobEnds(Shape shape, @TempDir Path directory) throws Exception {
    try (ServerProcess server = startServer(shape, directory)) {
      LargeJobs jobs = new LargeJobs(shape, directory.resolve("bucket"), List.of(server));
      jobs.importTable();
      Instant beforeChanges = jobs.change();
      jobs.restoreToPointInTime();
      jobs.backUpAndRestore();
      jobs.export(beforeChanges);
      jobs.backfillIndex();
      jobs.verify();
      jobs.expire();
    }
  }

  @ParameterizedTest
  @EnumSource
  void anotherRegionIsFilled(Shape shape, @TempDir Path directory) throws Exception {
    try (ServerProcess server =
        startServer(shape, directory, "--zones=1", "--regions=us-east-1,eu-west-1")) {
      LargeJobs jobs = new LargeJobs(shape, directory.resolve("bucket"), List.of(server));
      jobs.importTable();
      jobs.change();
      jobs.fillReplica("eu-west-1");
    }
  }

  /// Three processes with that many partitions would overload a small machine.
  @ParameterizedTest
  @EnumSource(names = "MANY_PARTITIONS", mode = EnumSource.Mode.EXCLUDE)
  void anEmptyNodeCopiesItsReplicas(Shape shape, @TempDir Path directory) throws Exception {
    Path bucket = directory.resolve("bucket");
    startCluster(directory, LargeJobs.arguments(shape, bucket));
    LargeJobs jobs = new LargeJobs(shape, bucket, List.of(region.node(0), region.node(1)));
    jobs.importTable();
    jobs.change();
    region.kill(2);
    region.wipe(2);
    region.restart(2);
    jobs.await(
        "replica copy",
        () -> {
          requireRunning();
          return region.state(2).equals("sound");
        });
  }

  private static ServerProcess startServer(Shape shape, Path directory, String... more)
      throws Exception {
    List<String> arguments =
        new ArrayList<>(LargeJobs.arguments(shape, directory.resolve("bucket")));
    arguments.addAll(List.of(more));
    int port = freePortPair();
    return ServerProcess.launch(
            SERVER, ProcessNetwork.LOCAL, directory.resolve("data"), port, arguments, Map.of())
        .started();
  }

  /// A second region listens on the port after the first one.
  private static int freePortPair() throws IOException {
    while (true) {
      int second = ServerProcess.freePort();
      try (ServerSocket first = new ServerSocket(second - 1, 1, InetAddress.getLoopbackAddress())) {
        return first.getLocalPort();
      } catch (BindException _) {
        // Try another pair.
      }
    }
  }

  /// Sends each of the [LargeRequests] to three nodes: 64 at once, alone, and mixed with the
  /// others. Another table must still be served.
  @Test
  void everyRequestIsAnsweredOrRefused(@TempDir Path directory) throws Exception {
    startForRequests(directory);
    System.out.println("chaos: " + Seed.repeat(getClass(), seed));
    List<Kind> kinds = load();
    kinds.removeIf(each -> !each.name().matches(System.getProperty("chaos.only", ".*")));
    Collections.shuffle(kinds, random);
    for (Kind kind : kinds) {
      sendAtOnce(kind.name(), Collections.nCopies(CLIENTS, kind));
      // This also shows that the memory has been released.
      await(kind.operation(), kind.body().apply(0), kind.alone());
    }
    for (int round = 0; round < MIXED_ROUNDS; round++) {
      sendAtOnce("a mix", random.ints(CLIENTS, 0, kinds.size()).mapToObj(kinds::get).toList());
    }
    assertThat(unexpected).isEmpty();
    assertThat(timeouts)
        .isLessThanOrEqualTo((kinds.size() + MIXED_ROUNDS) * CLIENTS * TIMEOUT_PERCENT_MAX / 100);
  }

  private List<Kind> load() throws Exception {
    try (Connection connection = region.connect(0)) {
      Table.create(connection);
    }
    for (String table : LargeRequests.tables()) {
      await("CreateTable", table, "");
    }
    LargeRequests requests = new LargeRequests(random);
    for (List<String> items : requests.items().gather(Gatherers.windowFixed(4)).toList()) {
      for (Future<Response> put :
          items.stream().map(item -> clients.submit(() -> await("PutItem", item, ""))).toList()) {
        put.get();
      }
    }
    Executable.Result trigger =
        Executable.CURRENT.run(
            Map.of("EVENKEEL_ENDPOINT", "http://127.0.0.1:" + region.ports()[0]),
            "trigger",
            "add",
            "streamed",
            "audit",
            "--parallel",
            "10");
    assertThat(trigger.status()).as(trigger.output()).isZero();
    String stream =
        "'StreamArn':'"
            + Json.at(
                await("DescribeTable", "{'TableName':'streamed'}", "").json(),
                "Table",
                "LatestStreamArn")
            + "'";
    List<String> iterators = new ArrayList<>();
    for (Object shard :
        (List<?>)
            Objects.requireNonNull(
                Json.at(
                    await("DescribeStream", "{" + stream + "}", "").json(),
                    "StreamDescription",
                    "Shards"))) {
      String request =
          "{%s,'ShardId':'%s','ShardIteratorType':'TRIM_HORIZON'}"
              .formatted(stream, Json.at(shard, "ShardId"));
      iterators.add(
          String.valueOf(await("GetShardIterator", request, "").json().get("ShardIterator")));
    }
    return requests.kinds(iterators);
  }

  private void sendAtOnce(String name, List<Kind> kinds) throws Exception {
    Map<String, byte[]> bodies = new HashMap<>();
    List<Callable<String>> calls = new ArrayList<>();
    for (Kind kind : kinds) {
      byte[] body = bodies.computeIfAbsent(kind.body().apply(random.nextInt(CLIENTS)), Json::bytes);
      int node = random.nextInt(region.count());
      calls.add(() -> verdict(kind, call(node, kind.operation(), body)));
    }
    long start = System.nanoTime();
    List<Future<String>> responses = calls.stream().map(clients::submit).toList();
    long slowest = 0;
    while (!responses.stream().allMatch(Future::isDone)) {
      slowest = Math.max(slowest, useOtherTable(name));
      Thread.sleep(50);
    }
    Map<String, Integer> verdicts = new TreeMap<>();
    for (Future<String> each : responses) {
      verdicts.merge(each.get(), 1, Integer::sum);
    }
    System.out.printf(
        "chaos: %s: %s in %d ms; the other table took up to %d ms%n",
        name, verdicts, (System.nanoTime() - start) / 1_000_000, slowest / 1_000_000);
    requireRunning();
    verdicts.keySet().stream()
        .filter(each -> !each.matches("answered|refused|timed out"))
        .forEach(unexpected::add);
    timeouts += verdicts.getOrDefault("timed out", 0);
  }

  /// Returns the time of a small write, in nanoseconds.
  private long useOtherTable(String during) throws Exception {
    long start = System.nanoTime();
    try (Connection connection = region.connect(Math.floorMod(start, region.count()))) {
      Response response = Table.put(connection, "key" + start % 10, "small", "v");
      if (!response.isSuccess()) {
        unexpected.add("the other table, during " + during + ": " + response);
      }
    } catch (IOException e) {
      requireRunning();
      throw e;
    }
    return System.nanoTime() - start;
  }

  private static String verdict(Kind kind, Response response) {
    if (response.isSuccess() || (!response.isServerError() && matches(response, kind.alone()))) {
      return "answered";
    }
    if (TIMEOUT.matcher(response.body()).find()) {
      return "timed out";
    }
    return REFUSAL.matcher(response.body()).find()
        ? "refused"
        : "%s: %.300s".formatted(kind.name(), response.body());
  }

  private static boolean matches(Response response, String error) {
    return error.isEmpty()
        ? response.isSuccess()
        : Pattern.compile(error).matcher(response.body()).find();
  }

  private Response await(String operation, String body, String error) throws Exception {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      Response response = call(0, operation, Json.bytes(body));
      if (matches(response, error)) {
        return response;
      }
      requireRunning();
      assertThat(System.nanoTime() - deadline)
          .as("%s %.100s keeps returning %.300s", operation, body, response.body())
          .isNegative();
      Thread.sleep(200);
    }
  }

  private Response call(int node, String operation, byte[] body) {
    try (Connection connection = region.connect(node)) {
      connection.send(operation, body);
      return connection.receive();
    } catch (IOException e) {
      return new Response(0, e.toString());
    }
  }

  private void requireRunning() throws Exception {
    for (int node = 0; node < region.count(); node++) {
      if (region.node(node).exitsWithin(Duration.ZERO)) {
        throw new AssertionError(
            "node " + (node + 1) + " has exited: " + region.node(node).errors());
      }
    }
  }
}
