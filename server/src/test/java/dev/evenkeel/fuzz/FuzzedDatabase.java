package dev.evenkeel.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.ServiceModel;
import dev.evenkeel.node.DatabaseBuilder;
import dev.evenkeel.node.TestPartitions;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// An in-memory database that receives fuzzed requests, with the checks that every response must
/// pass.
final class FuzzedDatabase implements AutoCloseable {
  private static final long DISK_BYTES = 64L << 20;

  /// The time limit for a request, with allowance for a busy machine.
  private static final long RESPONSE_SECONDS_MAX = 60;

  /// The base allocation limit per request, across the whole process. Each byte of the body raises
  /// it.
  private static final long ALLOCATED_BYTES_MAX = 512L << 20;

  private static final long ALLOCATED_FOR_EACH_BYTE_MAX = 2_000;

  /// The number of requests between checks that ordinary requests still work.
  private static final int HEALTH_CHECK_EVERY = 50;

  /// The database is replaced after this many requests, to keep its data small.
  private static final int REQUESTS_PER_DATABASE = 5_000;

  /// The operations that exercise the most code. They are chosen more often.
  private static final List<String> RICH =
      List.of(
          "BatchExecuteStatement",
          "BatchGetItem",
          "BatchWriteItem",
          "CreateTable",
          "DeleteItem",
          "ExecuteStatement",
          "ExecuteTransaction",
          "GetItem",
          "GetShardIterator",
          "PutItem",
          "Query",
          "Scan",
          "TransactGetItems",
          "TransactWriteItems",
          "UpdateItem",
          "UpdateTable");

  /// Errors that any operation may return.
  private static final Set<String> COMMON =
      Set.of("ValidationException", "SerializationException", "AccessDeniedException");

  private static final String INTERNAL_ERROR = "InternalServerError";
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final ServiceModel tables = ServiceModel.load();
  private final ServiceModel streams = ServiceModel.streams();
  private final List<String> operations;
  private final boolean measuresMemory;

  /// The count of each outcome, by operation.
  private final Map<String, Map<String, Integer>> outcomes = new TreeMap<>();

  private Findings findings = new Findings();
  private RealEnvironment environment;
  private Database database;
  private long requests;

  /// @param measuresMemory whether to enforce the allocation limit; pass false if other code, such
  ///   as a fuzzer, allocates in the same process
  FuzzedDatabase(boolean measuresMemory) throws IOException {
    this.measuresMemory = measuresMemory;
    environment = newEnvironment();
    database = newDatabase();
    Dispatcher dispatcher = database.dispatcher();
    operations =
        Stream.concat(
                tables.operations().stream()
                    .filter(
                        name -> dispatcher.operation(Operation.DYNAMODB + "." + name).equals(name)),
                streams.operations().stream())
            .sorted()
            .toList();
    createTables();
  }

  private static RealEnvironment newEnvironment() {
    return RealEnvironment.inMemory(
        DISK_BYTES,
        bug -> {
          throw new AssertionError(bug);
        });
  }

  private Database newDatabase() throws IOException {
    return DatabaseBuilder.open(
        environment,
        MemoryItemStore.create(),
        TestPartitions.of(
            new DatabaseBuilder(
                    "local",
                    () -> "localhost:8000",
                    new Telemetry(),
                    LogOptions.DEFAULT.inMemory(),
                    StorageOptions.DEFAULT)
                .withArchive(
                    new MemoryObjectStore(), ArchiveOptions.DEFAULT, ScratchStore::inMemory)));
  }

  /// Returns all operations that the server implements.
  List<String> operations() {
    return operations;
  }

  Map<String, Map<String, Integer>> outcomes() {
    return outcomes;
  }

  /// Generates and sends one request, and checks the response.
  void request(Choices choices) throws IOException {
    String operation = choices.among(choices.below(2) == 0 ? operations : RICH);
    Map<String, Object> request = Requests.of(operation, model(operation), findings, choices);
    request(operation, Damage.body(request, choices));
    if (++requests % HEALTH_CHECK_EVERY == 0) {
      checkHealth();
    }
    if (requests % REQUESTS_PER_DATABASE == 0) {
      renew();
    }
  }

  private ServiceModel model(String operation) {
    return tables.operations().contains(operation) ? tables : streams;
  }

  private void request(String operation, byte[] body) {
    long before = THREADS.getTotalThreadAllocatedBytes();
    try {
      Response response = call(operation, body);
      checkResponse(operation, response);
      long allocated = THREADS.getTotalThreadAllocatedBytes() - before;
      if (measuresMemory
          && allocated > ALLOCATED_BYTES_MAX + body.length * ALLOCATED_FOR_EACH_BYTE_MAX) {
        throw new AssertionError(allocated + " bytes of memory");
      }
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(
          operation + " " + new String(body, UTF_8) + "\n met " + e.getMessage(), e);
    }
  }

  private Response call(String operation, byte[] body) {
    CompletableFuture<Response> reply = new CompletableFuture<>();
    // Dispatch on another thread, so that this one can enforce the timeout.
    environment
        .tasks()
        .fork("request", () -> database.dispatcher().dispatch(operation, body, reply::complete));
    try {
      return reply.get(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new AssertionError("no answer within " + RESPONSE_SECONDS_MAX + " s", e);
    } catch (ExecutionException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private void checkResponse(String operation, Response response) {
    String error = String.valueOf(response.error());
    boolean done = response.status() == 200;
    outcomes
        .computeIfAbsent(operation, _ -> new HashMap<>())
        .merge(done ? "done" : error, 1, Integer::sum);
    ServiceModel model = model(operation);
    if (response.length() == 0) {
      require(done && model.outputMembers(operation).isEmpty(), "no body");
      return;
    }
    Map<String, Object> parsed = Json.object(response.body(), response.length());
    if (done) {
      require(
          model.outputMembers(operation).containsAll(parsed.keySet()),
          "members " + parsed.keySet());
      findings.note(parsed);
    } else {
      boolean declared = model.errors(operation).contains(error) || COMMON.contains(error);
      require(declared && !error.equals(INTERNAL_ERROR), response.status() + " " + parsed);
      require(String.valueOf(parsed.get("__type")).endsWith("#" + error), "type of " + parsed);
    }
  }

  private static void require(boolean holds, String found) {
    if (!holds) {
      throw new AssertionError(found);
    }
  }

  /// Checks that ordinary requests still work after the fuzzed ones.
  private void checkHealth() {
    createTables();
    for (TableKind kind : TableKind.ALL) {
      List<String> key = new ArrayList<>();
      for (String name : kind.keys()) {
        String type = kind.types().getOrDefault(name, "S");
        key.add(Json.text(name) + ":{\"" + type + "\":\"1234\"}");
      }
      String item = "{" + String.join(",", key) + "}";
      String table = "{\"TableName\":\"" + kind.name() + "\",";
      callSuccessfully("PutItem", table + "\"Item\":" + item + "}");
      Map<String, Object> got =
          callSuccessfully("GetItem", table + "\"ConsistentRead\":true,\"Key\":" + item + "}");
      require(got.containsKey("Item"), "no item in " + got);
    }
  }

  private void createTables() {
    for (TableKind kind : TableKind.ALL) {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(RESPONSE_SECONDS_MAX);
      while (!ensureTable(kind)) {
        require(System.nanoTime() < end, kind.name() + " does not become ACTIVE");
        Thread.onSpinWait();
      }
    }
  }

  /// Returns whether the table is active with the expected keys. Creates it if it is missing, and
  /// deletes it if a fuzzed request recreated it with different keys.
  private boolean ensureTable(TableKind kind) {
    String table = "{\"TableName\":\"" + kind.name() + "\"";
    Response described = call("DescribeTable", (table + "}").getBytes(UTF_8));
    if (described.status() != 200) {
      findings.note(callSuccessfully("CreateTable", kind.create()));
      return false;
    }
    String text = Json.object(described.body(), described.length()).toString();
    if (!text.contains("TableStatus=ACTIVE")) {
      return false;
    }
    if (text.contains(keySchema(kind))
        && kind.keys().stream().allMatch(key -> isOfType(kind, key, text))) {
      return true;
    }
    // Either call may be rejected for now. The caller retries.
    call("UpdateTable", (table + ",\"DeletionProtectionEnabled\":false}").getBytes(UTF_8));
    call("DeleteTable", (table + "}").getBytes(UTF_8));
    return false;
  }

  private static String keySchema(TableKind kind) {
    String range = kind.keys().size() == 1 ? "" : ", {AttributeName=s, KeyType=RANGE}";
    return "KeySchema=[{AttributeName=p, KeyType=HASH}" + range + "]";
  }

  private static boolean isOfType(TableKind kind, String key, String described) {
    String type = kind.types().getOrDefault(key, "S");
    return described.contains("{AttributeName=" + key + ", AttributeType=" + type + "}");
  }

  private Map<String, Object> callSuccessfully(String operation, String body) {
    Response response = call(operation, body.getBytes(UTF_8));
    require(
        response.status() == 200,
        operation
            + " "
            + body
            + " met "
            + new String(response.body(), 0, response.length(), UTF_8));
    return Json.object(response.body(), response.length());
  }

  private void renew() throws IOException {
    close();
    findings = new Findings();
    environment = newEnvironment();
    database = newDatabase();
    createTables();
  }

  @Override
  public void close() throws IOException {
    database.close();
    environment.close();
  }
}
