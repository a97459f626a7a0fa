package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.cluster.ClusterClient;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that the tools can read the admin responses of a real node.
@Tag("extended")
class AdminMessagesTest extends NodeCommands {
  @Test
  void scrubAndArchiveCommandsWaitForTheirResults() {
    succeed("create", "places", "city");
    assertThat(succeed("scrub", "places")).contains("0 different, 0 not compared");
    assertThat(succeed("scrub", "--status")).contains("no findings");
    assertThat(succeed("archive", "snapshot")).contains("has a new snapshot");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DescribeSafeToStop", "DescribeUpgrade", "DrainNode"})
  void responseHasAMessage(String operation) throws Exception {
    Target target = new Target(URI.create(endpoint()), "local", null);
    ClusterClient cluster = ClusterClient.of(new DynamoClient(target, Duration.ofSeconds(10)));
    Fields response = cluster.read(operation, "Node", 1, "DryRun", true);
    assertThat(response.text("message")).isNotEmpty();
  }
}
