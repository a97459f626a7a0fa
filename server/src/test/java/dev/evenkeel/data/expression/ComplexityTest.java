package dev.evenkeel.data.expression;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemView;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Checks that the cost of an expression grows with the request size plus the item size, not with
/// their product. The tests that do not measure allocations would take hours otherwise, and so rely
/// on the timeout.
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("extended")
class ComplexityTest {
  private static final int ATTRIBUTES = 60_000;
  private static final String BLANKS = " ".repeat(390_000);

  @Test
  void substringSearchMatchesJdk() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 20_000; i++) {
      String text = word(random, 40);
      String part = word(random, 12);
      assertThat(SubstringSearch.contains(text.getBytes(UTF_8), part.getBytes(UTF_8)))
          .as(part + " in " + text)
          .isEqualTo(text.contains(part));
      assertThat(SubstringSearch.contains(text + "é漢🙂", part)).isEqualTo(text.contains(part));
    }
    assertThat(SubstringSearch.contains("eins zwei drei 🙂 漢字", "zwei drei 🙂 漢")).isTrue();
    assertThat(SubstringSearch.contains("eins", "eins und zwei")).isFalse();
    assertThat(SubstringSearch.contains(new byte[0], new byte[0])).isTrue();
  }

  private static String word(SplittableRandom random, int charsMax) {
    StringBuilder word = new StringBuilder();
    for (int left = random.nextInt(charsMax); left > 0; left--) {
      word.append(random.nextInt(4) == 0 ? 'b' : 'a');
    }
    return word.toString();
  }

  @Test
  void substringSearchIsFastOnRepetitiveInput() {
    BinaryItem item = BinaryItem.of(Map.of("a", new AttributeValue.S(BLANKS)));
    AttributeValue part = new AttributeValue.S(" ".repeat(190_000) + "x");
    Condition condition =
        Samples.EXPRESSIONS.condition(
            "contains(a, :part)" + " OR contains(a, :part)".repeat(149),
            ExpressionScope.of(null, Map.of(":part", part)));
    assertThat(condition.test(item)).isFalse();
  }

  @Test
  void largeListIsDecodedOnlyOnce() {
    AttributeValue list =
        new AttributeValue.L(Collections.nCopies(ATTRIBUTES, AttributeValue.Null.INSTANCE));
    BinaryItem item = BinaryItem.of(Map.of("a", list));
    Condition condition =
        Samples.EXPRESSIONS.condition(
            "size(a) <> :s" + " AND size(a) <> :s".repeat(99), Samples.scope());
    long once = allocated(() -> assertThat(item.get("a")).isNotNull());
    assertThat(allocated(() -> assertThat(condition.test(item)).isTrue())).isLessThan(4 * once);
  }

  @Test
  void allAttributesOfALargeItemAreProjectedUpdatedAndReturned() {
    Map<String, AttributeValue> attributes = new LinkedHashMap<>();
    Map<String, AttributeUpdate> changes = new LinkedHashMap<>();
    AttributeValue yes = new AttributeValue.Bool(true);
    for (int i = 0; i < ATTRIBUTES; i++) {
      attributes.put("a" + i, AttributeValue.Null.INSTANCE);
      changes.put("a" + i, new AttributeUpdate(AttributeUpdate.Action.PUT, yes));
    }
    BinaryItem item = BinaryItem.of(attributes);
    Projection projection = LegacyParameters.attributesToGet(List.copyOf(attributes.keySet()));
    Update update = LegacyParameters.attributeUpdates(changes);
    for (int i = 0; i < 6; i++) {
      assertThat(projection.apply(item)).isEqualTo(item);
      BinaryItem after = update.apply(item);
      assertThat(after.get("a7")).isEqualTo(yes);
      assertThat(update.updated(after)).hasSize(ATTRIBUTES);
    }
  }

  @Test
  void largeProjectionOfSmallItemIsCheap() {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < 1_000_000; i++) {
      names.add("a" + i);
    }
    Projection projection = LegacyParameters.attributesToGet(names);
    BinaryItem item = BinaryItem.of(Map.of("a7", AttributeValue.Null.INSTANCE));
    for (int i = 0; i < 50_000; i++) {
      assertThat(projection.apply(item).count()).isEqualTo(1);
    }
  }

  @Test
  void deletingLargeSetFromManySmallSetsIsFast() {
    List<String> elements = new ArrayList<>();
    for (int i = 0; i < 200_000; i++) {
      elements.add(Integer.toString(i, 36));
    }
    Map<String, AttributeValue> attributes = new LinkedHashMap<>();
    StringBuilder expression = new StringBuilder("DELETE a0 :s");
    for (int i = 0; i < 400; i++) {
      attributes.put("a" + i, new AttributeValue.SS(List.of("7", "no", "NO")));
      expression.append(i == 0 ? "" : ",a" + i + " :s");
    }
    Update update =
        Samples.EXPRESSIONS.update(
            expression.toString(),
            ExpressionScope.of(null, Map.of(":s", new AttributeValue.SS(elements))));
    BinaryItem item = BinaryItem.of(attributes);
    for (int i = 0; i < 2_000; i++) {
      assertThat(update.apply(item).get("a399")).isEqualTo(new AttributeValue.SS(List.of("NO")));
    }
  }

  @Test
  void updateStopsAtItemSizeLimit() {
    StringBuilder expression = new StringBuilder("SET a0 = :v");
    for (int i = 1; i < 400; i++) {
      expression.append(", a").append(i).append(" = list_append(:v, :v)");
      if (expression.length() > Limits.EXPRESSION_BYTES_MAX - 50) {
        break;
      }
    }
    AttributeValue list =
        new AttributeValue.L(Collections.nCopies(150_000, AttributeValue.Null.INSTANCE));
    Update update =
        Samples.EXPRESSIONS.update(
            expression.toString(), ExpressionScope.of(null, Map.of(":v", list)));
    long bytes =
        allocated(() ->
            assertThatThrownBy(() -> update.create(Map.of()))
                .hasMessage("Item size to update has exceeded the maximum allowed size"));
    assertThat(bytes).isLessThan(20L * Limits.ITEM_BYTES_MAX);
  }

  @Test
  void itemViewIsConsistentAcrossManyReads() {
    Map<String, AttributeValue> attributes = new LinkedHashMap<>();
    for (int i = 0; i < 30; i++) {
      attributes.put("é" + i, new AttributeValue.S("x".repeat(i * 20)));
    }
    ItemView view = new ItemView(BinaryItem.of(attributes));
    for (int round = 0; round < 2; round++) {
      attributes.forEach((name, value) -> assertThat(view.get(name)).isEqualTo(value));
      assertThat(view.has("é")).isFalse();
      assertThat(view.get("é")).isNull();
      assertThat(view.has("é7")).isTrue();
    }
    assertThat(new ItemView(null).has("a")).isFalse();
    assertThat(new ItemView(null).get("a")).isNull();
  }

  /// Returns the number of bytes that the task allocates, including garbage.
  private static long allocated(Runnable task) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    task.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
