package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.RocksItemStore;
import dev.evenkeel.engine.storage.RocksSettings;
import dev.evenkeel.engine.storage.StoreMemory;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.directory.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("chaos")
class FullDiskTest {
  /// The size of the disk, which holds all three nodes of the region.
  private static final int DISK_MEGABYTES = 1_536;

  /// The space freed for recovery. On startup, each node rewrites its log into new segments.
  private static final int BALLAST_MEGABYTES = 512;

  private static final int WRITES_MAX = 10_000;
  private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);
  private static final String OWNER = "writer";

  @TempDir private Path directory;
  private SmallDisk disk;
  private int port;
  private int acknowledged;

  @BeforeEach
  void mountDisk() throws IOException {
    disk = SmallDisk.mount(directory.resolve("disk"), DISK_MEGABYTES, BALLAST_MEGABYTES);
    port = ServerProcess.freePort();
  }

  @AfterEach
  void unmountDisk() throws IOException {
    disk.close();
  }

  @Test
  void fullDiskRejectsWritesServesReadsAndRecovers() throws Exception {
    try (ServerProcess server = ServerProcess.start(data(), port);
        Connection connection = server.connect()) {
      Table.create(connection);
      assertThat(writeUntilRejected(connection).body().toLowerCase(Locale.ROOT))
          .as("the error states the cause")
          .containsAnyOf("disk", "space", "storage");
      verify(connection);
      disk.dropBallast();
      Await.until(RECOVERY_LIMIT, "a write is taken again", () -> tryWrite(connection));
      verify(connection);
      server.kill();
    }
    verifyAfterRestart();
  }

  @Test
  void serverKilledOnAFullDiskLosesNothing() throws Exception {
    try (ServerProcess server = ServerProcess.start(data(), port);
        Connection connection = server.connect()) {
      Table.create(connection);
      writeUntilRejected(connection);
      server.kill();
    }
    disk.dropBallast();
    verifyAfterRestart();
  }

  /// A node that lags behind its peers can request one checkpoint after another.
  @Test
  void storeResumesWhileItsFlushIsRetried() throws Exception {
    byte[] key = {1};
    byte[] value = {2};
    try (StoreMemory memory = StoreMemory.of(256L << 20)) {
      try (ItemStore store = RocksItemStore.open(RocksSettings.of(data()), memory, _ -> {});
          Batch batch = store.batch()) {
        batch.put(key, value);
        store.write(batch);
        disk.fillUpTo(0);
        assertThatThrownBy(store::flush).hasMessageContaining("The disk is full");
        assertThatThrownBy(store::flush).hasMessageContaining("The disk is full");
        disk.dropBallast();
        Await.until(
            RECOVERY_LIMIT, "a flush succeeds", () -> catchIOException(store::flush) == null);
      }
      try (ItemStore store = RocksItemStore.open(RocksSettings.of(data()), memory, _ -> {})) {
        assertThat(store.get(key)).isEqualTo(value);
      }
    }
  }

  @Test
  void scratchStoreThatCannotOpenLeavesNoFiles() throws IOException {
    ScratchDirectory scratch = new ScratchDirectory(data());
    disk.fillUpTo(0);
    assertThatThrownBy(scratch::open).hasMessageContaining("No space left");
    assertThat(data().resolve(ScratchDirectory.NAME)).isEmptyDirectory();
  }

  private Path data() {
    return disk.root().resolve("data");
  }

  /// Writes until a write is rejected, and returns that response. A write in flight when the leader
  /// steps down has an unknown outcome, so only the next one reports the reason.
  private Response writeUntilRejected(Connection connection) throws IOException {
    for (int i = 0; i < WRITES_MAX; i++) {
      Response response = write(connection);
      if (!response.isSuccess()) {
        assertThat(response.status()).as(response.body()).isBetween(500, 599);
        if (!response.body().contains("outcome of this write is unknown")) {
          return response;
        }
      }
    }
    throw new AssertionError("the disk never filled");
  }

  private boolean tryWrite(Connection connection) throws IOException {
    return write(connection).isSuccess();
  }

  private Response write(Connection connection) throws IOException {
    Response response = Table.put(connection, OWNER, "item-" + acknowledged, value(acknowledged));
    if (response.isSuccess()) {
      acknowledged++;
    }
    return response;
  }

  private static String value(int number) {
    return number + "-" + "x".repeat(200_000);
  }

  private void verifyAfterRestart() throws Exception {
    try (ServerProcess server = ServerProcess.start(data(), port);
        Connection connection = server.connect()) {
      verify(connection);
      assertThat(write(connection).isSuccess()).isTrue();
    }
  }

  private void verify(Connection connection) throws IOException {
    for (int i = 0; i < acknowledged; i++) {
      assertThat(Table.get(connection, OWNER, "item-" + i))
          .as("item %s of %s", i, acknowledged)
          .isEqualTo(value(i));
    }
  }
}
