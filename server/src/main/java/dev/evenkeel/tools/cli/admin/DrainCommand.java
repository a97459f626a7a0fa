package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.tools.cli.shell.CommandContext;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel drain`: moves all replicas off a node.
@Command(
    name = "drain",
    description = "Move all replicas off a node and wait until it is empty.",
    footer = {
      "",
      "Each replica moves within its zone, or to a zone that has no replica of the partition. The node transfers leadership first and keeps serving requests.",
      "Ctrl-C stops waiting but does not cancel the drain.",
    })
public final class DrainCommand extends SingleNodeCommand {
  @Option(
      names = "--undo",
      description =
          "Cancel the drain, so that the node keeps its replicas and can receive new ones.")
  private boolean undo;

  @Option(
      names = "--no-wait",
      description = "Return immediately. Use 'evenkeel jobs' to track progress.")
  private boolean noWait;

  public DrainCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String operation() {
    return undo ? "KeepNode" : "DrainNode";
  }

  @Override
  boolean waits() {
    return !noWait;
  }
}
