package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Verifies that `export` followed by `import` yields identical items in every format, even for
/// names and values that resemble a format's syntax. `-DroundTripSeeds=N` runs more seeds.
@Tag("extended")
class ExportRoundTripTest extends NodeCommands {
  private static final List<String> RESPONSE_NAMES = List.of("Count", "Items", "ScannedCount");
  private static final List<String> KEY_NAMES =
      List.of("id", "Item", "Items", "Count", "S", "M", "[id]", "a|b", "#id");
  private static final List<String> NAMES =
      List.of(
          "Items",
          "Item",
          "Count",
          "S",
          "N",
          "B",
          "M",
          "L",
          "SS",
          "NULL",
          "ID",
          " a",
          "a",
          "a ",
          "a;b",
          "a\nb",
          "=a",
          "'=a",
          "12",
          "{\"S\":\"a\"}",
          "(refused because)",
          " ",
          "é");
  private static final List<String> TEXTS =
      List.of(
          "",
          " ",
          "x",
          "id",
          "12",
          " 12",
          "1.10",
          "1,5",
          "1.234",
          "1E+5",
          "007",
          "-",
          "+1",
          "true",
          "'",
          "'12",
          "=1",
          "\"",
          "\\",
          ",",
          ", ",
          ";",
          "|",
          "\t",
          "\r",
          "\n",
          "#",
          "[1]",
          "{}",
          "{\"N\":\"1\"}",
          "aGk=",
          "\uFEFF",
          "\0",
          "\u2028",
          "é",
          "😀");

  @TempDir private Path directory;
  private SplittableRandom random = new SplittableRandom(0);

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("roundTripSeeds", 45));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void exportedItemsAreImportedUnchanged(long seed) {
    random = new SplittableRandom(seed);
    String key = KEY_NAMES.get((int) (seed % KEY_NAMES.size()));
    int keyType = random.nextInt(3);
    String definition = key + List.of(":S", ":N", ":B").get(keyType);
    recreate(definition);
    List<String> names =
        key.equals("Count")
            ? RESPONSE_NAMES
            : Stream.generate(() -> pick(NAMES)).limit(random.nextInt(12)).toList();
    Map<String, Integer> usualTypes = new LinkedHashMap<>();
    names.forEach(name -> usualTypes.put(name, name.equals("Items") ? 9 : random.nextInt(-8, 10)));
    for (int left = random.nextInt(1, 5); left > 0; left--) {
      Map<String, AttributeValue> item = new LinkedHashMap<>();
      usualTypes.forEach((name, type) -> {
        if (random.nextInt(5) > 0) {
          item.put(name, value(random.nextInt(4) > 0 ? type : random.nextInt(10), 0));
        }
      });
      item.put(key, keyType == 1 ? value(1, 0) : scalar(keyType, nonEmptyText()));
      in = new String(JsonText.bytes(DynamoJson.ofItem(AttributeValue.M.of(item))), UTF_8);
      succeed("put", "things", "-");
    }
    List<String> expected = items();
    for (String format : List.of("jsonl", "json", "dynamodb", "csv")) {
      String file = directory.resolve(format + (random.nextBoolean() ? ".gz" : "")).toString();
      assertThat(run("export", "things", file, "--format", format)).as(errors()).isZero();
      recreate(definition);
      assertThat(run("import", "things", file)).as("%s: %s", format, errors()).isZero();
      assertThat(items()).as(format).isEqualTo(expected);
    }
  }

  private void recreate(String key) {
    run("drop", "things", "--yes");
    assertThat(run("create", "things", key)).as(errors()).isZero();
  }

  private List<String> items() {
    assertThat(run("scan", "things", "--dynamodb-json")).isZero();
    return output().lines().sorted().toList();
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String text() {
    return pick(TEXTS) + (random.nextInt(3) == 0 ? pick(TEXTS) : "");
  }

  private String nonEmptyText() {
    String text = text();
    return text.isEmpty() ? " " : text;
  }

  private static AttributeValue scalar(int type, String text) {
    return type == 2 ? AttributeValue.B.of(text.getBytes(UTF_8)) : new AttributeValue.S(text);
  }

  /// Returns a random value. A `type` from 1 to 9 selects a type other than string.
  private AttributeValue value(int type, int depth) {
    BigDecimal number = BigDecimal.valueOf(random.nextInt(-2000, 2000), random.nextInt(-3, 4));
    int size = depth > 2 ? 0 : random.nextInt(3);
    return switch (type) {
      case 1 -> new AttributeValue.N(number);
      case 3 -> new AttributeValue.Bool(random.nextBoolean());
      case 4 -> AttributeValue.Null.INSTANCE;
      case 5 -> new AttributeValue.SS(List.of(text()));
      case 6 -> new AttributeValue.NS(List.of(number));
      case 7 -> new AttributeValue.BS(List.of(new Bytes(text().getBytes(UTF_8))));
      case 8 -> {
        Map<String, AttributeValue> members = new LinkedHashMap<>();
        for (int left = size; left > 0; left--) {
          members.put(pick(NAMES), value(random.nextInt(-3, 10), depth + 1));
        }
        yield AttributeValue.M.of(members);
      }
      case 9 ->
          new AttributeValue.L(
              Stream.generate(() -> value(random.nextInt(10), depth + 1)).limit(size).toList());
      default -> scalar(type, text());
    };
  }
}
