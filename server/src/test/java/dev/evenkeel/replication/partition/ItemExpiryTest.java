package dev.evenkeel.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.replica.OnePartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests expiry entries and the deletion of expired items.
class ItemExpiryTest {
  private static final long NOW = 1_800_000_000L;
  private static final long TABLE = OnePartition.TABLE.id();

  private final OnePartition partition;

  ItemExpiryTest() throws IOException {
    partition = new OnePartition();
  }

  @AfterEach
  void close() throws IOException {
    partition.close();
  }

  private void configure(long generation, @Nullable String attribute) {
    StreamSettings stream = new StreamSettings("label", StreamSettings.View.KEYS_ONLY);
    partition.change(
        new Request.Configure(
            TABLE, new PartitionSchema(generation, List.of(), stream, attribute)));
  }

  /// Returns the expiry time and item key of each entry, in order.
  private List<String> entries() throws IOException {
    List<String> entries = new ArrayList<>();
    StoredKeys.Range all = StoredKeys.all(TABLE, StoredKeys.Kind.EXPIRY_ENTRY);
    try (Cursor cursor = partition.replica().store().scan(all.from(), all.to(), false)) {
      while (cursor.next()) {
        byte[] item = partition.replica().store().get(StoredKeys.expiringItem(TABLE, cursor.key()));
        String key =
            item == null ? "?" : String.valueOf(BinaryItem.wrap(item).get("pk")).substring(8, 9);
        entries.add(StoredKeys.expirySecond(cursor.key()) + key);
      }
    }
    return entries;
  }

  private void backfill(String attribute) throws IOException {
    for (int steps = 0; steps < 100; steps++) {
      Request.BackfillExpiry step =
          ExpiryBackfill.next(
              partition.replica().store(), partition.replica().partition(), attribute, 2);
      if (step == null) {
        return;
      }
      partition.change(step);
    }
    throw new AssertionError("the filling does not end");
  }

  @Test
  void entriesFollowTheirItems() throws IOException {
    configure(1, "until");
    partition.put("a", OnePartition.item("a", "until", 300));
    partition.put("b", OnePartition.item("b", "until", 200));
    partition.put("c", OnePartition.item("c", "other", 100));
    assertThat(entries()).containsExactly("200b", "300a");
    partition.put("a", OnePartition.item("a", "until", 100));
    assertThat(entries()).containsExactly("100a", "200b");
    partition.put("a", OnePartition.item("a", "other", 100));
    partition.delete("b");
    assertThat(entries()).isEmpty();
  }

  @Test
  void onlyPositiveNumbersInRangeAreExpiryTimes() {
    assertThat(second(AttributeValue.N.of("1800000000.9"))).isEqualTo(NOW);
    assertThat(second(AttributeValue.N.of(0))).isEqualTo(ItemExpiry.NEVER);
    assertThat(second(AttributeValue.N.of(-5))).isEqualTo(ItemExpiry.NEVER);
    assertThat(second(AttributeValue.N.of("9E125"))).isEqualTo(ItemExpiry.NEVER);
    assertThat(second(new AttributeValue.S("1800000000"))).isEqualTo(ItemExpiry.NEVER);
    assertThat(ItemExpiry.second(null, "until")).isEqualTo(ItemExpiry.NEVER);
  }

  private static long second(AttributeValue value) {
    return ItemExpiry.second(BinaryItem.of(Map.of("until", value)), "until");
  }

  @Test
  void keepsItemsThatExpiredOverFiveYearsAgo() {
    long first = NOW - Limits.EXPIRY_AGE_SECONDS_MAX;
    assertThat(isDue(first - 1)).isFalse();
    assertThat(isDue(first)).isTrue();
    assertThat(isDue(NOW)).isTrue();
    assertThat(isDue(NOW + 1)).isFalse();
  }

  /// The clock of a global table's partition is 0 until it may delete items.
  @Test
  void nothingIsDueAtTimeZero() {
    BinaryItem item = BinaryItem.of(Map.of("until", AttributeValue.N.of("0.5")));
    assertThat(ItemExpiry.isDue(item, "until", 0)).isFalse();
  }

  private static boolean isDue(long second) {
    return ItemExpiry.isDue(OnePartition.item("a", "until", second), "until", NOW);
  }

  @Test
  void anItemThatWasRenewedIsNotDeleted() throws IOException {
    configure(1, "until");
    partition.put("a", OnePartition.item("a", "until", NOW));
    assertThat(partition.expire("a", NOW - 1)).isInstanceOf(WriteOutcome.ConditionFailed.class);
    partition.put("a", OnePartition.item("a", "until", NOW + 10));
    assertThat(partition.expire("a", NOW)).isInstanceOf(WriteOutcome.ConditionFailed.class);
    assertThat(partition.read("a")).isNotNull();
    assertThat(partition.expire("a", NOW + 10)).isInstanceOf(WriteOutcome.Applied.class);
    assertThat(partition.read("a")).isNull();
    assertThat(partition.expire("a", NOW + 10)).isInstanceOf(WriteOutcome.ConditionFailed.class);
    assertThat(entries()).isEmpty();
    assertThat(partition.changes(ChangePosition.START))
        .extracting(ChangeRecord::byService)
        .containsExactly(false, false, true);
  }

  @Test
  void onlyTheConfiguredAttributeExpiresItems() throws IOException {
    partition.put("a", OnePartition.item("a", "until", NOW));
    assertThat(partition.expire("a", NOW)).isInstanceOf(WriteOutcome.ConditionFailed.class);
    configure(1, "other");
    assertThat(partition.expire("a", NOW)).isInstanceOf(WriteOutcome.ConditionFailed.class);
  }

  @Test
  void backfillCreatesEntriesForExistingItems() throws IOException {
    for (String key : List.of("a", "b", "c", "d", "e")) {
      partition.put(key, OnePartition.item(key, "until", NOW + key.charAt(0)));
    }
    partition.put("f", OnePartition.item("f", "other", NOW));
    configure(1, "until");
    assertThat(entries()).isEmpty();
    partition.put("b", OnePartition.item("b", "until", 7));
    Request.BackfillExpiry step =
        Objects.requireNonNull(
            ExpiryBackfill.next(
                partition.replica().store(), partition.replica().partition(), "until", 9));
    // The step must see changes made after it was planned.
    partition.put("a", OnePartition.item("a", "until", 8));
    partition.delete("c");
    partition.change(step);
    backfill("until");
    assertThat(entries()).containsExactly("7b", "8a", (NOW + 'd') + "d", (NOW + 'e') + "e");
  }

  @Test
  void changingTheAttributeRestartsTheBackfill() throws IOException {
    configure(1, "until");
    partition.put("a", OnePartition.item("a", "until", 5));
    partition.put("b", OnePartition.item("b", "other", 6));
    configure(2, "other");
    assertThat(entries()).isEmpty();
    assertThat(partition.change(new Request.BackfillExpiry(TABLE, "until", List.of(), new byte[0])))
        .isInstanceOf(WriteOutcome.ConditionFailed.class);
    backfill("other");
    assertThat(entries()).containsExactly("6b");
    configure(3, null);
    assertThat(entries()).isEmpty();
    assertThat(
            ExpiryBackfill.next(
                partition.replica().store(), partition.replica().partition(), "other", 1))
        .isNull();
  }
}
