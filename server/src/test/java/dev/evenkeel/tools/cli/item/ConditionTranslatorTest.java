package dev.evenkeel.tools.cli.item;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the translation of the CLI's condition syntax into DynamoDB expressions.
class ConditionTranslatorTest {
  private final ConditionTranslator conditions =
      new ConditionTranslator(
          Map.of(
              "country",
              AttributeValue.Type.S,
              "year",
              AttributeValue.Type.N,
              "photo",
              AttributeValue.Type.B));

  private String translated(String text, boolean isKeyCondition) throws CommandException {
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("e", conditions.expression(text, isKeyCondition));
    conditions.addTo(request);
    String json = new String(JsonText.bytes(AttributeValue.M.of(request)), UTF_8);
    return json.replace('"', '\'')
        .replace("'e':", "")
        .replace("'ExpressionAttributeNames':", "")
        .replace("'ExpressionAttributeValues':", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "country = \"PT\"|{'#n0 = :v0',{'#n0':'country'},{':v0':{'S':'PT'}}}",
        "country=PT and year>=1990|"
            + "{'#n0 = :v0 AND #n1 >= :v1',{'#n0':'country','#n1':'year'},"
            + "{':v0':{'S':'PT'},':v1':{'N':'1990'}}}",
        "country = 0123 AND year between '1' and 2|"
            + "{'#n0 = :v0 AND #n1 BETWEEN :v1 AND :v2',{'#n0':'country','#n1':'year'},"
            + "{':v0':{'S':'0123'},':v1':{'N':'1'},':v2':{'N':'2'}}}",
        "country == 'it''s' and `my city` begins_with 2024-01|"
            + "{'#n0 = :v0 AND begins_with(#n1 , :v1)',{'#n0':'country','#n1':'my city'},"
            + "{':v0':{'S':'it's'},':v1':{'S':'2024-01'}}}",
      })
  void keyConditions(String text, String expected) throws CommandException {
    assertThat(translated(text, true)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "a.b[1].c != `d` or not (size(e) > 5)|"
            + "{'#n0.#n1[1].#n2 <> #n3 OR NOT ( size ( #n4 ) > :v0 )',"
            + "{'#n0':'a','#n1':'b','#n2':'c','#n3':'d','#n4':'e'},{':v0':{'N':'5'}}}",
        "tags contains \"x\" and mayor exists and gone missing|"
            + "{'contains(#n0 , :v0) AND attribute_exists(#n1 ) AND attribute_not_exists(#n2 )',"
            + "{'#n0':'tags','#n1':'mayor','#n2':'gone'},{':v0':{'S':'x'}}}",
        "open = true and a in (1, 'b', null)|"
            + "{'#n0 = :v0 AND #n1 IN ( :v1 , :v2 , :v3 )',{'#n0':'open','#n1':'a'},"
            + "{':v0':{'BOOL':true},':v1':{'N':'1'},':v2':{'S':'b'},':v3':{'NULL':true}}}",
        "size(country) > 1 and tags contains true and 5 < n|"
            + "{'size ( #n0 ) > :v0 AND contains(#n1 , :v1) AND :v2 < #n2',"
            + "{'#n0':'country','#n1':'tags','#n2':'n'},"
            + "{':v0':{'N':'1'},':v1':{'BOOL':true},':v2':{'N':'5'}}}",
        "a = `b`[0].c or a > size(b)|"
            + "{'#n0 = #n1[0].#n2 OR #n0 > size ( #n1 )',{'#n0':'a','#n1':'b','#n2':'c'}}",
        "a between 1 and 2 and b = 3|"
            + "{'#n0 BETWEEN :v0 AND :v1 AND #n1 = :v2',{'#n0':'a','#n1':'b'},"
            + "{':v0':{'N':'1'},':v1':{'N':'2'},':v2':{'N':'3'}}}",
      })
  void filters(String text, String expected) throws CommandException {
    assertThat(translated(text, false)).isEqualTo(expected);
  }

  @Test
  void selectedNamesShareThePlaceholders() throws CommandException {
    assertThat(conditions.expression("city = 'x'", true).value()).isEqualTo("#n0 = :v0");
    assertThat(conditions.projection(List.of("at.lat", "city", "l[0]")).value())
        .isEqualTo("#n1.#n2, #n0, #n3[0]");
  }

  @Test
  void rejectsInvalidConditions() {
    assertThatThrownBy(() -> conditions.expression("year = abc", true))
        .hasMessage("'year' must be a number, but got 'abc'");
    assertThatThrownBy(() -> conditions.expression("country = \"PT", true))
        .hasMessage("invalid condition near: \"PT");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "city = Porto",
        "country <> Porto",
        "a = true and city >= Porto",
        "1 < a or city = Porto",
        "city in ('Faro', Porto)",
        "city between 'A' and Porto",
        "city contains Porto",
        "begins_with(city, Porto)"
      })
  void filterRejectsAnUnquotedWordAsAValue(String filter) {
    assertThatThrownBy(() -> conditions.expression(filter, false))
        .hasMessage(
            "ambiguous value 'Porto' in the filter; write \"Porto\" for a string or `Porto` for an attribute");
  }

  @Test
  void filterRejectsDigitsThatWouldChangeAsANumber() {
    assertThatThrownBy(() -> conditions.expression("zip = 04109", false))
        .hasMessageEndingWith("write \"04109\" for a string or 4109 for a number");
  }
}
