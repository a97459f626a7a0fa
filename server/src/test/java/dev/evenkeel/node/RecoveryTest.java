package dev.evenkeel.node;

import static dev.evenkeel.frontend.api.TestDatabase.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests recovery from the log after a crash reverts the store to its last flush.
class RecoveryTest {
  private static final long MEMORY_BYTES = 512L << 20;
  private static final StorageOptions NO_CHECKPOINTS =
      new StorageOptions(Duration.ofHours(1), Integer.MAX_VALUE);

  /// More data than the log retains by default, so that releasing it too early would lose slots.
  private static final int ITEMS = 60;

  private static final String LARGE = "x".repeat(380_000);

  @Test
  void startsAfterTableWasDroppedSinceLastFlush() throws Exception {
    try (RealEnvironment environment =
        RealEnvironment.inMemory(
            MEMORY_BYTES,
            bug -> {
              throw new AssertionError(bug);
            })) {
      MemoryItemStore store = MemoryItemStore.forSimulation();
      Database first = open(environment, store);
      call(first, "CreateTable", NewTable.of("doomed", "pk:S").json());
      await(first, "'TableStatus':'ACTIVE'");
      put(first, 0);
      store.flush();
      for (int i = 1; i < ITEMS; i++) {
        put(first, i);
      }
      call(first, "DeleteTable", "{'TableName':'doomed'}");
      await(first, "ResourceNotFoundException");

      // Otherwise the first node would keep writing to the log that the second one opens.
      first.storage().abandon();
      store.crash();
      Database second = open(environment, store);
      assertThat(call(second, "ListTables", "{}")).isEqualTo("{'TableNames':[]}");
    }
  }

  private static Database open(RealEnvironment environment, MemoryItemStore store)
      throws Exception {
    return DatabaseBuilder.open(
        environment,
        store,
        TestPartitions.of(
            new DatabaseBuilder(
                "local",
                () -> "localhost:8000",
                new Telemetry(),
                LogOptions.DEFAULT.inMemory(),
                NO_CHECKPOINTS)));
  }

  private static void put(Database database, int key) throws Exception {
    assertThat(
            call(
                database,
                "PutItem",
                "{'TableName':'doomed','Item':{'pk':{'S':'"
                    + key
                    + "'},'v':{'S':'"
                    + LARGE
                    + "'}}}"))
        .isEqualTo("{}");
  }

  private static void await(Database database, String expected) throws Exception {
    Await.text(expected, () -> call(database, "DescribeTable", "{'TableName':'doomed'}"));
  }
}
