package dev.evenkeel.tools.cli.server;

import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/// The option that overrides the check of other nodes' ports.
final class StoppedOption {
  @Option(
      names = "--stopped",
      paramLabel = "NODE",
      split = ",",
      description =
          "Treat this node as stopped, although a proxy accepts connections at its address.")
  Set<Integer> nodes = new TreeSet<>();
}
