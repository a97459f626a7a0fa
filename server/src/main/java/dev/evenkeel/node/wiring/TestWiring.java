package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.control.imitation.LikeAws;
import dev.evenkeel.control.testing.ControlledDatabase;
import dev.evenkeel.control.testing.FaultyOperation;
import dev.evenkeel.control.testing.RecordingDispatcher;
import dev.evenkeel.control.testing.TestOperations;
import dev.evenkeel.control.testing.TestSession;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.frontend.api.item.Interference;
import dev.evenkeel.frontend.api.item.TieOrder;
import dev.evenkeel.frontend.api.table.StreamStarts;
import dev.evenkeel.frontend.api.table.TableQuotas;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.table.TableWaiter;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.service.index.IndexDelays;
import dev.evenkeel.service.index.IndexReadBarrier;
import dev.evenkeel.service.stream.ShardCloser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Connects the test controls and `--like-aws` to a database. Without test controls and that
/// setting, it changes nothing.
final class TestWiring {
  /// How often the start waits for an index to receive the initial items.
  private static final int INDEX_WAITS_MAX = 100;

  private final Catalogue catalogue;
  private final @Nullable TestSession session;
  private final @Nullable LikeAws aws;
  private final Set<String> recorded = new HashSet<>();
  private final FunctionTransport functions;

  /// Null until [#addTo] has been called.
  private @Nullable ControlledDatabase database;

  TestWiring(
      Environment environment, Catalogue catalogue, LocalNodes nodes, Database.Options options) {
    this.catalogue = catalogue;
    this.session = options.testSession();
    this.functions =
        session == null
            ? options.triggers().functions()
            : session.observe(options.triggers().functions());
    this.aws = options.isLikeAws() ? new LikeAws(environment, catalogue, options.region()) : null;
    if (aws != null) {
      nodes.forEach(node -> node.limits().setBurstSeconds(LikeAws.PARTITION_BURST_SECONDS));
    }
  }

  boolean isForTests() {
    return session != null || aws != null;
  }

  FunctionTransport functions() {
    return functions;
  }

  StreamStarts streamStarts() {
    return session == null ? StreamStarts.NOW : session::streamStart;
  }

  TieOrder tieOrder() {
    if (aws != null) {
      return TieOrder.HASHED;
    }
    return session != null ? TieOrder.REVERSED : TieOrder.STORED;
  }

  TableQuotas quotas() {
    return aws == null ? TableQuotas.NONE : aws.quotas();
  }

  Duration transitionTime() {
    return aws == null ? Duration.ZERO : aws.transitionTime();
  }

  Operation imitating(Operation operation, TableResolver tables, BackupStore backups) {
    return aws == null ? operation : aws.around(operation, tables, backups);
  }

  IndexDelays indexDelays() {
    return aws == null ? IndexDelays.NONE : aws;
  }

  /// Whether `--like-aws` is set, but must not yet slow down or throttle the initial tables.
  boolean isSuspended() {
    return aws != null && !aws.isStarted();
  }

  private boolean isImitating() {
    return aws != null && aws.isStarted();
  }

  /// Call once the initial tables are loaded. Blocks.
  void onInitialized(AdmissionWiring admission) {
    ControlledDatabase initialized = Objects.requireNonNull(database);
    if (session != null) {
      session.onInitialized(initialized);
    }
    startImitation(initialized.indexWait(), admission);
  }

  /// Starts `--like-aws`, if it is set, once the indexes have the initial items. Blocks.
  private void startImitation(IndexWait indexWait, AdmissionWiring admission) {
    if (aws == null) {
      return;
    }
    for (Table table : catalogue.tables()) {
      for (TableIndex index : table.derivedState().globalIndexes()) {
        if (table.servesItems() && index.serves()) {
          awaitCaughtUp(indexWait, table, index);
        }
      }
    }
    aws.start();
    admission.limitPartitions(true);
  }

  private static void awaitCaughtUp(IndexWait indexWait, Table table, TableIndex index) {
    for (int waits = 0; waits < INDEX_WAITS_MAX; waits++) {
      @Nullable CompletableFuture<Void> wait =
          indexWait.whenCaughtUp(table.schema(), index.definition());
      if (wait == null) {
        return;
      }
      wait.join();
    }
  }

  /// Whether autoadmin must leave the table in its state for now.
  boolean holds(Table table) {
    return holdsCreation(table) || indexDelays().holds(table);
  }

  private boolean holdsCreation(Table table) {
    return session != null && session.holdsCreation(table);
  }

  boolean holdsExpiry(Table table) {
    return session != null && session.holdsExpiry(table);
  }

  /// Returns a waiter that does not wait for a table that is held back.
  TableWaiter around(TableWaiter waiter) {
    return (table, pending, timeout) ->
        !isImitating() && waiter.await(table, pending.and(each -> !holdsCreation(each)), timeout);
  }

  /// Returns a wait that does not hide the lag of `--like-aws`.
  IndexWait indexWait(IndexReadBarrier barrier) {
    return (table, index) ->
        isImitating() ? null : barrier.barrier(table.partitioning(), index.partitioning());
  }

  /// Applies faults to the operations of DynamoDB and its streams, and adds the test operations.
  ///
  /// @param rebuilt see [FaultyOperation]
  List<Operation> addTo(
      List<Operation> operations,
      Function<Interference, List<Operation>> rebuilt,
      ControlledDatabase served,
      ShardCloser shards) {
    database = served;
    List<Operation> all = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Operation each : operations) {
      if (session != null && each.service().startsWith("DynamoDB")) {
        all.add(new FaultyOperation(each, rebuilt, session, served));
        names.add(each.name());
        recorded.add(each.id());
      } else {
        all.add(each);
      }
    }
    all.addAll(new TestOperations(session, names, served, shards).all());
    return all;
  }

  /// @param operations serves the result of [#addTo]
  Dispatcher recording(Dispatcher operations) {
    return session == null ? operations : new RecordingDispatcher(operations, recorded, session);
  }
}
