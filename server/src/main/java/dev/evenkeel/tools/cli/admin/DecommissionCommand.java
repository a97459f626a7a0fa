package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel decommission`: permanently removes a node from the cluster.
@Command(
    name = "decommission",
    description = "Permanently remove a stopped node from the cluster.",
    footer = {
      "",
      "The node's replicas must have been replaced first; check with 'evenkeel nodes'.",
      "The node's number is never reused.",
    })
public final class DecommissionCommand extends SingleNodeCommand {
  @Option(
      names = "--lost",
      description =
          "The node's disk is lost: remove the node even though its replicas have not been replaced.")
  private boolean lost;

  public DecommissionCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String operation() {
    return "DecommissionNode";
  }

  @Override
  protected Map<String, AttributeValue> request() {
    Map<String, AttributeValue> request = new LinkedHashMap<>(super.request());
    request.put("Lost", new AttributeValue.Bool(lost));
    return request;
  }
}
