package dev.evenkeel.simulation.campaign;

import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Injects bugs into streams and TTL one at a time, and checks that the multi-node simulation
/// catches each within a few seeds. See [InjectedBugsTest].
@ExtendWith(Silence.class)
@Tag("extended")
class DerivedDataBugsTest {
  private static final int SEEDS_MAX = 30;
  private static final Set<String> QUICK = Set.of("a record is read twice");

  /// Returns the bugs that are caught within the first few seeds.
  static Stream<InjectedBug> quickBugs() {
    return bugs().filter(bug -> QUICK.contains(bug.name()));
  }

  static Stream<InjectedBug> bugs() {
    return Stream.of(
        new InjectedBug(
            "a new leader loses its partition's schema",
            "replication/partition/WriteEvaluator.java",
            "    schema = appliedSchema;\n",
            "    schema = PartitionSchema.NONE;\n"),
        new InjectedBug(
            "a record is read twice",
            "replication/partition/ChangeRecords.java",
            "byte[] from = StoredKeys.successor(key(group, position));\n    long bytes",
            "byte[] from = key(group, position);\n    long bytes"),
        new InjectedBug(
            "a reader skips records that did not fit in its page",
            "service/stream/StreamReader.java",
            "page.records().isEmpty() ? iterator.after() : page.records().getLast().position();",
            "page.records().isEmpty() ? iterator.after() : ChangePosition.endOf(page.applied());"),
        new InjectedBug(
            "a TTL deletion writes no stream record",
            "replication/partition/CommandBuilder.java",
            "boolean byService = write.change() instanceof ItemWrite.Change.Expire;\n      add(",
            "boolean byService = write.change() instanceof ItemWrite.Change.Expire;\n"
                + "      if (!byService) add("),
        new InjectedBug(
            "TTL deletes an item whose expiration time was extended",
            "replication/partition/CommandBuilder.java",
            "if (renewed || !write.mayChange(before)) {",
            "if ((renewed && before == null) || !write.mayChange(before)) {"));
  }

  /// Runs the scenario for one seed. Invoked through the class loader that contains the injected
  /// bug.
  ///
  /// @return the failure message, or an empty string if the run passed
  static String verdict(long seed) {
    try {
      ZonedScenario.run(seed, new Telemetry());
      return "";
    } catch (AssertionError e) {
      return String.valueOf(e.getMessage());
    }
  }

  @ParameterizedTest
  @MethodSource("quickBugs")
  void isCaughtAtOnce(InjectedBug bug) throws Exception {
    isCaught(bug);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("slow")
  @Tag("mutants")
  void isCaughtWithinSomeSeeds(InjectedBug bug) throws Exception {
    isCaught(bug);
  }

  private static void isCaught(InjectedBug bug) throws Exception {
    BugHunt.requireCaught(bug, DerivedDataBugsTest.class, SEEDS_MAX);
  }
}
