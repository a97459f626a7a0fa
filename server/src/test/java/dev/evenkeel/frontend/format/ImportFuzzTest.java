package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Transfer.Format;
import dev.evenkeel.data.codec.BinaryItem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/// Mutates valid objects at random. The readers must not fail, and every item that they accept must
/// be valid and survive both export formats. `-Dfuzz.seconds` runs fresh seeds for that long.
class ImportFuzzTest {
  private static final int SEEDS = 3_000;
  private static final List<String> TOKENS =
      List.of(
          "{",
          "}",
          "[",
          "]",
          "\"",
          "'",
          "'''",
          "::",
          ",",
          "\n",
          "\r",
          " ",
          "\\",
          "\\ud800",
          "\\U0000dc00",
          "{{",
          "}}",
          "/*",
          "null",
          "null.list",
          "$0",
          "$99",
          "d999999999999",
          "e-9999",
          "0x",
          "_",
          "-0",
          "(",
          "\0",
          "\uFEFF",
          "$ion_symbol_table::{symbols:[\"a\"]}",
          "$ion_symbol_table::{imports:[{name:\"a\",version:1,max_id:2000000000}]}",
          "$dynamodb_SS::",
          ",\"ConditionExpression\":\"#a = :v\"",
          ",\"ExpressionAttributeNames\":{\"#a\":\"a\"}",
          "\"ExpressionAttributeValues\":{\":v\":{\"S\":\"a\"}},",
          "\"\":",
          "{\"L\":[".repeat(20),
          "9".repeat(1_200));

  private final Map<Format, byte[]> samples =
      Map.of(
          Format.CSV, TextFormatsTest.CSV.getBytes(UTF_8),
          Format.DYNAMODB_JSON, TextFormatsTest.JSON.repeat(2).getBytes(UTF_8),
          Format.ION, new TextFormats().line(Format.ION, TextFormatsTest.everyType()));

  @Test
  void mutatedObjectsGiveOnlyValidItems() {
    long seconds = Long.getLong("fuzz.seconds", 0);
    long first = Long.getLong("fuzz.seed", seconds == 0 ? 0 : System.currentTimeMillis());
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long accepted = 0;
    long seed = first;
    for (; seed < first + SEEDS || System.nanoTime() < end; seed++) {
      try {
        accepted += check(new SplittableRandom(seed));
      } catch (IOException | RuntimeException | AssertionError e) {
        throw new AssertionError("to reproduce, pass -Dfuzz.seed=" + seed, e);
      }
    }
    System.out.printf("fuzz: %,d objects, %,d accepted items%n", seed - first, accepted);
    assertThat(accepted).isPositive();
  }

  private int check(RandomGenerator random) throws IOException {
    Format format = List.of(Format.values()).get(random.nextInt(samples.size()));
    byte[] object = Objects.requireNonNull(samples.get(format));
    if (random.nextInt(10) == 0) {
      object = ("\uFEFF" + new String(object, UTF_8)).getBytes(StandardCharsets.UTF_16LE);
    } else if (format == Format.ION && random.nextInt(3) == 0) {
      object = BinaryIonTest.binary(BinaryIonTest.EVERY_TYPE.repeat(2));
    }
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      object = mutate(object, random);
    }
    List<BinaryItem> items = Parsed.of(format, object).items();
    for (BinaryItem item : items) {
      BinaryItem.parse(item.bytes());
      for (Format exported : List.of(Format.DYNAMODB_JSON, Format.ION)) {
        assertThat(Parsed.of(exported, new TextFormats().line(exported, item)))
            .isEqualTo(new Parsed(List.of(item), List.of()));
      }
    }
    return items.size();
  }

  private static byte[] mutate(byte[] object, RandomGenerator random) {
    int at = random.nextInt(object.length + 1);
    int from = random.nextInt(object.length + 1);
    ByteArrayOutputStream mutated = new ByteArrayOutputStream();
    mutated.write(object, 0, at);
    switch (random.nextInt(4)) {
      case 0 -> mutated.write(random.nextInt(256));
      case 1 -> mutated.writeBytes(TOKENS.get(random.nextInt(TOKENS.size())).getBytes(UTF_8));
      case 2 -> mutated.write(object, from, Math.min(object.length - from, random.nextInt(40)));
      default -> {}
    }
    int rest =
        Math.min(
            object.length, at + (random.nextBoolean() ? random.nextInt(2) : random.nextInt(20)));
    mutated.write(object, rest, object.length - rest);
    return mutated.toByteArray();
  }
}
