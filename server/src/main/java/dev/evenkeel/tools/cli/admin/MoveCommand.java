package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel move`: moves a partition's replica to another node.
@Command(
    name = "move",
    description = "Move a partition's replica to another node and wait until it is done.",
    footer = {
      "",
      "  evenkeel partitions places                 list partitions and their nodes",
      "  evenkeel move 17 --from 1 --to 4",
      "",
      "Ctrl-C stops waiting but does not cancel the move.",
    })
public final class MoveCommand extends FleetCommand {
  @Parameters(index = "0", paramLabel = "PARTITION", description = "Partition number.")
  private String partition = "";

  @Option(
      names = "--from",
      paramLabel = "N",
      required = true,
      description = "Node that currently has the replica.")
  private int from;

  @Option(
      names = "--to",
      paramLabel = "N",
      required = true,
      description = "Node to move the replica to.")
  private int to;

  @Option(
      names = "--no-wait",
      description = "Return immediately. Use 'evenkeel jobs' to track progress.")
  private boolean noWait;

  public MoveCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String operation() {
    return "MovePartition";
  }

  @Override
  protected Map<String, AttributeValue> request() {
    return Map.of(
        "Partition",
        new AttributeValue.S(partition),
        "From",
        AttributeValue.N.of(from),
        "To",
        AttributeValue.N.of(to));
  }

  @Override
  boolean waits() {
    return !noWait;
  }
}
