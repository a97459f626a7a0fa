package dev.evenkeel.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `evenkeel drain`: moves all replicas off a node.
@Command(
    name = "drain",
    description = "Move all replicas off a node and wait until it is empty.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "Each replica moves within its zone, or to a zone that has no replica of the partition. The node transfers leadership first and keeps serving requests.",
      "Ctrl-C stops waiting but does not cancel the drain.",
    })
final class DrainCommand extends NodeTask {
  @Option(names = "--undo", description = "Cancel the drain, so that the node keeps its replicas and can receive new ones.")
  private boolean undo;

  @Option(names = "--no-wait", description = "Return immediately. Use 'evenkeel jobs' to track progress.")
  private boolean noWait;

  DrainCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  String operation() {
    return undo ? "KeepNode" : "DrainNode";
  }

  @Override
  boolean waits() {
    return !noWait;
  }
}
