package dev.evenkeel.data.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.simulation.TestSeed;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the validation of encoded items on random input. Reproduce a failure with `-Dseed=…`.
@Tag("seeded")
class ItemValidatorTest {
  private static final int ROUNDS = 1_000;

  private final long seed = TestSeed.VALUE;

  @Test
  void acceptsValidItems() throws IOException {
    assertThat(BinaryItem.parse(BinaryItem.EMPTY.bytes())).isEqualTo(BinaryItem.EMPTY);
    for (int round = 0; round < ROUNDS; round++) {
      BinaryItem item = BinaryItem.of(RandomItems.item(new Random(seed + round)));
      assertThat(BinaryItem.parse(item.bytes())).as("-Dseed=%d", seed + round).isEqualTo(item);
    }
  }

  @Test
  void acceptsMaximumNesting() throws IOException {
    AttributeValue value = new AttributeValue.Bool(true);
    for (int level = 1; level < Limits.NESTING_LEVELS_MAX; level++) {
      value = new AttributeValue.L(List.of(value));
    }
    BinaryItem item = BinaryItem.of(Map.of("a", value));
    assertThat(BinaryItem.parse(item.bytes())).isEqualTo(item);
  }

  @Test
  void rejectsEveryTruncation() {
    for (int round = 0; round < ROUNDS / 10; round++) {
      byte[] bytes = BinaryItem.of(RandomItems.item(new Random(seed + round))).bytes();
      for (int length = 0; length < bytes.length; length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        assertThatThrownBy(() -> BinaryItem.parse(cut)).isInstanceOf(IOException.class);
      }
    }
  }

  @Test
  void corruptItemsAreRejectedOrReadable() {
    int read = 0;
    for (int round = 0; round < ROUNDS; round++) {
      Random random = new Random(seed + round);
      byte[] bytes = BinaryItem.of(RandomItems.item(random)).bytes();
      for (int i = 0; i < 20; i++) {
        byte[] flipped = bytes.clone();
        flipped[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        read += reads(flipped) ? 1 : 0;
      }
    }
    assertThat(read).as("mutated inputs that still parse as items").isPositive();
  }

  private static boolean reads(byte[] bytes) {
    BinaryItem item;
    try {
      item = BinaryItem.parse(bytes);
    } catch (IOException _) {
      return false;
    }
    Map<String, AttributeValue> map = item.toMap();
    map.keySet().forEach(item::get);
    // Invalid UTF-8 decodes to replacement characters, which is the only way re-encoding can
    // differ.
    if (!item.toString().contains("\uFFFD")) {
      assertThat(BinaryItem.of(map)).isEqualTo(item);
    }
    return true;
  }

  /// Each input is a variation of the encoding of `{a: …}`, which is `01 ‖ size ‖ 01 ‖ 0161 ‖
  /// value`.
  @ParameterizedTest
  @CsvSource({
    "020000, unknown format version",
    "0102010161040161, trailing bytes",
    "010301016104, 'size is 2 but header says 3'",
    "018200010161 04, invalid varint",
    "0101010004, a name of 0 bytes",
    "01020101610c, unknown value tag 12",
    "0104020162 04 0161 04, names or elements out of order",
    "0104020161 04 0161 04, names or elements out of order",
    "010201016107 00000001 00, an empty set",
    "010301016107 00000003 02 0161 0162, 'container has 5 bytes but header says 3'",
    "010301016107 00000005 02 0162 0161, names or elements out of order",
    "010401016102 03312e30, invalid or non-canonical number",
    "010401016102 03316531, invalid or non-canonical number",
    "010201016102 0178, invalid or non-canonical number",
    "010401016101 7f, unexpected end of input",
    "01ffffffffff01, invalid varint"
  })
  void rejectsMalformedEncodings(String hex, String problem) {
    byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
    assertThatThrownBy(() -> BinaryItem.parse(bytes))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(problem);
  }

  @Test
  void rejectsExcessiveNesting() {
    int levels = 10_000;
    byte[] bytes = new byte[5 + 6 * levels];
    System.arraycopy(new byte[] {1, 0, 1, 1, 'a'}, 0, bytes, 0, 5);
    for (int level = 0; level < levels; level++) {
      bytes[5 + 6 * level] = Tags.L;
      bytes[5 + 6 * level + 5] = 1;
    }
    assertThatThrownBy(() -> BinaryItem.parse(bytes))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("nested too deep");
  }
}
