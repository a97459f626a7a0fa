package dev.evenkeel.chaos;

import java.util.Collections;
import java.util.List;

/// The configuration of a test cluster.
///
/// @param tables the number of tables that the test will create, not counting indexes
/// @param networks the network of each node
/// @param arguments the extra command-line arguments of each node
/// @param usesVolatileDisks whether each node runs on a disk of [VolatileDisks]
record RegionSetup(
    int tables,
    List<? extends ProcessNetwork> networks,
    List<List<String>> arguments,
    boolean usesVolatileDisks) {
  static RegionSetup plain() {
    int nodes = RegionProcesses.NODES;
    return new RegionSetup(
        1,
        Collections.nCopies(nodes, ProcessNetwork.LOCAL),
        Collections.nCopies(nodes, List.of()),
        false);
  }

  /// Returns a setup with the given number of nodes on the host network, all with the same
  /// arguments.
  static RegionSetup of(int nodes, List<String> arguments) {
    return new RegionSetup(
        1,
        Collections.nCopies(nodes, ProcessNetwork.LOCAL),
        Collections.nCopies(nodes, arguments),
        false);
  }

  RegionSetup withTables(int number) {
    return new RegionSetup(number, networks, arguments, usesVolatileDisks);
  }

  RegionSetup withEach(List<String> more) {
    return with(Collections.nCopies(RegionProcesses.NODES, more));
  }

  RegionSetup in(List<? extends ProcessNetwork> others) {
    return new RegionSetup(tables, others, arguments, usesVolatileDisks);
  }

  RegionSetup with(List<List<String>> more) {
    return new RegionSetup(tables, networks, more, usesVolatileDisks);
  }

  RegionSetup onVolatileDisks() {
    return new RegionSetup(tables, networks, arguments, true);
  }

  /// Returns the minimum number of replicas per node, covering the catalogue, the transaction
  /// ledger and the tables.
  int groups() {
    return 1 + (1 + tables) * ServerProcess.PARTITIONS;
  }
}
