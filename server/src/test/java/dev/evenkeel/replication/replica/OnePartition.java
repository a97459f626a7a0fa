package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.ChangesOutcome;
import dev.evenkeel.cluster.message.ChangesPage;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.PlacementMessage.Declined;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.rpc.LocalMessenger;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A single in-memory storage node for tests. It starts with one partition, whose table has the
/// string key `pk`.
public final class OnePartition implements AutoCloseable {
  public static final TableSchema TABLE =
      new TableSchema(
          7,
          "tab",
          new KeySchema(new KeySchema.KeyAttribute("pk", AttributeValue.Type.S), null),
          List.of());

  private static final long MEMORY_BYTES = 256L << 20;

  private final StorageOptions options;
  private final RealEnvironment environment =
      RealEnvironment.inMemory(
          MEMORY_BYTES,
          bug -> {
            throw new AssertionError(bug);
          });
  private final MemoryItemStore store = MemoryItemStore.forSimulation();
  private StorageNode node;

  public OnePartition() throws IOException {
    this(StorageOptions.DEFAULT);
  }

  public OnePartition(StorageOptions options) throws IOException {
    this.options = options;
    node = openNode();
    open(TABLE.id());
  }

  /// Opens another partition on the same node.
  public StorageReplica open(long group) {
    return open(Partition.whole(group));
  }

  StorageReplica open(Partition partition) {
    Configuration alone =
        Configuration.first(List.of(new Member(node.self(), Member.Kind.STORAGE)));
    if (node.open(new PlacementMessage.Open(partition, 0, false, alone))
        instanceof Declined(var reason)) {
      throw new IllegalStateException(reason);
    }
    StorageReplica replica = replica(partition.group());
    Await.until("the replica serves", replica::serves);
    return replica;
  }

  private StorageNode openNode() throws IOException {
    NodeFile file = NodeFile.open(environment, "local", 1, true);
    Telemetry telemetry = new Telemetry();
    return StorageNode.open(
        new StorageNode.Setup(
            environment,
            telemetry,
            store,
            new LocalMessenger<>(
                new LocalExchange<>(), environment, telemetry, RpcLimits.DEFAULT, file.identity()),
            file,
            new Zones(Map.of(1, "a")),
            LogOptions.DEFAULT.inMemory(),
            options));
  }

  /// Restarts the node. The log keeps every record, and the store loses what was not flushed.
  void restartWithoutFlush() throws IOException {
    node.abandon();
    store.crash();
    node = openNode();
  }

  public StorageReplica replica() {
    return replica(TABLE.id());
  }

  private StorageReplica replica(long group) {
    return Objects.requireNonNull(node.replica(group));
  }

  public StorageNode node() {
    return node;
  }

  /// Returns the node's environment, which is real except for the disk.
  public Environment environment() {
    return environment;
  }

  public MemoryItemStore store() {
    return store;
  }

  /// Simulates a wall clock reading from a peer.
  public void receiveClock(long other, long wallMicros) {
    replica().clocks().record(other, wallMicros);
  }

  public WriteOutcome change(Request.Change change) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    long deadline = environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
    replica().change(change, deadline, outcome::complete);
    return outcome.orTimeout(30, TimeUnit.SECONDS).join();
  }

  public MultiReadOutcome multiRead(Request.MultiRead request) {
    CompletableFuture<MultiReadOutcome> outcome = new CompletableFuture<>();
    long deadline = environment.clock().monotonicNanos() + Request.DEADLINE.toNanos();
    replica()
        .handle(
            request, deadline, CallTimer.NONE, found -> outcome.complete((MultiReadOutcome) found));
    return outcome.orTimeout(30, TimeUnit.SECONDS).join();
  }

  public List<PendingTransaction> pendingTransactions() {
    CompletableFuture<List<PendingTransaction>> all = new CompletableFuture<>();
    replica().pendingTransactions(Long.MAX_VALUE, all::complete);
    return all.orTimeout(30, TimeUnit.SECONDS).join();
  }

  /// Reloads the replica's in-memory state from the store, as on startup.
  public void reload() {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    replica()
        .serial()
        .execute(() -> {
          try {
            replica().applier().load();
            done.complete(true);
          } catch (IOException e) {
            done.completeExceptionally(e);
          }
        });
    done.orTimeout(30, TimeUnit.SECONDS).join();
  }

  public WriteOutcome put(String key, String value) {
    BinaryItem item = item(key, value);
    return write(key, new ItemWrite.Change.Put(item));
  }

  /// Returns an item with a numeric attribute of the given name.
  public static BinaryItem item(String key, String name, long number) {
    return BinaryItem.of(
        Map.of("pk", new AttributeValue.S(key), name, AttributeValue.N.of(number)));
  }

  public WriteOutcome put(String key, BinaryItem item) {
    return write(key, new ItemWrite.Change.Put(item));
  }

  /// @param now the current time in epoch seconds
  public WriteOutcome expire(String key, long now) {
    return write(key, new ItemWrite.Change.Expire(now));
  }

  public WriteOutcome delete(String key) {
    return write(key, ItemWrite.Change.Delete.INSTANCE);
  }

  private WriteOutcome write(String key, ItemWrite.Change change) {
    ItemWrite write = new ItemWrite(TABLE, new AttributeValue.S(key), null, null, change);
    return change(new Request.Write(TABLE.id(), write));
  }

  public static BinaryItem item(String key, String value) {
    return BinaryItem.of(Map.of("pk", new AttributeValue.S(key), "v", new AttributeValue.S(value)));
  }

  public @Nullable BinaryItem read(String key) {
    CompletableFuture<ReadOutcome> outcome = new CompletableFuture<>();
    byte[] stored = StoredKeys.item(TABLE.id(), new AttributeValue.S(key), null);
    replica().read(stored, true, CallTimer.NONE, outcome::complete);
    if (outcome.orTimeout(30, TimeUnit.SECONDS).join() instanceof ReadOutcome.Item(var item)) {
      return item;
    }
    throw new AssertionError("not read: " + key);
  }

  public List<ChangeRecord> changes(ChangePosition after) throws IOException {
    return replica().changes(after, Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  public ChangesPage page(ChangePosition after) {
    Request.ReadChanges request =
        new Request.ReadChanges(TABLE.id(), after, Integer.MAX_VALUE, Long.MAX_VALUE, true);
    if (replica().read(request, CallTimer.NONE) instanceof ChangesOutcome.Read(var page)) {
      return page;
    }
    throw new AssertionError("not read");
  }

  @Override
  public void close() throws IOException {
    node.close();
    environment.close();
  }
}
