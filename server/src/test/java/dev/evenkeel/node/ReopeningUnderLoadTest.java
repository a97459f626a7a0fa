package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.storage.StoppedStoreException;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.directory.Quarantine;
import dev.evenkeel.node.topology.EmbeddedNode;
import dev.evenkeel.node.topology.StoreReopener;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reopens the nodes of a three-zone, single-process region one after another while clients read
/// and write.
class ReopeningUnderLoadTest {
  private static final int ZONES = 3;
  private static final int ROUNDS = 6;
  private static final int CLIENTS = 6;
  private static final Pattern VALUE = Pattern.compile("\"N\":\"([0-9]+)\"");

  @TempDir private Path directory;

  private final List<String> stopReasons = new CopyOnWriteArrayList<>();
  private final List<StorageNode> nodes = new CopyOnWriteArrayList<>();
  private final List<EmbeddedNode> locals = new ArrayList<>();
  private final List<StoreReopener> reopeners = new ArrayList<>();
  private final StoreMemory memory = StoreMemory.of(64 << 20);
  private final RealEnvironment environment =
      RealEnvironment.inMemory(0, bug -> stopReasons.add(bug.toString()));
  private Database database;
  private volatile boolean ended;

  @BeforeEach
  void open() throws Exception {
    Zones zones = new Zones(Map.of(1, "a", 2, "b", 3, "c"));
    Telemetry telemetry = new Telemetry();
    EmbeddedNode.Shared shared =
        new EmbeddedNode.Shared(
            "local",
            Affiliation.inMemory(),
            zones,
            LogOptions.DEFAULT,
            StorageOptions.DEFAULT,
            memory,
            new LocalExchange<>(),
            telemetry,
            bug -> stopReasons.add(bug.toString()));
    for (int number = 1; number <= ZONES; number++) {
      Path home = Files.createDirectory(directory.resolve("zone-" + number));
      EmbeddedNode local = new EmbeddedNode(shared, number, new Quarantine(home, ZONES));
      StoreReopener reopener =
          new StoreReopener(nodes, number - 1, local::reopen, stopReasons::add);
      locals.add(local);
      reopeners.add(reopener);
      nodes.add(local.open(reopener::onStoreStopped));
    }
    database =
        Database.over(
            environment,
            nodes,
            zones,
            TestPartitions.of(
                    new DatabaseBuilder(
                        "local",
                        () -> "localhost:8000",
                        telemetry,
                        LogOptions.DEFAULT,
                        StorageOptions.DEFAULT))
                .options());
  }

  @AfterEach
  void close() throws Exception {
    reopeners.forEach(StoreReopener::close);
    database.close();
    environment.close();
    locals.forEach(EmbeddedNode::close);
    memory.close();
  }

  private String call(String operation, String body) throws Exception {
    CompletableFuture<Response> reply = new CompletableFuture<>();
    database.dispatcher().dispatch(operation, body.getBytes(UTF_8), reply::complete);
    Response response = reply.get(60, TimeUnit.SECONDS);
    return new String(response.body(), 0, response.length(), UTF_8);
  }

  @Test
  @Tag("slow")
  @Tag("long")
  void acknowledgedWritesSurviveReopening() throws Exception {
    call("CreateTable", NewTable.of("tab", "k:S").json());
    List<CompletableFuture<Long>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      CompletableFuture<Long> client = new CompletableFuture<>();
      clients.add(client);
      String key = "k" + i;
      Thread.ofVirtual()
          .start(() -> {
            try {
              client.complete(count(key));
            } catch (Throwable e) {
              client.completeExceptionally(e);
            }
          });
    }
    for (int round = 0; round < ROUNDS && stopReasons.isEmpty(); round++) {
      int index = round % ZONES;
      StorageNode previous = nodes.get(index);
      reopeners
          .get(index)
          .onStoreStopped(new StoppedStoreException("flush failed: x.sst: Too many open files"));
      while (nodes.get(index) == previous && stopReasons.isEmpty()) {
        environment.tasks().pause(Duration.ofMillis(10));
      }
      environment.tasks().pause(Duration.ofSeconds(3));
    }
    ended = true;
    assertThat(stopReasons).isEmpty();
    for (CompletableFuture<Long> client : clients) {
      assertThat(client.get(60, TimeUnit.SECONDS)).isPositive();
    }
  }

  /// Repeatedly increments an item and reads it back. Returns the last acknowledged value.
  private long count(String key) throws Exception {
    long acknowledged = 0;
    for (long next = 1; !ended; next++) {
      String put =
          "{\"TableName\":\"tab\",\"Item\":{\"k\":{\"S\":\"%s\"},\"n\":{\"N\":\"%d\"}}}"
              .formatted(key, next);
      if (call("PutItem", put).equals("{}")) {
        acknowledged = next;
      }
      String get =
          "{\"TableName\":\"tab\",\"ConsistentRead\":true,\"Key\":{\"k\":{\"S\":\"%s\"}}}"
              .formatted(key);
      String response = call("GetItem", get);
      if (!response.contains("__type")) {
        Matcher value = VALUE.matcher(response);
        long read = value.find() ? Long.parseLong(value.group(1)) : 0;
        assertThat(read).as(response).isBetween(acknowledged, next);
      }
    }
    return acknowledged;
  }
}
