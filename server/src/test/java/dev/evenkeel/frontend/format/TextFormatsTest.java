package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.Transfer.Format;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFormatsTest {
  static final String JSON =
      """
      {"Item":{"id":{"N":"-1.2345678901234567890123456789012345678E+125"},"tiny":{"N":"1E-130"},"zero":{"N":"0"},\
      "s":{"S":"é\\n\\"'\\u2028😀"},"empty":{"S":""},"b":{"B":"AP8="},"no bytes":{"B":""},"t":{"BOOL":true},"null":{"NULL":true},\
      "$ion_1_0":{"SS":["a","b"]},"$10":{"NS":["2000","0.5"]},"bs":{"BS":["AA==","AQ=="]},\
      "l":{"L":[{"L":[]},{"M":{}},{"S":"a"}]},"m":{"M":{"Item":{"M":{"true":{"BOOL":false}}}}}}}
      """;
  static final String CSV =
      "id,blob,name,note\r\n007,AP8=,\"Zoë, \"\"Z\"\"\n😀\",\r\n\r\n8,,+351,1e3\r\n";

  static BinaryItem everyType() {
    return Parsed.of(Format.DYNAMODB_JSON, JSON).items().getFirst();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DYNAMODB_JSON", "ION"})
  void everyTypeSurvivesAnExportAndAnImport(Format format) {
    byte[] line = new TextFormats().line(format, everyType());

    assertThat(everyType().count()).isEqualTo(14);
    assertThat(Parsed.of(format, line)).isEqualTo(new Parsed(List.of(everyType()), List.of()));
    assertThat(new String(line, UTF_8)).hasLineCount(1).endsWith("\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DYNAMODB_JSON", "ION"})
  void theLongestListsSurviveAnExportAndAnImport(Format format) {
    for (AttributeValue element :
        List.of(
            new AttributeValue.S(""),
            AttributeValue.B.of(new byte[0]),
            new AttributeValue.SS(List.of("")))) {
      BinaryItem item =
          BinaryItem.of(Map.of("l", new AttributeValue.L(Collections.nCopies(409_000, element))));
      assertThat(item.size()).isLessThan(Limits.ITEM_BYTES_MAX);
      Parsed parsed = Parsed.of(format, new TextFormats().line(format, item));
      assertThat(parsed.errors()).isEmpty();
      assertThat(parsed.items().equals(List.of(item))).as("the item is unchanged").isTrue();
    }
  }

  @Test
  void ionHasTheFormOfAws() {
    String line = "$ion_1_0 {Item:{Authors:$dynamodb_SS::[\"a\",\"b\"],Id:103.,Price:2d3}}\n";
    BinaryItem item = Parsed.of(Format.ION, line).items().getFirst();

    assertThat(item.get("Price")).isEqualTo(AttributeValue.N.of(2000));
    assertThat(new TextFormats().line(Format.ION, item)).asString(UTF_8).isEqualTo(line);
  }

  @Test
  void longRunsOfDigitsAreValidInIonOutsideNumbers() {
    String digits = "9".repeat(2_000);
    BinaryItem item =
        BinaryItem.of(
            new TreeMap<>(
                Map.of(
                    "a" + digits,
                    new AttributeValue.S(digits),
                    "$" + digits + "a" + digits,
                    new AttributeValue.S(""),
                    "a" + digits + "0",
                    AttributeValue.B.of(new byte[3_001]))));

    assertThat(Parsed.of(Format.ION, new TextFormats().line(Format.ION, item)).items())
        .containsExactly(item);
  }

  @Test
  void aRecordMaySpanLines() {
    assertThat(Parsed.of(Format.DYNAMODB_JSON, "{\"Item\":\n{\"id\": {\"S\": \"a\"}}\n}").items())
        .containsExactly(BinaryItem.of(Map.of("id", new AttributeValue.S("a"))));
    assertThat(
            Parsed.of(Format.ION, "$ion_1_0 {\n  Item:{\n    id:1\n  }\n}\n{Item:{id:2}}").items())
        .hasSize(2);
    assertThat(
            Parsed.of(Format.DYNAMODB_JSON, "{\r\n  \"Item\":{}\r\n}\r\n\r\n{\"Item\":{}}").items())
        .hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE,true", "UTF-16BE,true", "UTF-16LE,false", "UTF-32,false"})
  void noOtherEncodingIsDetected(Charset encoding, boolean hasMark) {
    Parsed parsed = Parsed.of(Format.CSV, ((hasMark ? "\uFEFF" : "") + CSV).getBytes(encoding));

    assertThat(parsed.items()).isEmpty();
    assertThat(parsed.errors()).singleElement().asString().contains("save the file as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8,false", "UTF-8,true"})
  void aByteOrderMarkIsSkipped(Charset encoding, boolean hasMark) {
    String mark = hasMark ? "\uFEFF" : "";

    assertThat(Parsed.of(Format.CSV, (mark + CSV).getBytes(encoding)))
        .isEqualTo(Parsed.of(Format.CSV, CSV));
    assertThat(Parsed.of(Format.DYNAMODB_JSON, (mark + JSON).getBytes(encoding)).items())
        .containsExactly(everyType());
  }

  @Test
  void onlyTheKeysOfCsvAreTyped() {
    assertThat(Parsed.of(Format.CSV, CSV).items())
        .containsExactly(
            BinaryItem.of(
                new TreeMap<>(
                    Map.of(
                        "id",
                        AttributeValue.N.of(7),
                        "blob",
                        AttributeValue.B.of((byte) 0, (byte) -1),
                        "name",
                        new AttributeValue.S("Zoë, \"Z\"\n😀")))),
            BinaryItem.of(
                new TreeMap<>(
                    Map.of(
                        "id",
                        AttributeValue.N.of(8),
                        "name",
                        new AttributeValue.S("+351"),
                        "note",
                        new AttributeValue.S("1e3")))));
  }

  static Stream<Arguments> malformedLines() {
    return Stream.of(
        Arguments.of(Format.DYNAMODB_JSON, "{\"Item\":{", "invalid JSON"),
        Arguments.of(Format.DYNAMODB_JSON, "{\"id\":{\"N\":\"1\"}}", "only member is \"Item\""),
        Arguments.of(Format.DYNAMODB_JSON, "{\"Item\":{\"id\":1}}", "invalid DynamoDB JSON"),
        Arguments.of(Format.DYNAMODB_JSON, "{\"Item\":{\"id\":{\"SS\":[]}}}", "empty"),
        Arguments.of(
            Format.DYNAMODB_JSON, "{\"Item\":" + "{\"a\":{\"M\":".repeat(10_000), "nesting"),
        Arguments.of(Format.DYNAMODB_JSON, "x".repeat(9 << 20), "too large"),
        Arguments.of(Format.ION, "{Item:{id:1e0}}", "no type for an Ion float"),
        Arguments.of(Format.ION, "{Item:{id:1,id:2}}", "occurs twice"),
        Arguments.of(Format.ION, "{Item:{s:$dynamodb_NS::[1,1.0]}}", "duplicates"),
        Arguments.of(Format.ION, "{Item:{s:$dynamodb_SS::[1]}}", "all of that type"),
        Arguments.of(Format.ION, "{Item:{id:" + "7".repeat(4_000_000) + "}}", "number"),
        Arguments.of(Format.ION, "[".repeat(100_000), "nesting"),
        Arguments.of(Format.ION, "$ion_symbol_table::{a:" + "[".repeat(100_000), "invalid Ion"),
        Arguments.of(Format.CSV, "x,a", "not a valid number"),
        Arguments.of(Format.CSV, "1,a,b", "cell 3 has no column name"),
        Arguments.of(Format.CSV, "1,\"a\n2,b\n3,\"c\"", "continues to line 5"),
        Arguments.of(Format.CSV, "1", "the header has 2"),
        Arguments.of(Format.CSV, "1," + "x".repeat(9 << 20), "too large"));
  }

  @ParameterizedTest(name = "{0}: {2}")
  @MethodSource("malformedLines")
  void aMalformedLineIsReportedAndAffectsNoOther(Format format, String line, String reason) {
    String valid =
        format == Format.CSV ? "1,a" : format == Format.ION ? "{Item:{id:1}}" : "{\"Item\":{}}";
    Parsed parsed =
        Parsed.of(
            format,
            (format == Format.CSV ? "id,v" : "") + "\n" + valid + "\n" + line + "\n" + valid);

    assertThat(parsed.errors())
        .singleElement()
        .asString()
        .startsWith("3: ")
        .containsIgnoringCase(reason);
    assertThat(parsed.items()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "id;name~1;a|check the delimiter",
        "Orders~id,name~1,a|remove any lines above",
        "id,a,a~1,2,3|twice",
        "id, blob~1,|spaces around the key",
        "id,name~1,Zoë|save the file as UTF-8",
        "id,a~1,\"b|unclosed quote",
        "%PDF-1.4|a PDF file"
      })
  void unreadableCsvNamesTheCause(String text, String cause) {
    Parsed parsed =
        Parsed.of(Format.CSV, text.replace('~', '\n').getBytes(StandardCharsets.ISO_8859_1));

    assertThat(parsed.errors()).singleElement().asString().contains(cause);
    assertThat(parsed.items()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DYNAMODB_JSON", "ION"})
  void truncatedLinesAffectNoOthers(Format format) {
    String line = new String(new TextFormats().line(format, everyType()), UTF_8);
    for (int end = line.indexOf('{') + 1; end < line.length() - 1; end++) {
      String cut = line.substring(0, end) + "\n";
      // In Ion, a backslash continues a string on the next line.
      if (format != Format.ION || !cut.endsWith("\\\n")) {
        Parsed parsed = Parsed.of(format, cut + cut + line + cut + line);
        assertThat(parsed.items()).as("%s", cut).hasSize(2);
        assertThat(parsed.errors())
            .as("%s", cut)
            .map(error -> error.charAt(0))
            .containsExactly('1', '2', '4');
      }
    }
  }

  @Test
  void aLongLineAfterATruncatedOneIsIntact() {
    BinaryItem item = BinaryItem.of(Map.of("s", new AttributeValue.S("abcdefg".repeat(20_000))));
    String line = new String(new TextFormats().line(Format.DYNAMODB_JSON, item), UTF_8);
    assertThat(Parsed.of(Format.DYNAMODB_JSON, ("{\"Item\":\r\n" + line).repeat(2)).items())
        .hasSize(2);
    assertThat(Parsed.of(Format.DYNAMODB_JSON, "{\"Item\":\n" + line + line).items())
        .containsExactly(item, item);
  }

  @Test
  void aQuoteInsideAnUnquotedCellIsKept() {
    assertThat(Parsed.of(Format.CSV, "id,v\n1,a \"large\" box").items().getFirst().get("v"))
        .isEqualTo(new AttributeValue.S("a \"large\" box"));
  }
}
