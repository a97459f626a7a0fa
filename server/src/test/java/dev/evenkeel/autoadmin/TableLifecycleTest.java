package dev.evenkeel.autoadmin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.DeletedTables;
import dev.evenkeel.environment.ManualEnvironment;
import dev.evenkeel.model.Derivation;
import dev.evenkeel.model.GlobalIndex;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Split;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableCapacity;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.model.TableStreams;
import dev.evenkeel.router.InMemorySystemTable;
import dev.evenkeel.router.Tables;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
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
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private volatile boolean failing;
  private volatile boolean unretired;

  /// Runs once, during the next step that sends a schema to a partition.
  private volatile Runnable meanwhile = () -> {};

  private final Partitions partitions =
      new Partitions() {
        @Override
        public void create(Partitioning table) throws IOException {
          calls.add("create " + table.table());
          failIfAsked(table.table());
        }

        @Override
        public void drop(Partitioning table) throws IOException {
          calls.add("drop " + table.table());
          failIfAsked(table.table());
        }

        @Override
        public boolean split(Split split) {
          throw new AssertionError("nobody splits a partition here");
        }

        @Override
        public void dropFormer(Partitioning table, long group) {
          throw new AssertionError("nobody splits a partition here");
        }

        @Override
        public void retire(Partitioning table) throws IOException {
          calls.add("retire " + table.table());
          if (unretired) {
            throw new IOException("no leader");
          }
        }

        @Override
        public void configure(Partitioning table, PartitionSchema schema) {
          calls.add("configure " + table.table() + " " + indexes(schema));
          Runnable change = meanwhile;
          meanwhile = () -> {};
          change.run();
        }
      };

  private static List<Long> indexes(PartitionSchema schema) {
    return schema.globalIndexes().stream().map(GlobalIndex::id).toList();
  }

  private void failIfAsked(long group) throws IOException {
    if (failing && group == BAD) {
      throw new IOException("no disk");
    }
  }

  private TableLifecycle start() {
    return TableLifecycle.start(
        environment.tasks(),
        environment.clock(),
        catalogue,
        new DeletedTables(items),
        partitions,
        (table, status, cause) -> problems.add(table + " " + status + " " + cause.getMessage()),
        _ -> false);
  }

  @AfterEach
  void end() {
    environment.close();
  }

  private void await(BooleanSupplier condition) throws Exception {
    CompletableFuture<Void> met = new CompletableFuture<>();
    Runnable look =
        () -> {
          if (condition.getAsBoolean()) {
            met.complete(null);
          }
        };
    catalogue.onChange(look);
    look.run();
    met.get(20, TimeUnit.SECONDS);
  }

  private boolean is(String table, Table.Status status) {
    Table found = catalogue.find(table);
    return found != null && found.status() == status;
  }

  @Test
  void newTableBecomesActiveAfterItsPartitionIsMade() throws Exception {
    TableLifecycle lifecycle = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.CREATING));
    await(() -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("create 2", "create 77", "configure 2 [77]");
    assertThat(catalogue.named("abc").derivation().isConfigured()).isTrue();
    assertThat(index("abc").status()).isEqualTo(TableIndex.Status.ACTIVE);
    lifecycle.close();
  }

  @Test
  void pendingCapacityComesIntoForce() throws Exception {
    TableLifecycle lifecycle = start();
    environment.wallMillis = 1_800_000_000_000L;
    catalogue.create(Tables.rich(2, "abc", Table.Status.UPDATING));
    await(() -> is("abc", Table.Status.ACTIVE));
    assertThat(catalogue.named("abc").settings().pending()).isNull();
    assertThat(catalogue.named("abc").settings().capacity().mode())
        .isEqualTo(TableCapacity.BillingMode.PROVISIONED);
    lifecycle.close();
  }

  @Test
  void newIndexIsToBeFilledAfterItsTableKnowsIt() throws Exception {
    TableLifecycle lifecycle = start();
    Table table = Tables.rich(2, "abc", Table.Status.UPDATING);
    catalogue.create(table.withDerivation(before -> before.plus(Tables.index(78, "second"))));
    await(() -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("create 78", "configure 2 [77, 78]");
    assertThat(catalogue.named("abc").derivation().globalIndexes())
        .allMatch(index -> index.status() == TableIndex.Status.CREATING && index.backfilling());
    assertThat(index("abc").capacity().readUnits()).isEqualTo(5);
    lifecycle.close();
  }

  @Test
  void deletedIndexGoesAfterItsTableForgotIt() throws Exception {
    TableLifecycle lifecycle = start();
    Table table = Tables.rich(2, "abc", Table.Status.UPDATING);
    catalogue.create(table.withDerivation(before -> before.deleting("global")));
    await(() -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("configure 2 []", "drop 77");
    assertThat(catalogue.named("abc").derivation().globalIndexes()).isEmpty();
    lifecycle.close();
  }

  @Test
  void activeTableIsToldWhatItDoesNotKnow() throws Exception {
    TableLifecycle lifecycle = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.ACTIVE));
    await(() -> catalogue.named("abc").derivation().isConfigured());
    assertThat(calls).containsExactly("configure 2 [77]");
    catalogue.change("abc", table -> table.withDerivation(before -> before.withExpiry(null)));
    await(() -> catalogue.named("abc").derivation().isConfigured());
    assertThat(calls).hasSize(2);
    lifecycle.close();
  }

  /// A change made to a table while an autoadmin step is running.
  record Change(String name, UnaryOperator<Table> made) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static List<Change> changes() {
    return List.of(
        new Change("tagged", table -> table.withTags(new TreeMap<>(Map.of("team", "red")))),
        new Change(
            "index filled", table -> table.withDerivation(all -> all.each(TableIndex::filled))),
        new Change("expiry enabled", table -> table.withDerivation(Derivation::expiryEnabled)));
  }

  static Stream<Arguments> meetings() {
    return Stream.of(Table.Status.CREATING, Table.Status.UPDATING, Table.Status.ACTIVE)
        .flatMap(status ->
            changes().stream()
                .flatMap(change ->
                    Stream.of(true, false).map(here -> Arguments.of(status, change, here))));
  }

  @ParameterizedTest
  @MethodSource("meetings")
  void stepUndoesNothingThatCameMeanwhile(Table.Status status, Change change, boolean here)
      throws Exception {
    Catalogue changing = here ? catalogue : Catalogue.open(items);
    meanwhile =
        () -> {
          changing.refresh();
          changing.change("abc", change.made);
        };
    TableLifecycle lifecycle = start();
    catalogue.create(Tables.rich(2, "abc", status));
    await(
        () -> is("abc", Table.Status.ACTIVE) && catalogue.named("abc").derivation().isConfigured());
    Table after = catalogue.named("abc");
    assertThat(change.made.apply(after)).isEqualTo(after);
    lifecycle.close();
  }

  @Test
  void stepThatAnotherNodeTookDoesNotEndTheNextOne() throws Exception {
    Catalogue other = Catalogue.open(items);
    TableIndex second = Tables.index(78, "second");
    meanwhile =
        () -> {
          other.refresh();
          other.change("abc", table -> table.with(Table.Status.ACTIVE));
          other.change(
              "abc",
              table ->
                  table.withDerivation(before -> before.plus(second)).with(Table.Status.UPDATING));
        };
    TableLifecycle lifecycle = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.UPDATING));
    await(() -> is("abc", Table.Status.ACTIVE));
    assertThat(calls).containsExactly("configure 2 [77]", "create 78", "configure 2 [77, 78]");
    lifecycle.close();
  }

  private TableIndex index(String table) {
    return Objects.requireNonNull(catalogue.named(table).derivation().index("global"));
  }

  @Test
  void deletedTableGoesWithItsPartition() throws Exception {
    TableLifecycle lifecycle = start();
    catalogue.create(
        Tables.rich(2, "abc", Table.Status.DELETING)
            .withDerivation(derivation -> derivation.withStreams(TableStreams.NONE)));
    await(() -> catalogue.find("abc") == null);
    assertThat(calls).containsExactly("drop 2", "drop 77");
    assertThat(items.all()).isEmpty();
    lifecycle.close();
  }

  @Test
  void partitionOfATableWithAStreamIsRetired() throws Exception {
    TableLifecycle lifecycle = start();
    Table table = Tables.rich(2, "abc", Table.Status.DELETING);
    catalogue.create(table);
    await(() -> catalogue.find("abc") == null);
    assertThat(calls).containsExactly("retire 2", "drop 77");
    assertThat(new DeletedTables(items).find("abc", "2026-01-01T00:00:00.000"))
        .satisfies(kept -> assertThat(kept.identity()).isEqualTo(table.identity()));
    lifecycle.close();
  }

  /// The disk may be full, which may be the very reason the table is being deleted.
  @Test
  void partitionThatCannotBeRetiredIsDroppedInTheEnd() throws Exception {
    unretired = true;
    TableLifecycle lifecycle = start();
    catalogue.create(Tables.rich(2, "abc", Table.Status.DELETING));
    environment.awaitPause();
    assertThat(calls).containsOnly("retire 2");
    environment.wallMillis = 1_700_000_030_000L;
    environment.endPauses();
    await(() -> catalogue.find("abc") == null);
    assertThat(calls).endsWith("retire 2", "drop 2", "drop 77");
    assertThat(items.all()).isEmpty();
    lifecycle.close();
  }

  @Test
  void retiredPartitionsGoWhenNobodyCanReadThem() throws Exception {
    DeletedTables deleted = new DeletedTables(items);
    RetiredPartitions retired =
        new RetiredPartitions(environment.tasks(), environment.clock(), deleted, partitions);
    Table table = Tables.rich(2, "abc", Table.Status.DELETING);
    deleted.keep(table, environment.wallMillis);
    long until = environment.wallMillis + TableStreams.RETENTION.toMillis();
    environment.wallMillis = until - 1;
    retired.look();
    assertThat(calls).isEmpty();
    environment.wallMillis = until + 1;
    retired.look();
    assertThat(calls).containsExactly("drop 2");
    assertThat(items.all()).isEmpty();
  }

  @Test
  void partitionsOfTheNewestDeletedTablesAreKept() {
    DeletedTables deleted = new DeletedTables(items);
    for (int i = 0; i < RetiredPartitions.KEPT_MAX + 2; i++) {
      deleted.keep(
          Tables.rich(1_000 - i, "abc" + i, Table.Status.DELETING), 1_800_000_000_000L + i);
    }
    environment.wallMillis = 1_800_000_001_000L;
    new RetiredPartitions(environment.tasks(), environment.clock(), deleted, partitions).look();
    assertThat(calls).containsExactly("drop 999", "drop 1000");
    assertThat(deleted.all()).hasSize(RetiredPartitions.KEPT_MAX);
  }

  @Test
  void whatAFormerRunLeftUndoneIsFinished() throws Exception {
    catalogue.create(Tables.rich(2, "abc", Table.Status.CREATING));
    catalogue.create(Tables.rich(3, "abd", Table.Status.DELETING));
    catalogue.create(Tables.rich(4, "abe", Table.Status.UPDATING));
    TableLifecycle lifecycle = start();
    await(() ->
        is("abc", Table.Status.ACTIVE)
            && catalogue.find("abd") == null
            && is("abe", Table.Status.ACTIVE));
    lifecycle.close();
  }

  @Test
  void failedStepIsReportedAndTriedAgainAndHoldsUpNoOther() throws Exception {
    failing = true;
    TableLifecycle lifecycle = start();
    catalogue.create(Tables.rich(2, "bad", Table.Status.CREATING));
    environment.awaitPause();
    assertThat(problems).isNotEmpty().allMatch("bad CREATING no disk"::equals);
    catalogue.create(Tables.rich(3, "good", Table.Status.CREATING));
    environment.endPauses();
    await(() -> is("good", Table.Status.ACTIVE));
    assertThat(is("bad", Table.Status.CREATING)).isTrue();
    failing = false;
    environment.endPauses();
    await(() -> is("bad", Table.Status.ACTIVE));
    lifecycle.close();
  }
}
