package dev.evenkeel.tools.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.fuzz.Seeds;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("fuzz")
class RawJsonFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "{'Items':[{'a':{'S':'\\u00e9 é'},'n':{'N':'1.5'}},7],'Count':-1e3,'Last':null,'b':true}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void thePartsEqualTheWhole(byte[] data) throws RawJson.InvalidException {
    Map<String, RawJson> members;
    Map<String, AttributeValue> whole;
    try {
      members = new RawJson(data).members();
      whole = Responses.members(new RawJson(data).parse());
    } catch (RawJson.InvalidException _) {
      return;
    }
    for (Map.Entry<String, RawJson> member : members.entrySet()) {
      assertThat(member.getValue().parse()).isEqualTo(whole.get(member.getKey()));
    }
  }
}
