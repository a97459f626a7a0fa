package dev.evenkeel.data.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.fuzz.Seeds;
import java.io.ByteArrayOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class ItemDeltaFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of("abcd", "a longer pattern, of which the base has only a part");
  }

  @MethodSource("seeds")
  @FuzzTest
  void aDeltaExpandsToItsItem(byte[] data) {
    if (data.length < 4) {
      return;
    }
    byte[] item = new byte[2_000 + 8 * Byte.toUnsignedInt(data[0])];
    for (int i = 0; i < item.length; i++) {
      item[i] = i == 0 ? BinaryItem.VERSION : data[i % data.length];
    }
    // The base has other bytes in the place of a part of the item.
    int from = 7 * Byte.toUnsignedInt(data[1]);
    int to = Math.min(item.length, from + Byte.toUnsignedInt(data[2]));
    ByteArrayOutputStream base = new ByteArrayOutputStream();
    base.write(item, 0, from);
    base.write(data, 4, data.length - 4);
    base.write(item, to, item.length - to);
    byte[] delta = ItemDelta.shrink(item, base.toByteArray());
    assertThat(ItemDelta.expand(delta, base.toByteArray())).isEqualTo(item);
  }
}
