package dev.evenkeel.frontend.api.item;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.expression.IndexCondition;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReorderedTiesTest {
  private static final GlobalRange INDEX =
      new GlobalRange(
          new GlobalIndex(
              "index",
              7,
              new GlobalIndex.Keys(
                  List.of(key("g")), List.of(key("r")), new KeySchema(key("p"), null)),
              LocalIndex.Projection.ALL,
              List.of()));
  private static final IndexCondition ALL =
      new IndexCondition(List.of(new AttributeValue.S("g")), List.of());

  private final NavigableMap<byte[], BinaryItem> stored = new TreeMap<>(Arrays::compareUnsigned);

  private int entriesRead;

  /// Stores runs of 1, 3, 5, 7, 9 and 11 ties.
  ReorderedTiesTest() {
    for (int i = 0; i < 36; i++) {
      Map<String, AttributeValue> entry =
          Map.of(
              "g",
              new AttributeValue.S("g"),
              "r",
              new AttributeValue.S("r" + (int) Math.sqrt(i)),
              "p",
              new AttributeValue.S("p" + i));
      stored.put(INDEX.storedKey(entry), BinaryItem.of(entry));
    }
  }

  private static KeyAttribute key(String name) {
    return new KeyAttribute(name, AttributeValue.Type.S);
  }

  @ParameterizedTest
  @CsvSource({"REVERSED", "HASHED"})
  void changesOnlyTheOrderOfTies(TieOrder ties) {
    List<BinaryItem> read = walk(ties, false, Integer.MAX_VALUE, Long.MAX_VALUE);
    assertThat(read)
        .containsExactlyInAnyOrderElementsOf(stored.values())
        .isNotEqualTo(List.copyOf(stored.values()));
    assertThat(read.stream().map(entry -> String.valueOf(entry.get("r"))).toList()).isSorted();
  }

  @ParameterizedTest
  @CsvSource({"1, 9999", "2, 9999", "4, 9999", "9, 9999", "36, 9999", "99, 1", "99, 30", "5, 30"})
  void orderDoesNotDependOnPageSize(int limit, long bytes) {
    for (TieOrder ties : List.of(TieOrder.REVERSED, TieOrder.HASHED)) {
      List<BinaryItem> whole = walk(ties, false, Integer.MAX_VALUE, Long.MAX_VALUE);
      assertThat(walk(ties, false, limit, bytes)).isEqualTo(whole);
      assertThat(walk(ties, true, limit, bytes)).isEqualTo(whole.reversed());
    }
  }

  @Test
  void reversedPagesReadEachEntryAtMostTwice() {
    walk(TieOrder.REVERSED, false, 1, Long.MAX_VALUE);
    assertThat(entriesRead).isLessThanOrEqualTo(2 * stored.size());
  }

  private List<BinaryItem> walk(TieOrder ties, boolean descending, int limit, long bytes) {
    List<BinaryItem> all = new ArrayList<>();
    @Nullable BinaryItem last = null;
    do {
      StoredKeys.Range range = last == null ? INDEX.of(ALL) : INDEX.after(last, ALL, descending);
      Page page =
          new ReorderedTies(
                  INDEX,
                  new PageRead(range, descending, limit, bytes, null, null),
                  ties,
                  this::read)
              .page(last);
      assertThat(page.items()).hasSizeLessThanOrEqualTo(limit);
      all.addAll(page.items());
      last = page.last();
    } while (last != null && all.size() <= stored.size());
    return all;
  }

  private Page read(PageRead read) {
    NavigableMap<byte[], BinaryItem> range =
        stored.subMap(read.range().from(), true, read.range().to(), false);
    List<BinaryItem> items = new ArrayList<>();
    long bytes = 0;
    for (BinaryItem entry : (read.descending() ? range.descendingMap() : range).values()) {
      items.add(entry);
      entriesRead++;
      bytes += entry.size();
      if (items.size() == read.itemsMax() || bytes >= read.bytesMax()) {
        return new Page(items, items.size(), bytes, 0, entry);
      }
    }
    return new Page(items, items.size(), bytes, 0, null);
  }
}
