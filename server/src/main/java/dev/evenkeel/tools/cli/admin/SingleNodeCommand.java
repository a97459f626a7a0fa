package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.Map;
import picocli.CommandLine.Parameters;

/// Base class for commands that act on a single node.
abstract class SingleNodeCommand extends FleetCommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "Node number.")
  private int node;

  SingleNodeCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected Map<String, AttributeValue> request() {
    return Map.of("Node", AttributeValue.N.of(node));
  }
}
