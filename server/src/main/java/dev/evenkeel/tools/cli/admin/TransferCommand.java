package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel transfer`: transfers a partition's leadership to another node.
@Command(
    name = "transfer",
    description = "Transfer a partition's leadership to another node that has a replica of it.",
    footer = {
      "",
      "The cluster also rebalances leadership automatically.",
      "It returns leaders to the --leader-zones within seconds."
    })
public final class TransferCommand extends FleetCommand {
  @Parameters(index = "0", paramLabel = "PARTITION", description = "Partition number.")
  private String partition = "";

  @Option(
      names = "--to",
      paramLabel = "N",
      required = true,
      description = "Node that should become the leader.")
  private int to;

  public TransferCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String operation() {
    return "TransferPartition";
  }

  @Override
  protected Map<String, AttributeValue> request() {
    return Map.of("Partition", new AttributeValue.S(partition), "To", AttributeValue.N.of(to));
  }
}
