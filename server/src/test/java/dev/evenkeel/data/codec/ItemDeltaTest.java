package dev.evenkeel.data.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ItemDeltaTest {
  @Test
  void anyEarlierVersionOfAnItemIsRestored() {
    for (long seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      Map<String, AttributeValue> attributes = attributes(random);
      byte[] item = BinaryItem.of(attributes).bytes();
      while (!attributes.isEmpty()) {
        attributes.replaceAll(
            (_, old) -> random.nextInt(200) == 0 ? RandomItems.value(random) : old);
        int oneIn = 1 << random.nextInt(9);
        attributes.keySet().removeIf(_ -> random.nextInt(oneIn) == 0);
        byte[] base = BinaryItem.of(attributes).bytes();
        assertThat(ItemDelta.expand(ItemDelta.shrink(item, base), base)).isEqualTo(item);
        assertThat(ItemDelta.expand(ItemDelta.shrink(base, item), item)).isEqualTo(base);
      }
    }
  }

  @Test
  void oneResizedValueGivesASmallDelta() {
    BinaryItem item = BinaryItem.of(attributes(new Random(1)));
    BinaryItem base = item.with(Map.of("a200", new AttributeValue.S("short")));

    assertThat(ItemDelta.shrink(item.bytes(), base.bytes())).hasSizeLessThan(item.size() / 10);
  }

  private static Map<String, AttributeValue> attributes(Random random) {
    Map<String, AttributeValue> attributes = new HashMap<>();
    for (int i = 0; i < 300; i++) {
      attributes.put("a" + i, new AttributeValue.S(Long.toString(random.nextLong())));
    }
    return attributes;
  }
}
