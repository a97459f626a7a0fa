package dev.evenkeel.cli;

import dev.evenkeel.model.AttributeValue;
import java.util.Map;
import picocli.CommandLine.Parameters;

/// Base class for commands that act on a single node.
abstract class NodeTask extends FleetTask {
  @Parameters(index = "0", paramLabel = "NODE", description = "Node number.")
  private int node;

  NodeTask(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  Map<String, AttributeValue> request() {
    return Map.of("Node", AttributeValue.N.of(node));
  }
}
