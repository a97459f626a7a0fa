package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/// Writes versions 1, 2, 3, … of a few keys, each exactly once. A write that gets no response is
/// retried, conditional on the previous version. The table's stream must therefore contain exactly
/// these versions, in order.
final class Versions implements Runnable {
  private static final int KEYS = 16;
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);
  private static final Duration PACE = Duration.ofMillis(2);

  private final int[] ports;
  private final AtomicLong written = new AtomicLong();
  private volatile boolean stopped;

  /// The number of passes over the keys. Other threads may read it only after the writer thread has
  /// finished.
  private long rounds;

  /// @param ports the nodes' HTTP ports
  Versions(int[] ports) {
    this.ports = ports.clone();
  }

  /// Returns the number of acknowledged writes.
  long written() {
    return written.get();
  }

  /// Stops the writer after it has written the current version of every key.
  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    while (!stopped) {
      rounds++;
      for (int key = 0; key < KEYS; key++) {
        write("key-" + key, rounds);
        Await.sleep(PACE);
      }
    }
  }

  private void write(String key, long version) {
    for (long attempt = written.get(); ; attempt++) {
      try (Connection connection = Connection.open(ports[(int) (attempt % ports.length)])) {
        Response response = connection.call("PutItem", put(key, version));
        if (response.isSuccess()
            || (response.isConditionFailed() && hasVersion(connection, key, version))) {
          written.incrementAndGet();
          return;
        }
        if (!response.isServerError()) {
          throw new AssertionError("refused for no reason: " + response);
        }
      } catch (IOException unreachable) {
        Await.sleep(RETRY_DELAY);
      }
    }
  }

  private static String put(String key, long version) {
    String condition =
        version == 1
            ? ",\"ConditionExpression\":\"attribute_not_exists(v)\""
            : ",\"ConditionExpression\":\"v = :e\",\"ExpressionAttributeValues\":{\":e\":{\"S\":\""
                + (version - 1)
                + "\"}}";
    return "{\"TableName\":\"chaos\",\"Item\":"
        + Table.item(key, key, Long.toString(version))
        + condition
        + "}";
  }

  private static boolean hasVersion(Connection connection, String key, long version)
      throws IOException {
    String body =
        "{\"TableName\":\"chaos\",\"ConsistentRead\":true,\"Key\":" + Table.key(key, key) + "}";
    Response response = connection.call("GetItem", body);
    if (!response.isSuccess()) {
      throw new IOException(response.toString());
    }
    return Long.toString(version).equals(Json.at(response.json(), "Item", "v", "S"));
  }

  /// Whether the lines contain every write.
  static boolean hasAll(List<StreamConsumer.Line> lines, long written) {
    return lines.stream().distinct().count() >= written;
  }

  /// Verifies the records received by successive consumers. Each key's versions must arrive in
  /// order without gaps, even when a consumer resumes from a checkpoint.
  ///
  /// @return the number of duplicates
  int verify(List<StreamConsumer.Line> lines) {
    return verify(lines, KEYS, rounds);
  }

  /// Verifies the records against the given number of keys and versions.
  static int verify(List<StreamConsumer.Line> lines, int keys, long rounds) {
    Map<String, Long> last = new HashMap<>();
    Map<String, Long> newest = new HashMap<>();
    int duplicates = 0;
    for (StreamConsumer.Line line : lines) {
      long version = Long.parseLong(line.value());
      long before = Objects.requireNonNullElse(last.put(line.key(), version), 0L);
      assertThat(version).as("%s, after version %d", line, before).isBetween(1L, before + 1);
      if (version > newest.getOrDefault(line.key(), 0L)) {
        newest.put(line.key(), version);
      } else {
        duplicates++;
      }
    }
    assertThat(newest).hasSize(keys);
    assertThat(newest.values()).containsOnly(rounds);
    return duplicates;
  }
}
