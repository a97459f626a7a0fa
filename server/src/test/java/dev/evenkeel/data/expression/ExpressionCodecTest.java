package dev.evenkeel.data.expression;

import static dev.evenkeel.data.expression.Samples.EXPRESSIONS;
import static dev.evenkeel.data.expression.Samples.ITEM;
import static dev.evenkeel.data.expression.Samples.l;
import static dev.evenkeel.data.expression.Samples.n;
import static dev.evenkeel.data.expression.Samples.s;
import static dev.evenkeel.data.expression.Samples.scope;
import static dev.evenkeel.data.expression.Samples.ss;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.expression.AttributeUpdate.Action;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the wire format of conditions and updates. [RandomExpressionCodecTest] covers random
/// input.
class ExpressionCodecTest {
  /// Together, these conditions use every kind of tree node.
  private static final List<String> CONDITIONS =
      List.of(
          "a = :s AND (num <> :zero OR NOT num < doc.list_[1])",
          "num <= :n5 AND num > :zero AND num >= :zero",
          "num BETWEEN :zero AND :n5",
          "#dotted IN (:s, a, :m)",
          "attribute_exists(a) OR attribute_not_exists(doc.list_[9])",
          "attribute_type(tags, :S) AND begins_with(a, :s) AND contains(tags, :t)",
          "size(doc.list_) > :n4");

  @Test
  void everyOperatorFunctionAndWordingHasANumber() {
    assertThat(ExpressionFormat.COMPARATORS)
        .containsExactlyInAnyOrder(Condition.Comparator.values());
    assertThat(ExpressionFormat.FUNCTIONS).containsExactlyInAnyOrder(Function.values());
    assertThat(ExpressionFormat.WORDINGS).containsExactlyInAnyOrder(Update.Wording.values());
  }

  @Test
  void conditionsRoundTrip() throws IOException {
    for (String text : CONDITIONS) {
      Condition condition = EXPRESSIONS.condition(text, scope());
      assertThat(Wire.decoded(condition)).as(text).isEqualTo(condition);
    }
  }

  @ParameterizedTest
  @MethodSource("dev.evenkeel.data.expression.LegacyParametersTest#comparisons")
  void legacyConditionsRoundTrip(String name, AttributeCondition given, boolean holds)
      throws IOException {
    Condition condition = LegacyParameters.filter(Map.of(name, given), null);
    assertThat(Wire.decoded(condition)).isEqualTo(condition);
    assertThat(Wire.decoded(condition).test(ITEM)).isEqualTo(holds);
  }

  @Test
  void emptyAndLargeLegacyConditionsRoundTrip() throws IOException {
    Condition none = LegacyParameters.filter(Map.of(), null);
    AttributeValue[] many = new AttributeValue[Limits.IN_OPERANDS_MAX];
    Arrays.setAll(many, i -> n(String.valueOf(i)));
    Condition in =
        LegacyParameters.filter(
            Map.of("num", new AttributeCondition(ComparisonOperator.IN, List.of(many))), null);
    assertThat(Wire.decoded(none)).isEqualTo(none);
    assertThat(Wire.decoded(in)).isEqualTo(in);
  }

  @ParameterizedTest
  @MethodSource("dev.evenkeel.data.expression.UpdateExpressionTest#changes")
  void updatesRoundTrip(String text, String attribute, AttributeValue after) throws IOException {
    Update update = EXPRESSIONS.update(text, scope());
    Update decoded = Wire.decoded(update);
    assertThat(decoded.actions()).isEqualTo(update.actions());
    assertThat(decoded.apply(ITEM).get(attribute)).isEqualTo(after);
  }

  @Test
  void legacyUpdatesKeepTheirWording() throws IOException {
    Update update =
        LegacyParameters.attributeUpdates(
            Map.of(
                "a", new AttributeUpdate(Action.PUT, s("z")),
                "num", new AttributeUpdate(Action.ADD, n("1")),
                "doc", new AttributeUpdate(Action.DELETE, null),
                "tags", new AttributeUpdate(Action.DELETE, ss("x")),
                "fresh", new AttributeUpdate(Action.ADD, l(n("1")))));
    Update wrong =
        LegacyParameters.attributeUpdates(Map.of("a", new AttributeUpdate(Action.ADD, n("1"))));
    Update decoded = Wire.decoded(update);
    assertThat(decoded.actions()).isEqualTo(update.actions());
    assertThat(decoded.apply(ITEM)).isEqualTo(update.apply(ITEM));
    assertThat(Wire.decoded(wrong).wording()).isEqualTo(Update.Wording.LEGACY);
    assertThatThrownBy(() -> Wire.decoded(wrong).apply(ITEM))
        .hasMessage("Type mismatch for attribute to update");
    assertThat(Wire.decoded(Update.none()).actions()).isEmpty();
  }

  @Test
  void expressionsAtTheLimitsRoundTrip() throws IOException {
    for (String text :
        List.of(
            "NOT ".repeat(299) + "a = :s",
            "NOT ".repeat(298) + "size(a) = :n4",
            "a=:s AND(".repeat(149) + "a=:s" + ")".repeat(149),
            "a" + ".b".repeat(31) + " <> :s")) {
      Condition condition = EXPRESSIONS.condition(text, scope());
      assertThat(Wire.decoded(condition)).as(text).isEqualTo(condition);
    }
    Update update =
        EXPRESSIONS.update(
            "SET e = " + "if_not_exists(e,".repeat(230) + ":l" + ")".repeat(230), scope());
    assertThat(Wire.decoded(update).actions()).isEqualTo(update.actions());
  }

  @Test
  void rejectsExcessiveNesting() {
    byte[] nots = new byte[400_000];
    Arrays.fill(nots, (byte) ExpressionFormat.NOT);
    nots[0] = ExpressionFormat.VERSION;
    assertThatThrownBy(() -> ExpressionDecoder.condition(new WireReader(nots)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("nested too deep");
  }

  static List<Arguments> malformed() {
    String path = "01" + "01" + "01" + "0161";
    return List.of(
        Arguments.of("02" + "0100", "unknown expression format version 2"),
        Arguments.of("01" + "08", "unknown condition 8"),
        Arguments.of("01" + "04" + "06" + path + path, "6 is not a valid index"),
        Arguments.of("01" + "04" + "ff" + path + path, "-1 is not a valid index"),
        Arguments.of("01" + "07" + "05" + path, "not a predicate: SIZE"),
        Arguments.of("01" + "0400" + "0300" + path + path, "not a valid operand: ATTRIBUTE_EXISTS"),
        Arguments.of("01" + "0400" + "0308" + path + path, "not a valid operand: PLUS"),
        Arguments.of("01" + "0400" + "05", "unknown operand 5"),
        Arguments.of("01" + "0400" + "0400", "unknown reference 0"),
        Arguments.of("01" + "0700" + "0100", "a path that does not begin with a name"),
        Arguments.of("01" + "0700" + "0101" + "0200", "a path that does not begin with a name"),
        Arguments.of("01" + "0700" + "0101" + "040161", "unknown path element 4"),
        Arguments.of(
            "01" + "0700" + "0121" + "010161".repeat(33), "count 33 exceeds the maximum of 32"),
        Arguments.of("01" + "01ffffffff07", "unexpected end of input"),
        Arguments.of("01" + "01ffffffff0f", "invalid varint"),
        Arguments.of("01" + "018000", "invalid varint"));
  }

  @ParameterizedTest
  @MethodSource("malformed")
  void rejectsMalformedConditions(String hex, String problem) {
    WireReader in = new WireReader(HexFormat.of().parseHex(hex));
    assertThatThrownBy(() -> ExpressionDecoder.condition(in))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        // In order: overlapping paths, a condition-only function, an unknown wording, an unknown
        // action.
        "01" + "00" + "02" + "02" + "01010161" + "02" + "01010161",
        "01" + "00" + "01" + "01" + "01010161" + "0305" + "01" + "01010162",
        "01" + "02" + "00",
        "01" + "00" + "01" + "05" + "01010161"
      })
  void rejectsMalformedUpdates(String hex) {
    WireReader in = new WireReader(HexFormat.of().parseHex(hex));
    assertThatThrownBy(() -> ExpressionDecoder.update(in)).isInstanceOf(IOException.class);
  }

  @Test
  void encodingUnboundTreeThrows() {
    Condition placeholder =
        new Condition.Not(new Condition.In(Path.of("a"), List.of(new Operand.Placeholder(":s"))));
    Condition alias =
        new Condition.Predicate(
            new Operand.Call(
                Function.ATTRIBUTE_EXISTS,
                List.of(new Path(List.of(new Path.Element.Alias("#a"))))));
    Condition operands =
        new Condition.Predicate(new Operand.Call(Function.CONTAINS, List.of(Path.of("a"))));
    for (Condition condition : List.of(placeholder, alias, operands)) {
      assertThatThrownBy(() -> Wire.encoded(condition)).isInstanceOf(IllegalStateException.class);
    }
  }

  /// Helpers for encoding and decoding.
  static final class Wire {
    private Wire() {}

    static byte[] encoded(Condition condition) {
      WireWriter out = new WireWriter(1);
      ExpressionEncoder.write(condition, out);
      return out.finish();
    }

    static byte[] encoded(Update update) {
      WireWriter out = new WireWriter(1);
      ExpressionEncoder.write(update, out);
      return out.finish();
    }

    static Condition decoded(Condition condition) throws IOException {
      return condition(encoded(condition));
    }

    static Update decoded(Update update) throws IOException {
      return update(encoded(update));
    }

    static Condition condition(byte[] bytes) throws IOException {
      WireReader in = new WireReader(bytes);
      Condition condition = ExpressionDecoder.condition(in);
      in.end();
      return condition;
    }

    static Update update(byte[] bytes) throws IOException {
      WireReader in = new WireReader(bytes);
      Update update = ExpressionDecoder.update(in);
      in.end();
      return update;
    }

    /// Returns the updated item, or the error message if the update is rejected.
    static Object applied(Update update, BinaryItem item) {
      try {
        return update.apply(item);
      } catch (ApiException e) {
        return String.valueOf(e.getMessage());
      }
    }
  }
}
