package dev.evenkeel.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Notices a change that breaks a mutant without `make mutants`, which compiles and runs them.
class MutantsFitTest {
  static List<String> suites() {
    return TestSources.classesEndingWith("BugsTest");
  }

  @ParameterizedTest
  @MethodSource("suites")
  void everyPatchAppliesAndEveryCheckExists(String suite) throws ReflectiveOperationException {
    List<Mutant> mutants = MutantSuite.mutantsOf(suite);
    assertThat(mutants).isNotEmpty().allSatisfy(MutantsFitTest::assertFits);
    assertThat(mutants).extracting(Mutant::name).doesNotHaveDuplicates();
  }

  private static void assertFits(Mutant mutant) {
    assertThat(mutant.failure()).isNotBlank();
    assertThat(mutant.patches()).isNotEmpty();
    for (Patch patch : mutant.patches()) {
      assertThat(patch.wrong()).isNotEqualToIgnoringWhitespace(patch.right());
      assertThatCode(patch::apply).doesNotThrowAnyException();
    }
    if (mutant.check() instanceof TestMethod test) {
      assertThatCode(test::resolve).doesNotThrowAnyException();
    }
  }
}
