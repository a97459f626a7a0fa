package dev.evenkeel.simulation.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that every process reports hot keys aggregated over the whole cluster.
@ExtendWith(Silence.class)
@Tag("extended")
class HotKeysOfRegionTest {
  private final Calls calls =
      Calls.start(
          1,
          3,
          1,
          region -> {
            region.addRouter();
            region.addRouter();
          });

  @Test
  void everyNodeAndRouterReportsTheSum() {
    calls.create("tab");
    calls.ok(
        "TagResource",
        """
        {"ResourceArn":"arn:aws:dynamodb:local:000000000000:table/tab",
         "Tags":[{"Key":"evenkeel:throttle","Value":"1"}]}\
        """);
    calls.sleep(3 * Calls.SECOND);
    List<ZonedNode> all = List.copyOf(calls.region.nodes());

    for (ZonedNode node : all) {
      calls.once(node, "GetItem", "{\"TableName\":\"tab\",\"Key\":{\"p\":{\"S\":\"a\"}}}");
    }

    assertThat(all)
        .hasSize(5)
        .map(node -> calls.once(node, "ListHotKeys", "{\"TableName\":\"tab\"}").body())
        .containsOnly("{\"Keys\":[{\"key\":\"a\",\"requests\":5,\"throttled\":5}]}");
  }
}
