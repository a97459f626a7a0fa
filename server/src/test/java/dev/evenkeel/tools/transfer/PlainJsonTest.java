package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that items survive a round trip through plain JSON and DynamoDB JSON.
class PlainJsonTest {
  /// Attribute names, including some that could be mistaken for type descriptors.
  private static final List<String> NAMES = List.of("S", "SS", "M", "L", "NULL", "city", "é \"x\"");

  private static AttributeValue.M read(String json) throws SyntaxException {
    return PlainJson.item((AttributeValue.M) JsonText.parse(json.replace('\'', '"')));
  }

  private static String written(AttributeValue json) {
    return new String(JsonText.bytes(json), UTF_8).replace('"', '\'');
  }

  @Test
  void everyValueSurvivesARoundTripInBothFormats() throws SyntaxException {
    for (long seed = 0; seed < 2_000; seed++) {
      AttributeValue.M item = map(new SplittableRandom(seed), 0);
      AttributeValue.M plain =
          (AttributeValue.M) JsonText.parse(JsonText.bytes(PlainJson.ofItem(item)));
      assertThat(PlainJson.item(plain)).as("plain, seed " + seed).isEqualTo(item);
      AttributeValue.M typed =
          (AttributeValue.M) JsonText.parse(JsonText.bytes(DynamoJson.ofItem(item)));
      assertThat(DynamoJson.item(typed)).as("typed, seed " + seed).isEqualTo(item);
      assertThat(PlainJson.item(typed)).as("typed read as plain, seed " + seed).isEqualTo(item);
    }
  }

  private static AttributeValue.M map(RandomGenerator random, int depth) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      members.put(NAMES.get(random.nextInt(NAMES.size())), value(random, depth + 1));
    }
    return new AttributeValue.M(members);
  }

  private static AttributeValue value(RandomGenerator random, int depth) {
    String text = random.nextBoolean() ? "" : "t" + random.nextInt(100);
    BigDecimal number = BigDecimal.valueOf(random.nextInt(), random.nextInt(40) - 20);
    Bytes bytes = new Bytes(text.getBytes(UTF_8));
    return switch (random.nextInt(depth > 3 ? 8 : 10)) {
      case 0 -> new AttributeValue.S(text);
      case 1 -> new AttributeValue.N(number);
      case 2 -> new AttributeValue.B(bytes);
      case 3 -> new AttributeValue.Bool(random.nextBoolean());
      case 4 -> AttributeValue.Null.INSTANCE;
      case 5 -> new AttributeValue.SS(List.of(text, "other"));
      case 6 -> new AttributeValue.NS(List.of(number, BigDecimal.ONE));
      case 7 -> new AttributeValue.BS(List.of(bytes));
      case 8 -> map(random, depth);
      default -> {
        List<AttributeValue> elements = new ArrayList<>();
        for (int left = random.nextInt(3); left > 0; left--) {
          elements.add(value(random, depth + 1));
        }
        yield new AttributeValue.L(elements);
      }
    };
  }

  @Test
  void setsAndBinaryValuesUseDynamoDbJson() throws SyntaxException {
    String json =
        "{'city':'Porto','people':231962,'tags':{'SS':['a','b']},'photo':{'B':'aGk='},'open':true,"
            + "'mayor':null,'near':['Gaia',{'km':1.50}],'sizes':{'M':{'S':{'S':'small'}}}}";
    AttributeValue.M item = read(json);
    assertThat(item.values().get("tags")).isEqualTo(new AttributeValue.SS(List.of("b", "a")));
    assertThat(item.values().get("photo")).isEqualTo(AttributeValue.B.of((byte) 'h', (byte) 'i'));
    assertThat(written(PlainJson.ofItem(item))).isEqualTo(json.replace("1.50", "1.5"));
  }

  @Test
  void anItemMayHaveAttributesThatAreNamedLikeTypes() throws SyntaxException {
    AttributeValue.M item = read("{'S':'x'}");
    assertThat(item.values().get("S")).isEqualTo(new AttributeValue.S("x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "12345678901234567890123456789012345678",
        "0.1000000000000000055511151231257827",
        "-1"
      })
  void numbersKeepTheirDigits(String number) throws SyntaxException {
    assertThat(written(PlainJson.ofItem(read("{'n':" + number + "}"))))
        .isEqualTo("{'n':" + number + "}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'a':1,'a':2}|duplicate member \"a\" (line 1, column",
        "{'a':1} x|Unrecognized token 'x'",
        "{a:1}|was expecting double-quote to start property name (line 1, column 2)",
        "{'a':123456789012345678901234567890123456789}|more than 38 significant digits",
        "{'a':|Unexpected end-of-input"
      })
  void reportsInvalidItemsWithTheirLocation(String json, String message) {
    assertThatThrownBy(() -> read(json))
        .isInstanceOf(SyntaxException.class)
        .hasMessageContaining(message);
  }
}
