package dev.evenkeel.tools.cli.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaLinesTest {
  @ParameterizedTest
  @ValueSource(strings = {"problem", "verifying", "damaged", "replicas"})
  void aMissingMemberIsNotTakenForGoodNews(String member) {
    Map<String, AttributeValue> table =
        new HashMap<>(
            JsonText.object(
                    "table",
                    "t",
                    "status",
                    "ACTIVE",
                    "problem",
                    "",
                    "verifying",
                    false,
                    "damaged",
                    0,
                    "replicas",
                    List.of())
                .values());
    table.remove(member);
    assertThatThrownBy(() -> ReplicaLines.parse(new Fields("DescribeReplicas", table)))
        .hasMessageContaining("'" + member + "' is missing");
  }
}
