package dev.evenkeel.chaos;

import java.util.Collections;
import java.util.List;

/// The configuration of a test cluster.
///
/// @param tables the number of tables that the test will create, not counting indexes
/// @param places the network of each node
/// @param arguments the extra command-line arguments of each node
/// @param forgets whether each node runs on a [VolatileDisk]
record RegionSetup(
    int tables, List<? extends Place> places, List<List<String>> arguments, boolean forgets) {
  static RegionSetup plain() {
    int nodes = RegionProcesses.NODES;
    return new RegionSetup(
        1, Collections.nCopies(nodes, Place.HERE), Collections.nCopies(nodes, List.of()), false);
  }

  /// Returns a setup with the given number of nodes on the host network, all with the same
  /// arguments.
  static RegionSetup of(int nodes, List<String> arguments) {
    return new RegionSetup(
        1, Collections.nCopies(nodes, Place.HERE), Collections.nCopies(nodes, arguments), false);
  }

  RegionSetup withTables(int number) {
    return new RegionSetup(number, places, arguments, forgets);
  }

  RegionSetup withEach(List<String> more) {
    return with(Collections.nCopies(RegionProcesses.NODES, more));
  }

  RegionSetup in(List<? extends Place> others) {
    return new RegionSetup(tables, others, arguments, forgets);
  }

  RegionSetup with(List<List<String>> more) {
    return new RegionSetup(tables, places, more, forgets);
  }

  RegionSetup onVolatileDisks() {
    return new RegionSetup(tables, places, arguments, true);
  }

  /// Returns the number of replicas per node, covering the catalogue, the transaction ledger and
  /// the tables.
  int groups() {
    return 1 + (1 + tables) * ServerProcess.PARTITIONS;
  }
}
