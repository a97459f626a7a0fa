package dev.evenkeel.cluster.catalogue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.cluster.router.InMemorySystemTable;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SystemRecordTest {
  private static final Codec<Long> CODEC = Codec.number("count");

  private final InMemorySystemTable items = new InMemorySystemTable();
  private final SystemRecord<Long> record = new SystemRecord<>(items, "counter", CODEC);

  @Test
  void updateRetriesAfterConcurrentWrite() {
    items.interfere(() -> record.create(10L));

    assertThat(record.update(0L, count -> count + 1)).isEqualTo(11);
    assertThat(items.all()).containsExactly(item(2, 11));
  }

  @Test
  void updateWithoutChangeWritesNothing() {
    record.create(5L);

    record.update(0L, count -> count);

    assertThat(items.all()).containsExactly(item(1, 5));
  }

  @Test
  void keepsUnknownAttributesAtAnyDepth() {
    Codec<Map<String, String>> codec =
        new Codec<>(
            sizes ->
                new ItemFields()
                    .putList(
                        "indexes",
                        sizes.entrySet(),
                        it -> index(it.getKey(), it.getValue()).toValue()),
            item -> {
              Map<String, String> sizes = new TreeMap<>();
              item.list("indexes", ItemFields::of)
                  .forEach(index -> sizes.put(index.text("name"), index.text("size")));
              return sizes;
            });
    items.putIf(table(1, index("a", "1").put("new", 1), index("b", "1").put("new", 2)), null);

    new SystemRecord<>(items, "table", codec)
        .update(Map.of(), _ -> new TreeMap<>(Map.of("b", "2", "c", "1")));

    assertThat(items.all())
        .containsExactly(table(2, index("b", "2").put("new", 2), index("c", "1")));
  }

  @Test
  void aCodecThatReordersAListWritesItsOwnValues() {
    Codec<List<Long>> sorted =
        new Codec<>(
            numbers -> new ItemFields().putList("list", numbers.stream().sorted().toList(), N::of),
            item -> item.list("list", ItemFields::asNumber));
    items.putIf(
        new ItemFields()
            .put("key", "k")
            .put("version", 1)
            .putList("list", List.of(2L, 1L), N::of)
            .toItem(),
        null);
    SystemRecord<List<Long>> list = new SystemRecord<>(items, "k", sorted);

    list.update(List.of(), _ -> List.of(1L, 3L));

    assertThat(list.get()).containsExactly(1L, 3L);
  }

  private static ItemFields index(String name, String size) {
    return new ItemFields().put("name", name).put("size", size);
  }

  private static BinaryItem table(long version, ItemFields... indexes) {
    return new ItemFields()
        .put("key", "table")
        .put("version", version)
        .put("future", "kept")
        .putList("indexes", List.of(indexes), ItemFields::toValue)
        .toItem();
  }

  @Test
  void firstCreatorWins() {
    items.interfere(() -> record.create(1L));

    assertThat(record.createIfAbsent(() -> 2L)).isEqualTo(1);
    assertThat(record.createIfAbsent(() -> 3L)).isEqualTo(1);
  }

  @Test
  void staleWriterCannotChangeRecreatedRecord() {
    Stored<Long> stale = requireNonNull(record.create(1L));
    record.delete(stale);
    record.create(2L);

    assertThat(record.replace(stale, 3L)).isNull();
    assertThat(record.delete(stale)).isFalse();
    assertThat(items.all()).containsExactly(item(1, 2));
  }

  @Test
  void creationFailsInReadOnlyTable() {
    var readOnly = new SystemRecord<>(new SystemTableSnapshot(List.of()), "counter", CODEC);

    assertThatThrownBy(() -> readOnly.createIfAbsent(() -> 1L)).isInstanceOf(ApiException.class);
  }

  private static BinaryItem item(long version, long count) {
    return BinaryItem.of(
        Map.of("key", new S("counter"), "version", N.of(version), "count", N.of(count)));
  }
}
