package dev.evenkeel.control.autoadmin.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.cluster.router.Tables;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.ManualEnvironment;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.platform.telemetry.CapturedWarnings;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(30)
final class TableLifecycleTest {
  private static final long BAD = 2;

  private final InMemorySystemTable items = new InMemorySystemTable();
  private final Catalogue catalogue = Catalogue.open(items);
  private final ManualEnvironment environment = new ManualEnvironment();
  private final TrustedTime time = new TrustedTime(environment.clock());
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CapturedWarnings warnings = CapturedWarnings.ofPackage(TaskRunner.class);
  private final Telemetry telemetry = new Telemetry();
  private volatile boolean failing;
  private volatile boolean retireFails;

  /// Runs once, during the next step that sends a schema to a partition.
  private volatile Runnable duringStep = () -> {};

  private final PartitionAdmin partitions =
      new PartitionAdmin() {
        @Override
        public void create(Partitioning table) throws IOException {
          calls.add("create " + table.table());
          failIfConfigured(table.table());
        }

        @Override
        public void drop(Partitioning table) throws IOException {
          calls.add("drop " + table.table());
          failIfConfigured(table.table());
        }

        @Override
        public boolean split(Split split) {
          throw new AssertionError("nobody splits a partition here");
        }

        @Override
        public void dropSplitParent(Partitioning table, long group) {
          throw new AssertionError("nobody splits a partition here");
        }

        @Override
        public void retire(Partitioning table) throws IOException {
          calls.add("retire " + table.table());
          if (retireFails) {
            throw new IOException("no leader");
          }
        }

        @Override
        public void configure(Partitioning table, PartitionSchema schema) {
          calls.add("configure " + table.table() + " " + indexes(schema));
          Runnable change = duringStep;
          duringStep = () -> {};
          change.run();
        }
      };

  private static List<Long> indexes(PartitionSchema schema) {
    return schema.globalIndexes().stream().map(GlobalIndex::id).toList();
  }

  private void failIfConfigured(long group) throws IOException {
    if (failing && group == BAD) {
      throw new IOException("no disk");
    }
  }

  private volatile boolean isLeader = true;

  private TaskRunner start() {
    TaskRunner runner = new TaskRunner(environment, telemetry, () -> isLeader);
    new TableLifecycle(
            () -> time, catalogue, new DeletedTables(items), partitions, _ -> false, _ -> false)
        .start(environment, runner);
    return runner;
  }

  @AfterEach
  void end() {
    warnings.close();
    environment.close();
  }

  private boolean is(String table, Table.Status status) {
    Table found = catalogue.find(table);
    return found != null && found.status() == status;
  }

  @Test
  void newTableBecomesActiveAfterPartitionsAreCreated() throws Exception {
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.CREATING));
    Await.until("the table is active", () -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("create 2", "create 77", "configure 2 [77]");
    assertThat(catalogue.named("abc").derivedState().isConfigured()).isTrue();
    assertThat(index("abc").status()).isEqualTo(TableIndex.Status.ACTIVE);
    runner.close();
  }

  @Test
  void stepWithABugIsReportedAndRetried() throws Exception {
    duringStep =
        () -> {
          throw new IllegalStateException("injected bug");
        };
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.CREATING));
    Await.until("a failure", () -> !runner.failing().isEmpty());
    assertThat(telemetry.probes().count(Bugs.PROBE)).isOne();
    environment.wallMillis = 1_700_000_001_000L;
    awaitRetries(() -> is("abc", Table.Status.ACTIVE));
    runner.close();
  }

  @Test
  void appliesPendingCapacity() throws Exception {
    TaskRunner runner = start();
    environment.wallMillis = 1_800_000_000_000L;
    catalogue.create(Tables.rich(2, "abc", Table.Status.UPDATING));
    Await.until("the table is active", () -> is("abc", Table.Status.ACTIVE));
    assertThat(catalogue.named("abc").settings().pending()).isNull();
    assertThat(catalogue.named("abc").settings().capacity().mode())
        .isEqualTo(TableCapacity.BillingMode.PROVISIONED);
    runner.close();
  }

  @Test
  void newIndexBackfillsAfterTableIsConfigured() throws Exception {
    TaskRunner runner = start();
    Table table = Tables.rich(2, "abc", Table.Status.UPDATING);
    catalogue.create(table.withDerivedState(before -> before.plus(Tables.index(78, "second"))));
    Await.until("the table is active", () -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("create 78", "configure 2 [77, 78]");
    assertThat(catalogue.named("abc").derivedState().globalIndexes())
        .allMatch(index -> index.status() == TableIndex.Status.CREATING && index.backfilling());
    assertThat(index("abc").capacity().readUnits()).isEqualTo(5);
    runner.close();
  }

  @Test
  void dropsDeletedIndexAfterTableIsConfigured() throws Exception {
    TaskRunner runner = start();
    Table table = Tables.rich(2, "abc", Table.Status.UPDATING);
    catalogue.create(table.withDerivedState(before -> before.deleting("global")));
    Await.until("the table is active", () -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("configure 2 []", "drop 77");
    assertThat(catalogue.named("abc").derivedState().globalIndexes()).isEmpty();
    runner.close();
  }

  @Test
  void sendsNewSchemaToActiveTable() throws Exception {
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.ACTIVE));
    Await.until("the configuration", () -> catalogue.named("abc").derivedState().isConfigured());
    assertThat(calls).containsExactly("configure 2 [77]");
    catalogue.change("abc", table -> table.withDerivedState(before -> before.withExpiry(null)));
    Await.until("the configuration", () -> catalogue.named("abc").derivedState().isConfigured());
    assertThat(calls).hasSize(2);
    runner.close();
  }

  /// A change made to a table while an autoadmin step is running.
  record Change(String name, UnaryOperator<Table> update) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static List<Change> changes() {
    return List.of(
        new Change("tagged", table -> table.withTags(new TreeMap<>(Map.of("team", "red")))),
        new Change(
            "index filled",
            table -> table.withDerivedState(all -> all.mapIndexes(TableIndex::backfilled))),
        new Change("expiry enabled", table -> table.withDerivedState(DerivedState::expiryEnabled)));
  }

  static Stream<Arguments> meetings() {
    return Stream.of(Table.Status.CREATING, Table.Status.UPDATING, Table.Status.ACTIVE)
        .flatMap(status ->
            changes().stream()
                .flatMap(change ->
                    Stream.of(true, false).map(isLocal -> Arguments.of(status, change, isLocal))));
  }

  @ParameterizedTest
  @MethodSource("meetings")
  void stepPreservesConcurrentChanges(Table.Status status, Change change, boolean isLocal)
      throws Exception {
    Catalogue changing = isLocal ? catalogue : Catalogue.open(items);
    duringStep =
        () -> {
          changing.refresh();
          changing.change("abc", change.update);
        };
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "abc", status));
    Await.until(
        "the table is active",
        () ->
            is("abc", Table.Status.ACTIVE) && catalogue.named("abc").derivedState().isConfigured());
    Table after = catalogue.named("abc");
    assertThat(change.update.apply(after)).isEqualTo(after);
    runner.close();
  }

  @Test
  void duplicateStepDoesNotCompleteNextUpdate() throws Exception {
    Catalogue other = Catalogue.open(items);
    TableIndex second = Tables.index(78, "second");
    duringStep =
        () -> {
          other.refresh();
          other.change("abc", table -> table.with(Table.Status.ACTIVE));
          other.change(
              "abc",
              table ->
                  table
                      .withDerivedState(before -> before.plus(second))
                      .with(Table.Status.UPDATING));
        };
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.UPDATING));
    Await.until("the table is active", () -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("configure 2 [77]", "create 78", "configure 2 [77, 78]");
    runner.close();
  }

  private TableIndex index(String table) {
    return Objects.requireNonNull(catalogue.named(table).derivedState().index("global"));
  }

  @Test
  void dropsPartitionsOfDeletedTable() throws Exception {
    TaskRunner runner = start();
    catalogue.create(
        Tables.rich(2, "abc", Table.Status.DELETING)
            .withDerivedState(derivation -> derivation.withStreams(TableStreams.NONE)));
    Await.until("the deletion", () -> catalogue.find("abc") == null);
    assertThat(calls).containsExactly("drop 2", "drop 77");
    assertThat(items.all()).isEmpty();
    runner.close();
  }

  @Test
  void partitionOfATableWithAStreamIsRetired() throws Exception {
    TaskRunner runner = start();
    Table table = Tables.rich(2, "abc", Table.Status.DELETING);
    catalogue.create(table);
    Await.until("the deletion", () -> catalogue.find("abc") == null);
    assertThat(calls).containsExactly("retire 2", "drop 77");
    assertThat(new DeletedTables(items).find("abc", "2026-01-01T00:00:00.000"))
        .satisfies(kept -> assertThat(kept.identity()).isEqualTo(table.identity()));
    runner.close();
  }

  /// The disk may be full, which may be the very reason the table is being deleted.
  @Test
  void eventuallyDropsPartitionThatCannotBeRetired() throws Exception {
    retireFails = true;
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.DELETING));
    Await.until("a warning", () -> !warnings.messages().isEmpty());
    assertThat(calls).containsOnly("retire 2");
    environment.wallMillis = 1_700_000_030_000L;
    awaitRetries(() -> catalogue.find("abc") == null);
    assertThat(calls).endsWith("retire 2", "drop 2", "drop 77");
    assertThat(items.all()).isEmpty();
    runner.close();
  }

  @Test
  void dropsRetiredPartitionsAfterStreamRetention() throws Exception {
    DeletedTables deleted = new DeletedTables(items);
    DeletedTableCleaner retired =
        new DeletedTableCleaner(() -> time, deleted, partitions, RetentionLimits.DEFAULT);
    Table table = Tables.rich(2, "abc", Table.Status.DELETING);
    deleted.retain(table, environment.wallMillis, environment.wallMillis);
    long deadline = environment.wallMillis + TableStreams.RETENTION.toMillis();
    environment.wallMillis = deadline - 1;
    retired.runOnce();
    assertThat(calls).isEmpty();
    environment.wallMillis = deadline + 1;
    retired.runOnce();
    assertThat(calls).containsExactly("drop 2");
    assertThat(items.all()).isEmpty();
  }

  @Test
  void partitionsOfTheNewestDeletedTablesAreKept() throws IOException {
    DeletedTables deleted = new DeletedTables(items);
    for (int i = 0; i < DeletedTableCleaner.RETAINED_MAX + 2; i++) {
      deleted.retain(
          Tables.rich(1_000 - i, "abc" + i, Table.Status.DELETING),
          1_800_000_000_000L + i,
          1_800_000_000_000L);
    }
    environment.wallMillis = 1_800_000_001_000L;
    new DeletedTableCleaner(() -> time, deleted, partitions, RetentionLimits.DEFAULT).runOnce();
    assertThat(calls).containsExactly("drop 999", "drop 1000");
    assertThat(deleted.all()).hasSize(DeletedTableCleaner.RETAINED_MAX);
  }

  @Test
  void finishesWorkOfPreviousRun() throws Exception {
    catalogue.create(Tables.rich(2, "abc", Table.Status.CREATING));
    catalogue.create(Tables.rich(3, "abd", Table.Status.DELETING));
    catalogue.create(Tables.rich(4, "abe", Table.Status.UPDATING));
    TaskRunner runner = start();
    Await.until(
        "the table is active",
        () ->
            is("abc", Table.Status.ACTIVE)
                && catalogue.find("abd") == null
                && is("abe", Table.Status.ACTIVE));
    runner.close();
  }

  @Test
  void failedStepIsReportedAndRetriedWithoutBlockingOthers() throws Exception {
    failing = true;
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "bad", Table.Status.CREATING));
    Await.until("a warning", () -> !warnings.messages().isEmpty());
    assertThat(warnings.messages())
        .containsExactly("table bad is still CREATING, will retry: no disk");
    catalogue.create(Tables.rich(3, "good", Table.Status.CREATING));
    // No time passes, so the other table cannot have waited for the retry.
    Await.until("the table is active", () -> is("good", Table.Status.ACTIVE));
    assertThat(is("bad", Table.Status.CREATING)).isTrue();
    failing = false;
    environment.wallMillis = 1_700_000_001_000L;
    awaitRetries(() -> is("bad", Table.Status.ACTIVE));
    runner.close();
  }

  @Test
  void onlyTheSystemLeaderRunsSteps() throws Exception {
    isLeader = false;
    TaskRunner runner = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.CREATING));
    Await.until("a timer", () -> environment.runTimers() > 0);
    assertThat(calls).isEmpty();
    isLeader = true;
    awaitRetries(() -> is("abc", Table.Status.ACTIVE));
    runner.close();
  }

  private void awaitRetries(BooleanSupplier condition) throws InterruptedException {
    Await.until(
        "the retries",
        () -> {
          environment.runTimers();
          return condition.getAsBoolean();
        });
  }
}
