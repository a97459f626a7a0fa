package dev.evenkeel.frontend.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.node.TestPartitions;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.ArchiveBacklog;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.archive.ScratchStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A JUnit extension that runs an in-memory database for each test and accepts JSON requests.
///
/// Single quotes in requests and responses stand for double quotes. A request that does not start
/// with a brace is treated as the members of a request on the table `Tab`.
public final class TestDatabase implements BeforeEachCallback, AfterEachCallback {
  private static final long MEMORY_BYTES = 256L << 20;

  /// Generous, so that tests do not fail on a busy machine.
  private static final Duration INDEX_WAIT = Duration.ofSeconds(20);

  private final Telemetry telemetry = new Telemetry();
  private final String region;
  private final UnaryOperator<DatabaseBuilder> options;
  private @Nullable RealEnvironment environment;
  private @Nullable Database database;
  private ResponseBudget budget = ResponseBudget.UNBOUNDED;

  public TestDatabase() {
    this("local");
  }

  public TestDatabase(String region) {
    this(region, TestPartitions::of);
  }

  private TestDatabase(String region, UnaryOperator<DatabaseBuilder> options) {
    this.region = region;
    this.options = options;
  }

  /// Returns a database whose tables have the given number of partitions.
  public static TestDatabase withPartitions(int partitions) {
    return new TestDatabase("local", options -> options.withPartitions(partitions));
  }

  /// Returns a database that enforces throughput limits.
  public static TestDatabase enforcing() {
    return new TestDatabase("local", options -> options.withCapacity(CapacityMode.ENFORCE));
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    environment =
        RealEnvironment.inMemory(
            MEMORY_BYTES,
            bug -> {
              throw new AssertionError(bug);
            });
    database =
        DatabaseBuilder.open(
            environment,
            MemoryItemStore.create(),
            options.apply(
                new DatabaseBuilder(
                        region,
                        new TableOperations.Endpoint(() -> "localhost:8000", () -> false),
                        telemetry,
                        LogOptions.DEFAULT.inMemory(),
                        StorageOptions.DEFAULT.withArchiveBacklog(
                            new ArchiveBacklog(Integer.MAX_VALUE, false)),
                        INDEX_WAIT,
                        1,
                        0)
                    .withArchive(
                        new MemoryObjectStore(),
                        ArchiveOptions.DEFAULT.recoverableTablesOnly(),
                        ScratchStore::inMemory)));
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    Objects.requireNonNull(database).close();
    Objects.requireNonNull(environment).close();
  }

  /// Sets the memory budget for subsequent responses.
  void setBudget(ResponseBudget newBudget) {
    budget = newBudget;
  }

  /// Sends a request and returns the response body, whether or not it succeeded.
  String responseBody(String operation, String request) {
    return text(call(operation, request));
  }

  /// Sends a request that must succeed and returns the response body.
  public String ok(String operation, String request) {
    Response response = call(operation, request);
    if (response.status() != 200) {
      throw new AssertionError(operation + " " + request + " met " + text(response));
    }
    return text(response);
  }

  /// Sends a request that must fail and returns the error's name and message.
  public String rejection(String operation, String request) {
    Response response = call(operation, request);
    String body = text(response);
    int from = body.indexOf("essage':'");
    if (response.status() == 200) {
      throw new AssertionError("not refused: " + body);
    }
    return response.error()
        + (from < 0 ? "" : ": " + body.substring(from + "essage':'".length(), body.length() - 2));
  }

  /// Sends a request that must fail and returns the whole response body.
  public String rejectionBody(String operation, String request) {
    Response response = call(operation, request);
    if (response.status() == 200) {
      throw new AssertionError("not refused: " + text(response));
    }
    return text(response);
  }

  /// Creates an on-demand table and waits until it is ACTIVE.
  ///
  /// @param keys the key attributes, such as `h:S r:N`
  /// @param indexes local indexes, such as `name sort:S ALL`, `name sort:N KEYS_ONLY` or `name
  ///   sort:B INCLUDE x y`
  public void create(String name, String keys, String... indexes) {
    NewTable table = NewTable.of(name, keys);
    for (String index : indexes) {
      String[] part = index.split(" ", 3);
      table.local(part[0], part[1], part[2]);
    }
    ok("CreateTable", table.json());
    awaitActive(name);
  }

  /// Polls until a request returns the expected response. Needed for global indexes, which lag
  /// behind their table.
  void awaitResponse(String operation, String request, String expected) {
    Await.value(() -> ok(operation, request), expected::equals);
  }

  /// Polls until the DescribeTable response contains the given text.
  public void awaitDescribed(String part) {
    Await.text(part, () -> ok("DescribeTable", ""));
  }

  /// Makes the partitions of the first table reject writes with the given error.
  public void overload(ApiException rejection) {
    long first =
        partitions().stream().mapToLong(each -> each.partition().table()).min().orElseThrow();
    partitions().stream()
        .filter(each -> each.partition().table() == first)
        .forEach(each -> each.setOverloadError(rejection));
  }

  /// Returns the value of a throttling metric, given its CloudWatch name.
  public long throttles(String metric) {
    return telemetry
        .scrape()
        .lines()
        .filter(line -> line.contains("metric=\"" + metric + "\""))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /// Returns the replicas of all tables and global indexes.
  List<StorageReplica> partitions() {
    return Objects.requireNonNull(database).storage().replicas().stream()
        .filter(each -> !ReservedGroups.has(each.group()))
        .toList();
  }

  void awaitActive(String name) {
    Await.text("'TableStatus':'ACTIVE'", () -> ok("DescribeTable", "{'TableName':'" + name + "'}"));
  }

  /// Waits until a backup is available. CreateBackup itself waits only briefly.
  void awaitBackup(String arn) {
    Await.text(
        "'BackupStatus':'AVAILABLE'", () -> ok("DescribeBackup", "{'BackupArn':'" + arn + "'}"));
  }

  private Response call(String operation, String request) {
    String body =
        request.startsWith("{")
            ? request
            : "{'TableName':'Tab'" + (request.isEmpty() ? "" : ",") + request + "}";
    return send(operation, Json.bytes(body));
  }

  /// Sends a request to a database that the test has opened itself, and returns the response body.
  public static String call(Database database, String operation, String request) {
    CompletableFuture<Response> reply = new CompletableFuture<>();
    database.dispatcher().dispatch(operation, Json.bytes(request), reply::complete);
    return text(reply.orTimeout(30, TimeUnit.SECONDS).join());
  }

  /// Sends a raw request body and returns the response.
  Response send(String operation, byte[] body) {
    CompletableFuture<Response> reply = new CompletableFuture<>();
    Objects.requireNonNull(database)
        .dispatcher()
        .dispatch(operation, body, new TestCaller(reply, budget));
    return reply.orTimeout(30, TimeUnit.SECONDS).join();
  }

  private record TestCaller(CompletableFuture<Response> reply, ResponseBudget budget)
      implements Caller {
    @Override
    public void accept(Response response) {
      reply.complete(response);
    }
  }

  private static String text(Response response) {
    return new String(response.body(), 0, response.length(), UTF_8).replace('"', '\'');
  }
}
