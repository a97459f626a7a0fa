package dev.evenkeel.simulation.mutant;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The mutants of one area. The name of a subclass ends in `BugsTest`.
///
/// `-Dmutants.only=REGEX` selects mutants by name. If a seed no longer catches its mutant, the
/// following ones are tried. With `-Dmutants.search=true`, the one that does is saved in the
/// source.
public abstract class MutantSuite {
  protected abstract List<Mutant> mutants();

  protected static Mutant.Draft mutant(String name) {
    return new Mutant.Draft(name, List.of());
  }

  /// See [Check.Simulation].
  protected static Check.Seedable simulation(String name, LongConsumer scenario) {
    return seed -> new Check.Simulation(name, scenario, seed);
  }

  @TestFactory
  Stream<DynamicTest> isCaught() throws IOException {
    Pattern only = Pattern.compile(System.getProperty("mutants.only", ""));
    List<Mutant> selected =
        mutants().stream().filter(each -> only.matcher(each.name()).find()).toList();
    MutantRunner runner = new MutantRunner(getClass(), selected);
    return selected.stream()
        .map(each -> dynamicTest(each.name(), () -> runner.requireCaught(each)));
  }

  static List<Mutant> mutantsOf(String suite) throws ReflectiveOperationException {
    Constructor<? extends MutantSuite> constructor =
        Class.forName(suite).asSubclass(MutantSuite.class).getDeclaredConstructor();
    constructor.setAccessible(true);
    return constructor.newInstance().mutants();
  }
}
