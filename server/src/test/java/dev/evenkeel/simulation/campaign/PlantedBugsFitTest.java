package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that every injected bug still applies to the current source and compiles. A change that
/// breaks one is then noticed without running `make mutants`.
@Tag("extended")
class PlantedBugsFitTest {
  static Stream<PlantedBug> bugs() {
    return Stream.of(
            PlantedBugsTest.bugs(),
            PlantedBugsTest.bugsOfChecksums(),
            DerivedDataBugsTest.bugs(),
            ArchiveBugsTest.bugs(),
            ControlPlaneBugsTest.faults().flatMap(fault -> fault.bugs().stream()).distinct(),
            IndexBugsTest.bugs(),
            TransactionBugsTest.bugs(),
            ReplicaBugsTest.bugs().map(ReplicaBugsTest.Hunted::bug),
            ReplicaBugsTest.bugsOfOneHistory().map(ReplicaBugsTest.Met::bug),
            ReplicaBugsTest.bugsOfOneFact().map(ReplicaBugsTest.Met::bug),
            PartitionBugsTest.bugs().map(ReplicaBugsTest.Met::bug),
            SplitBugsTest.bugs().map(ReplicaBugsTest.Met::bug))
        .flatMap(each -> each);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theBugCompilesInItsPlace(PlantedBug bug) throws IOException {
    String source = Files.readString(MutantLoader.SOURCES.resolve(bug.file()));
    assertThat(bug.plant(source)).isNotEqualTo(source);
    assertThatCode(() -> MutantLoader.plant(bug)).doesNotThrowAnyException();
  }
}
