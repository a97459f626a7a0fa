package dev.evenkeel.chaos;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.DiskStores;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.Callable;

/// Helpers for tests that damage files: a table with known contents, and scrub runs.
final class Scrubs {
  private static final String TABLE = "ballast";
  private static final int BATCH = 25;

  /// On busy cores, scrub slows to a quarter of `--scrub-max`. Reading a node's log then takes
  /// minutes.
  private static final Duration LIMIT = Duration.ofMinutes(6);

  private Scrubs() {}

  /// Creates a table with incompressible items of about 1 KB, and returns their values by owner.
  static Map<String, String> fill(Connection connection, int items) throws Exception {
    Table.create(connection, TABLE, "");
    Map<String, String> values = new HashMap<>();
    Random random = new Random(items);
    while (values.size() < items) {
      StringJoiner puts = new StringJoiner(",");
      for (int i = 0; i < BATCH; i++) {
        byte[] bytes = new byte[750];
        random.nextBytes(bytes);
        String owner = "owner-" + values.size();
        String value = Base64.getEncoder().encodeToString(bytes);
        values.put(owner, value);
        puts.add("{\"PutRequest\":{\"Item\":" + Table.item(owner, "n", value) + "}}");
      }
      assertThat(
              connection
                  .call("BatchWriteItem", "{\"RequestItems\":{\"" + TABLE + "\":[" + puts + "]}}")
                  .body())
          .contains("\"UnprocessedItems\":{}");
    }
    return values;
  }

  /// Reads the whole table without retries.
  static void assertContents(Connection connection, Map<String, String> expected)
      throws IOException {
    Map<Object, Object> found = new HashMap<>();
    Table.scan(connection, TABLE)
        .forEach(item -> found.put(Json.at(item, "owner", "S"), Json.at(item, "v", "S")));
    assertThat(found.equals(expected))
        .as("the table has its %d items, and %d were read", expected.size(), found.size())
        .isTrue();
  }

  /// Inverts some bits of a byte, and returns its previous value.
  static int flip(Path file, long offset, int bits) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      open.seek(offset);
      int old = open.read();
      open.seek(offset);
      open.write(old ^ bits);
      return old;
    }
  }

  /// Replaces the value `unaltered` in a stopped node's store, with valid checksums.
  static void alter(Path directory) throws IOException {
    try (ItemStore store = DiskStores.open(directory)) {
      try (Cursor cursor = store.scan(new byte[] {0}, new byte[] {-1}, false);
          Batch batch = store.batch()) {
        while (cursor.next()) {
          String value = new String(cursor.value(), ISO_8859_1);
          if (value.contains("unaltered")) {
            batch.put(cursor.key(), value.replace("unaltered", "different").getBytes(ISO_8859_1));
          }
        }
        store.write(batch);
      }
      store.flush();
    }
  }

  /// Repeats a scrub of everything until one finds all data equal and no finding is unresolved.
  ///
  /// @return the findings that the cluster remembers
  static List<?> awaitClean(Callable<Connection> connect) throws Exception {
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      call(connect, "StartScrub");
      Map<?, ?> status = call(connect, "DescribeScrub").json();
      while ("true".equals(String.valueOf(Json.at(status, "request", "running")))
          && System.nanoTime() < deadline) {
        Await.sleep(Duration.ofMillis(200));
        status = call(connect, "DescribeScrub").json();
      }
      List<?> findings = (List<?>) Objects.requireNonNull(status.get("findings"));
      if (Objects.equals(Json.at(status, "request", "equal"), Json.at(status, "request", "total"))
          && List.of().equals(Json.at(status, "request", "unverifiedFiles"))
          && findings.stream().allMatch(each -> "resolved".equals(Json.at(each, "state")))) {
        return findings;
      }
      assertThat(System.nanoTime()).as("scrub stays at %s", status).isLessThan(deadline);
    }
  }

  private static Response call(Callable<Connection> connect, String operation) throws Exception {
    Response[] response = new Response[1];
    Await.until(
        LIMIT,
        operation + " succeeds",
        () -> {
          try (Connection connection = connect.call()) {
            response[0] = connection.call(operation, "{}");
            return response[0].isSuccess();
          } catch (IOException _) {
            // The node may be restarting for a repair.
            return false;
          }
        });
    return response[0];
  }
}
