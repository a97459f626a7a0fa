package dev.evenkeel.tools.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.fuzz.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class ItemPageFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "{'Items':[{'a':{'L':[{'S':'é'},{'M':{'n':{'N':'1.5'}}}]},'b':{'BS':['AA==']}},{}],'LastEvaluatedKey':{'a':{'NULL':true}}}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void theItemsEqualThoseOfTheParsedResponse(byte[] data) throws Exception {
    List<AttributeValue.M> items = new ArrayList<>();
    List<AttributeValue> whole;
    try {
      ItemPage.read(data, (item, _, _) -> items.add(item));
      whole = Responses.elements(Responses.members(JsonText.parse(data)).get("Items"));
    } catch (ClientException | SyntaxException _) {
      return;
    }
    assertThat(items).hasSameSizeAs(whole);
    for (int i = 0; i < whole.size(); i++) {
      assertThat(items.get(i)).isEqualTo(Responses.item(whole.get(i)));
    }
  }
}
