package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests that every injected bug still applies to the current source. A change that breaks one is
/// then noticed without `make mutants`, which compiles and runs them.
@Tag("extended")
class InjectedBugsFitTest {
  static Stream<InjectedBug> bugs() {
    return Stream.of(
            InjectedBugsTest.bugs(),
            InjectedBugsTest.bugsOfChecksums(),
            DerivedDataBugsTest.bugs(),
            ArchiveBugsTest.bugs().map(ArchiveBugsTest.Mutant::bug),
            Stream.of(AllFeaturesBugsTest.RARE, TransactionBugsTest.RARE),
            AllFeaturesBugsTest.faults().flatMap(fault -> fault.bugs().stream()),
            ControlPlaneBugsTest.faults().flatMap(fault -> fault.bugs().stream()).distinct(),
            GlobalTableBugsTest.bugs().map(GlobalTableBugsTest.Mutant::bug),
            IndexBugsTest.bugs(),
            IndexBugsTest.bugsOfOutages(),
            IndexBugsTest.bugsOfTargets(),
            TransactionBugsTest.bugs(),
            TransactionBugsTest.bugsOfLedgerGrowth(),
            ReplicaBugsTest.bugs().map(ReplicaBugsTest.BugWithFaults::bug),
            ReplicaBugsTest.bugsOfOneHistory().map(ReplicaBugsTest.BugWithTest::bug),
            ReplicaBugsTest.bugsOfOneFact().map(ReplicaBugsTest.BugWithTest::bug),
            PartitionBugsTest.bugs().map(ReplicaBugsTest.BugWithTest::bug),
            SplitBugsTest.bugs().map(ReplicaBugsTest.BugWithTest::bug))
        .flatMap(each -> each);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void bugApplies(InjectedBug bug) {
    assertThat(bug.wrong()).isNotEqualToIgnoringWhitespace(bug.right());
    assertThatCode(() -> MutantLoader.sourceWith(bug)).doesNotThrowAnyException();
  }
}
