package dev.evenkeel.simulation.seeds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Adds up the fresh seeds of all searches, in one row for each commit and scenario.
///
/// @param commit the last commit that has changed the simulated code
record SeedTally(Path file, String commit) {
  private static final String HEADER = "# commit\tscenario\tpassed\tfailed\tpassed in a row";

  /// Saves the result at once, so that an interrupted search loses nothing.
  void add(String scenario, boolean hasPassed) throws IOException {
    List<String> rows =
        new ArrayList<>(Files.exists(file) ? Files.readAllLines(file) : List.of(HEADER));
    String key = commit + "\t" + scenario + "\t";
    String row =
        rows.stream().filter(each -> each.startsWith(key)).findFirst().orElse(key + "0\t0\t0");
    String[] counts = row.substring(key.length()).split("\t", -1);
    long passed = Long.parseLong(counts[0]) + (hasPassed ? 1 : 0);
    long failed = Long.parseLong(counts[1]) + (hasPassed ? 0 : 1);
    long inARow = hasPassed ? Long.parseLong(counts[2]) + 1 : 0;
    rows.remove(row);
    rows.add(key + passed + "\t" + failed + "\t" + inARow);
    Files.write(file, rows.stream().sorted().toList());
  }
}
