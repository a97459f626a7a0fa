package dev.evenkeel.cluster.memds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.MultiReadOutcome.Updates;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TableNamesTest {
  private static final int RETAINED_MAX = 256;

  private static final BinaryItem TABLE =
      BinaryItem.of(Map.of("key", new AttributeValue.S("table")));

  private final TableNames names = new TableNames(RETAINED_MAX);

  private static Bytes key(String name) {
    return new Bytes(name.getBytes(UTF_8));
  }

  private static Updates news(long slot, String name, @Nullable BinaryItem item) {
    List<@Nullable BinaryItem> items = new ArrayList<>();
    items.add(item);
    return new Updates(slot, true, List.of(key(name)), items);
  }

  @Test
  void returnsOnlyChangesAfterSlot() {
    names.learn(1, news(2, "a", TABLE));
    names.learn(2, news(5, "b", TABLE));

    assertThat(names.since(2)).isEqualTo(news(5, "b", TABLE));
    assertThat(names.since(4)).isEqualTo(news(5, "b", TABLE));
    assertThat(names.since(5)).isEqualTo(new Updates(5, true, List.of(), List.of()));
  }

  @Test
  void staleUpdateDoesNotResurrectDeletedTable() {
    names.learn(1, news(3, "a", null));
    names.learn(1, news(2, "a", TABLE));

    assertThat(names.since(1)).isEqualTo(news(3, "a", null));
  }

  @Test
  void returnsNullForMissedSlots() {
    names.learn(1, news(2, "a", TABLE));
    names.learn(4, news(5, "b", TABLE));
    assertThat(names.since(3)).isNull();
    assertThat(names.since(6)).isNull();

    names.learn(5, new Updates(9, false, List.of(), List.of()));
    assertThat(names.since(8)).isNull();
  }

  @Test
  void returnsNullForEvictedSlots() {
    for (int slot = 1; slot <= RETAINED_MAX + 1; slot++) {
      names.learn(slot, news(slot + 1L, "t" + slot, TABLE));
    }

    assertThat(names.since(1)).isNull();
    assertThat(Objects.requireNonNull(names.since(2)).keys()).hasSize(RETAINED_MAX);
  }
}
