package dev.evenkeel.data.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Pins the names and types of the members in released admin responses.
public class GoldenResponsesTest {
  static Stream<String> samples() throws IOException {
    try (InputStream in = GoldenResponsesTest.class.getResourceAsStream("responses.txt")) {
      return new String(requireNonNull(in).readAllBytes(), UTF_8).lines().skip(1);
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void recordReadsAndWritesEveryMember(String line) throws Exception {
    String[] sample = line.split(" ", 2);
    Class<?> type = Class.forName(getClass().getPackageName() + "." + sample[0]);
    AttributeValue.M json = (AttributeValue.M) JsonText.parse(sample[1]);

    Record response = (Record) JsonRecords.read(type, sample[1]);

    assertThat(JsonText.parse(JsonOut.of(response).toText())).isEqualTo(json);
  }

  @Test
  void statusOfThePreviousReleaseHasNumbersAsPartitions() throws Exception {
    String status = samples().findFirst().orElseThrow().split(" ", 2)[1];

    for (int partition : new int[] {0, 17}) {
      String previous =
          status.replace("\"partition\":\"\",\"from\"", "\"partition\":" + partition + ",\"from\"");
      JobList.Job job = JsonRecords.read(StatusReport.class, previous).jobs().getFirst();

      assertThat(job.partition()).isEqualTo(Integer.toString(partition));
      assertThat(job.hasPartition()).isEqualTo(partition > 0);
    }
  }

  /// The members of the status of a node whose archive is up to date.
  public static final String ARCHIVE =
      "'archive':{'behindSeconds':0},'disaster':{'loss':'bounded','lossSeconds':0,'archiveImpaired':false}";

  /// Returns the status of a healthy single node, with some members replaced.
  ///
  /// @param members JSON members, with `'` in place of `"`
  public static String status(String... members) throws IOException, SyntaxException {
    String idle =
        samples().filter(line -> line.contains("\"archive\":{}")).findFirst().orElseThrow();
    Map<String, AttributeValue> status =
        new LinkedHashMap<>(Responses.members(JsonText.parse(idle.split(" ", 2)[1])));
    for (String each : members) {
      status.putAll(Responses.members(JsonText.parse("{" + each.replace('\'', '"') + "}")));
    }
    return JsonText.text(AttributeValue.M.of(status)) + "\n";
  }
}
