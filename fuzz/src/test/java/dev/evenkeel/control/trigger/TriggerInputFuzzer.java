package dev.evenkeel.control.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.evenkeel.fuzz.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Each input serves as a filter and as a function's response.
@Tag("fuzz")
class TriggerInputFuzzer {
  static Stream<byte[]> seeds() {
    return Seeds.of(
        "{'eventName':['INSERT',{'prefix':'MOD'},{'anything-but':['a']},{'wildcard':'I*T'}]}",
        "{'$or':[{'a':[{'exists':false}]},{'dynamodb':{'SizeBytes':[{'numeric':['>',0,'<=',5]}]}}]}",
        "{'batchItemFailures':[{'itemIdentifier':'1'}]}");
  }

  @MethodSource("seeds")
  @FuzzTest
  void anAcceptedFilterCanBeApplied(byte[] data) throws IOException {
    String text = new String(data, UTF_8);
    assertThat(PartialResponse.accepted(List.of(), text)).isIn(-1, 0);
    EventFilter filter;
    try {
      filter = EventFilter.of(List.of(text));
    } catch (IllegalArgumentException _) {
      return;
    }
    for (byte[] record :
        Seeds.of("{'eventName':'INSERT','dynamodb':{'SizeBytes':3,'Keys':{'a':{'L':[{'N':'1'}]}}}}")
            .toList()) {
      var _ = filter.matches(record);
    }
  }
}
