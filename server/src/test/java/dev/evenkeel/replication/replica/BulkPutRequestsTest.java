package dev.evenkeel.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that a partition writes each record of a bulk put at most once.
class BulkPutRequestsTest {
  private static final long GROUP = OnePartition.TABLE.id();

  private final OnePartition partition;

  BulkPutRequestsTest() throws IOException {
    partition = new OnePartition();
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  /// Puts the job's name under each key. A key's letter is the number of its record.
  private WriteOutcome send(long serial, String job, String... keys) {
    return partition.change(
        new Request.BulkPut(
            GROUP,
            serial,
            job,
            Stream.of(keys).map(key -> (long) key.charAt(0)).toList(),
            Stream.of(keys).map(key -> put(key, job)).toList()));
  }

  private static ItemWrite put(String key, String value) {
    BinaryItem item = OnePartition.item(key, value);
    return ItemWrite.of(OnePartition.TABLE, item, new ItemWrite.Change.Put(item));
  }

  @Test
  void aRepeatedRequestWritesOnlyItsNewRecords() {
    send(1, "job", "a", "b");
    partition.put("a", "client");
    partition.delete("b");
    partition.reload();
    send(1, "job", "a", "b", "c");

    assertThat(partition.read("a")).isEqualTo(OnePartition.item("a", "client"));
    assertThat(partition.read("b")).isNull();
    assertThat(partition.read("c")).isEqualTo(OnePartition.item("c", "job"));
  }

  @Test
  void aLateRequestWritesNothingAfterTheEnd() {
    partition.change(new Request.EndBulkPut(GROUP, 1, "job"));
    send(1, "job", "a");
    assertThat(partition.read("a")).as("after the end").isNull();

    send(2, "next", "a");
    send(1, "job", "a");
    send(2, "rival", "a");
    partition.change(new Request.EndBulkPut(GROUP, 1, "job"));
    send(2, "next", "b");
    assertThat(partition.read("a")).isEqualTo(OnePartition.item("a", "next"));
    assertThat(partition.read("b")).isNotNull();
  }

  @Test
  void largeOldItemsAreReplacedAFewAtATime() {
    List<String> keys = List.of("a", "b", "c", "d", "e");
    keys.forEach(key -> partition.put(key, "x".repeat(390_000)));

    send(1, "job", keys.toArray(String[]::new));
    assertThat(partition.read("e")).isNotEqualTo(OnePartition.item("e", "job"));
    send(1, "job", keys.toArray(String[]::new));
    keys.forEach(key -> assertThat(partition.read(key)).isEqualTo(OnePartition.item(key, "job")));
  }
}
