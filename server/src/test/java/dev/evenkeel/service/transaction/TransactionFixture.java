package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PendingTransaction;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.TransactionId;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.ReplicaLocator;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Disk;
import dev.evenkeel.platform.environment.Entropy;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Network;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.platform.telemetry.Probes;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.OnePartition;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.transaction.LedgerEntry.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Test fixture with two tables and the ledger on one node. It intercepts every transaction request
/// to record it and optionally inject a fault. Pauses advance the clock instead of sleeping.
final class TransactionFixture implements ReplicaLocator, AfterEachCallback {
  static final TableSchema A = OnePartition.TABLE;
  static final TableSchema B = table(A.id() + 1);
  private static final long NODE = 1;
  private static final Partitioning WHOLE_LEDGER = new Partitioning(ReservedGroups.LEDGER, 1);
  private static final Expressions EXPRESSIONS = new Expressions();

  private final OnePartition node = openNode();
  private final Map<Long, StorageReplica> replicas =
      Map.of(
          A.id(),
          node.replica(),
          B.id(),
          node.open(B.id()),
          ReservedGroups.LEDGER,
          node.open(ReservedGroups.LEDGER));
  private final AtomicLong passedNanos = new AtomicLong();
  private final AtomicLong jumpedMicros = new AtomicLong();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final List<Failing> failing = new CopyOnWriteArrayList<>();
  private final List<Before> hooks = new CopyOnWriteArrayList<>();
  private final List<Awaited> awaited = new CopyOnWriteArrayList<>();
  private volatile Predicate<Request> holding = _ -> false;
  private final Deque<Runnable> held = new ConcurrentLinkedDeque<>();
  private final List<Runnable> loops = new ArrayList<>();
  private final Map<String, CompletableFuture<Void>> threads = new ConcurrentHashMap<>();
  private volatile LongPredicate exists = _ -> true;

  final Environment environment = new FastEnvironment();
  final TrustedTime time = new TrustedTime(environment.clock());
  final RequestRouter router = new RequestRouter(environment, this);
  private final RouteMap routes = new RouteMap();
  final PartitionClient partitions = new PartitionClient(router);
  final Ledger ledger = new Ledger(() -> WHOLE_LEDGER, partitions, router, environment, () -> time);
  final AsyncCleanup cleanup = new AsyncCleanup(environment.tasks(), partitions, ledger);
  private final Probes probes = new Telemetry().probes();
  final TransactionResolver resolver =
      new TransactionResolver(partitions, ledger, cleanup, probes, group -> exists.test(group));

  /// Writes the entry before the locks, as every coordinator does after a failed attempt.
  final Coordinator coordinator = coordinator(false);

  Coordinator coordinator(boolean overlaps) {
    return new Coordinator(
        environment,
        partitions,
        ledger,
        resolver,
        cleanup,
        probes,
        new OverlappedBegin(environment.clock(), () -> overlaps));
  }

  /// A fault injected into a request.
  enum Fault {
    /// The request is executed, but its response is lost.
    RESPONSE_LOST,
    /// The request is not executed, and the caller times out.
    REQUEST_LOST,
    /// The request is not executed, and the response reports that.
    UNAVAILABLE
  }

  private record Failing(Predicate<Request> matcher, Fault fault) {}

  private record Before(Predicate<Request> matcher, Runnable action) {}

  private record Awaited(Predicate<Request> matcher, CompletableFuture<Request> completed) {}

  /// The node's environment with a controllable clock.
  private final class FastEnvironment implements Environment, Clock {
    private final Tasks tasks = new FastTasks();

    @Override
    public Clock clock() {
      return this;
    }

    @Override
    public Tasks tasks() {
      return tasks;
    }

    @Override
    public Disk disk() {
      return node.environment().disk();
    }

    @Override
    public Entropy entropy() {
      return node.environment().entropy();
    }

    @Override
    public Network network() {
      return node.environment().network();
    }

    @Override
    public long monotonicNanos() {
      return node.environment().clock().monotonicNanos() + passedNanos.get();
    }

    @Override
    public long wallMicros() {
      long passed = TimeUnit.NANOSECONDS.toMicros(passedNanos.get());
      return node.environment().clock().wallMicros() + passed + jumpedMicros.get();
    }
  }

  private final class FastTasks implements Tasks {
    private Tasks real() {
      return node.environment().tasks();
    }

    @Override
    public Executor serial(String name) {
      return real().serial(name);
    }

    @Override
    public Executor dedicated(String name) {
      return real().dedicated(name);
    }

    @Override
    public Executor reads() {
      return real().reads();
    }

    @Override
    public void fork(String name, Runnable body) {
      CompletableFuture<Void> ended = new CompletableFuture<>();
      threads.put(name, ended);
      real()
          .fork(
              name,
              () -> {
                try {
                  body.run();
                } finally {
                  ended.complete(null);
                }
              });
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
      advance(time);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      Thread.yield();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return real().after(delay, task);
    }
  }

  private static OnePartition openNode() {
    try {
      return new OnePartition();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TableSchema table(long id) {
    return new TableSchema(
        id,
        "table-" + id,
        new KeySchema(new KeySchema.KeyAttribute("pk", AttributeValue.Type.S), null),
        List.of());
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    stopLoops();
    node.close();
  }

  void stopLoops() {
    loops.forEach(Runnable::run);
    loops.clear();
    awaitLoops();
  }

  // Time.

  void advance(Duration time) {
    passedNanos.addAndGet(time.toNanos());
  }

  /// Moves the wall clock forward or backward.
  void jump(Duration by) {
    jumpedMicros.addAndGet(TimeUnit.NANOSECONDS.toMicros(by.toNanos()));
  }

  // Request interception.

  /// Returns all requests so far, in the order they were sent.
  List<Request> requests() {
    return requests;
  }

  void fail(Predicate<Request> matcher, Fault fault) {
    failing.add(new Failing(matcher, fault));
  }

  /// Runs the action once, just before the next matching request is sent.
  void before(Predicate<Request> matcher, Runnable action) {
    hooks.add(new Before(matcher, action));
  }

  void clearFaults() {
    failing.clear();
  }

  /// Holds back matching requests until [#release] is called.
  void hold(Predicate<Request> matcher) {
    holding = matcher;
  }

  /// Executes the held requests in the order they were sent.
  void release() {
    for (Runnable each = held.poll(); each != null; each = held.poll()) {
      each.run();
    }
  }

  /// Simulates the deletion of the group's table.
  void drop(long group) {
    exists = other -> other != group;
  }

  /// Returns a future that completes with the next matching request to get a response.
  CompletableFuture<Request> completed(Predicate<Request> matcher) {
    CompletableFuture<Request> completed = new CompletableFuture<>();
    awaited.add(new Awaited(matcher, completed));
    return completed.orTimeout(30, TimeUnit.SECONDS);
  }

  @Override
  public @Nullable StorageReplica localLeader(long group) {
    return null;
  }

  /// Reports local leadership, even though requests are sent as if to another process.
  @Override
  public boolean isLedLocally(long group) {
    return replica(group).serves();
  }

  @Override
  public List<Partition> children(long group) {
    return List.of();
  }

  @Override
  public void onSplit(long group, List<Partition> children) {
    throw new AssertionError("nobody splits these partitions");
  }

  @Override
  public RouteMap routes() {
    return routes;
  }

  @Override
  public List<Long> nodes(long group, boolean consistent) {
    return List.of(NODE);
  }

  @Override
  public @Nullable StorageReplica local(long to, long group) {
    return null;
  }

  @Override
  public void call(
      long to, NodeMessage message, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    if (!(message instanceof ReplicaMessage.ReplicaRequest(var request))) {
      throw new AssertionError("only requests are sent: " + message);
    }
    for (Before before : List.copyOf(hooks)) {
      if (before.matcher.test(request) && hooks.remove(before)) {
        before.action.run();
      }
    }
    requests.add(request);
    Fault fault =
        failing.stream()
            .filter(each -> each.matcher.test(request))
            .map(Failing::fault)
            .findFirst()
            .orElse(null);
    if (fault == Fault.REQUEST_LOST) {
      done.accept(new CallOutcome.Failed<>(CallOutcome.Reason.TIMED_OUT));
    } else if (fault == Fault.UNAVAILABLE) {
      done.accept(new CallOutcome.Responded<>(unavailable(request)));
    } else if (holding.test(request)) {
      held.add(() -> execute(request, true, done));
    } else {
      execute(request, fault == null, done);
    }
  }

  private void execute(Request request, boolean responds, Consumer<CallOutcome<NodeMessage>> done) {
    execute(
        request,
        response -> {
          // Copy the list first, to exclude waiters that register after the caller has the
          // response.
          List<Awaited> waiting = List.copyOf(awaited);
          done.accept(
              responds
                  ? new CallOutcome.Responded<>(response)
                  : new CallOutcome.Failed<>(CallOutcome.Reason.TIMED_OUT));
          waiting.stream()
              .filter(each -> each.matcher.test(request))
              .forEach(each -> each.completed.complete(request));
        });
  }

  private static NodeMessage unavailable(Request request) {
    String reason = "made to fail";
    return new ReplicaMessage.ReplicaResponse(
        request instanceof Request.Change
            ? new WriteOutcome.Unavailable(reason)
            : new ReadFailed(reason));
  }

  private void execute(Request request, Consumer<NodeMessage> done) {
    long deadline = node.environment().clock().monotonicNanos() + Request.DEADLINE.toNanos();
    replica(request.group())
        .handle(
            request,
            deadline,
            CallTimer.NONE,
            outcome -> done.accept(new ReplicaMessage.ReplicaResponse(outcome)));
  }

  // Background loops.

  /// Starts recovery, but keeps ended ledger entries.
  void startRecovery() {
    keepEndedEntries();
    startRecoveryAndExpiry();
  }

  /// The loops advance the clock without limit, so an entry could otherwise expire before a test
  /// has checked it.
  private void keepEndedEntries() {
    fail(
        request ->
            request instanceof Request.BatchWrite(_, var writes, _)
                && writes.getFirst().change() instanceof ItemWrite.Change.Delete,
        Fault.UNAVAILABLE);
  }

  void startRecoveryAndExpiry() {
    TransactionRecovery recovery =
        new TransactionRecovery(
            environment,
            () -> node.node().needingMaintenance().stream(),
            partitions,
            ledger,
            resolver,
            probes);
    LedgerRecovery ledgerRecovery = new LedgerRecovery(environment, ledger, resolver, probes);
    TaskRunner runner = runner();
    runner.start(recovery.task());
    runner.start(ledgerRecovery.task());
    runner.start(new LedgerSweeper(() -> time, ledger, ledgerRecovery::add).task());
  }

  void startCleanup() {
    runner().start(cleanup.task());
  }

  /// Returns a runner whose tasks are stopped when the test ends.
  TaskRunner runner() {
    TaskRunner runner = new TaskRunner(environment, new Telemetry());
    loops.add(runner::close);
    return runner;
  }

  /// Creates a service on this node that keeps ended ledger entries. The test must start it.
  TransactionService service(Telemetry telemetry) {
    keepEndedEntries();
    return TransactionService.of(
        environment,
        () -> time,
        telemetry,
        () -> node.node().needingMaintenance().stream(),
        router,
        () -> WHOLE_LEDGER,
        group -> exists.test(group),
        () -> true);
  }

  /// Returns the names of all loops that were started, including those that have ended.
  Set<String> loops() {
    return Set.copyOf(threads.keySet());
  }

  /// Waits until all loops have ended. They must have been closed first.
  void awaitLoops() {
    threads.values().forEach(thread -> thread.orTimeout(10, TimeUnit.SECONDS).join());
  }

  // State inspection.

  private StorageReplica replica(long group) {
    StorageReplica replica = replicas.get(group);
    if (replica == null) {
      throw new AssertionError("no group " + group);
    }
    return replica;
  }

  /// Returns the item's attribute `v`, or an empty string if the item does not exist.
  String value(TableSchema table, String key) {
    byte[] stored = StoredKeys.item(table.id(), new AttributeValue.S(key), null);
    CompletableFuture<ReadOutcome> outcome = new CompletableFuture<>();
    replica(table.id()).read(stored, true, CallTimer.NONE, outcome::complete);
    return outcome.join() instanceof ReadOutcome.Item(var item)
            && item != null
            && item.get("v") instanceof AttributeValue.S(var value)
        ? value
        : "";
  }

  /// Returns the concatenated values of `a` and `b`, the two items that the tests write.
  String values() {
    return value(A, "a") + value(B, "b");
  }

  /// Returns the locks and commit markers of all groups.
  List<PendingTransaction> pending() {
    List<PendingTransaction> all = new ArrayList<>();
    for (TableSchema table : List.of(A, B)) {
      CompletableFuture<List<PendingTransaction>> left = new CompletableFuture<>();
      replica(table.id()).pendingTransactions(Long.MAX_VALUE, left::complete);
      all.addAll(left.orTimeout(30, TimeUnit.SECONDS).join());
    }
    return all;
  }

  /// Returns the ledger entry with the given key, or null.
  @Nullable LedgerEntry entry(String key) {
    if (ledger.read(key) instanceof Ledger.Found.Entry(var entry)) {
      return entry;
    }
    throw new AssertionError("the ledger does not answer");
  }

  @Nullable State state(String key) {
    LedgerEntry entry = entry(key);
    return entry == null ? null : entry.state();
  }

  /// Returns the ledger state of a transaction, which must have an entry.
  State state(Transaction transaction) {
    State state = state(transaction.ledgerKey());
    if (state == null) {
      throw new AssertionError("no entry");
    }
    return state;
  }

  // Actions and transactions.

  static TransactionAction put(TableSchema table, String key, String value) {
    BinaryItem item =
        BinaryItem.of(Map.of("pk", new AttributeValue.S(key), "v", new AttributeValue.S(value)));
    return action(table, key, "", new ItemWrite.Change.Put(item));
  }

  static TransactionAction check(TableSchema table, String key, String condition) {
    return action(table, key, condition, ItemWrite.Change.Check.INSTANCE);
  }

  private static TransactionAction action(
      TableSchema table, String key, String condition, ItemWrite.Change change) {
    Condition bound =
        condition.isEmpty() ? null : EXPRESSIONS.condition(condition, ExpressionScope.empty());
    ItemWrite write = new ItemWrite(table, new AttributeValue.S(key), null, bound, change);
    return new TransactionAction(write, false);
  }

  /// Returns actions that write `a` in the first group and `b` in the second.
  static List<TransactionAction> both(String value) {
    return List.of(put(A, "a", value), put(B, "b", value));
  }

  /// Returns an action that writes `a` in the first group.
  static List<TransactionAction> one(String value) {
    return List.of(put(A, "a", value));
  }

  /// Prepares a transaction that writes `new` to `a` and `b`, locking both.
  void prepare(Transaction transaction) {
    both("new").forEach(action -> prepare(transaction, action));
  }

  /// Runs a single-group transaction that writes `new` to `a` and leaves a commit marker.
  WriteOutcome transact(LedgerEntry singleGroup) {
    return partitions.change(new Request.Transact(A.id(), singleGroup.marker(), one("new")));
  }

  static boolean isFinishOf(Request request, long group) {
    return request instanceof Request.Finish && request.group() == group;
  }

  WriteOutcome prepare(Transaction transaction, TransactionAction action) {
    long group = action.write().table().id();
    return partitions.change(new Request.Prepare(group, transaction, List.of(action)));
  }

  Transaction transaction(String token) {
    return new Transaction(
        new TransactionId(environment.clock().wallMillis(), token.hashCode()), "token/" + token);
  }

  /// Returns the initial ledger entry of a transaction on both tables.
  static LedgerEntry begun(Transaction transaction) {
    return entry(transaction, new LedgerEntry.Scope(List.of(A.id(), B.id()), false, 0));
  }

  /// Returns the initial ledger entry of a single-group transaction on the first table.
  static LedgerEntry singleGroup(Transaction transaction) {
    return entry(transaction, new LedgerEntry.Scope(List.of(A.id()), true, 0));
  }

  private static LedgerEntry entry(Transaction transaction, LedgerEntry.Scope scope) {
    return LedgerEntry.begun(transaction, new Bytes(new byte[] {1}), scope);
  }
}
