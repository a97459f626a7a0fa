package dev.evenkeel.simulation.mutant;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SmallLimits;
import dev.evenkeel.simulation.allfeatures.AllFeaturesScenario;
import dev.evenkeel.simulation.allfeatures.Plan;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// The program behind `make time-to-catch`. Cheaper seeds are no gain if they find less, so it
/// measures how long fresh seeds take to fail on each mutant of the all-features simulation.
final class TimeToCatch {
  private static final String SUITE = "dev.evenkeel.simulation.allfeatures.AllFeaturesBugsTest";

  private TimeToCatch() {}

  /// @param arguments the seconds after which a mutant has escaped, and `full` for only full plans
  static void main(String[] arguments) throws Exception {
    long nanosMax = Long.parseLong(arguments[0]) * 1_000_000_000;
    boolean isFull = List.of(arguments).contains("full");
    List<Mutant> mutants =
        MutantSuite.mutantsOf(SUITE).stream()
            .filter(each -> each.check() instanceof Check.Simulation)
            .toList();
    MutantLoader loader = MutantLoader.of(mutants);
    Silence.begin();
    for (Mutant mutant : mutants) {
      long start = System.nanoTime();
      String found = "";
      int seeds = 0;
      for (; found.isEmpty() && System.nanoTime() - start < nanosMax; seeds++) {
        found = loader.runWith(mutant, classes -> runIn(classes, isFull));
      }
      System.out.printf(
          "%-60s %5d s %4d seeds  %.120s%n",
          mutant,
          (System.nanoTime() - start) / 1_000_000_000,
          seeds,
          found.lines().findFirst().orElse("ESCAPED"));
    }
    System.exit(0);
  }

  private static String runIn(ClassLoader classes, boolean isFull) throws Exception {
    Method run =
        classes.loadClass(TimeToCatch.class.getName()).getDeclaredMethod("run", boolean.class);
    run.setAccessible(true);
    Thread.currentThread().setContextClassLoader(classes);
    return (String) run.invoke(null, isFull);
  }

  /// Called on the loader's copy of this class.
  static String run(boolean isFull) {
    long seed = ThreadLocalRandom.current().nextLong(1L << 40);
    try {
      AllFeaturesScenario.run(isFull ? Plan.full(seed) : Plan.of(seed), SmallLimits.draw(seed));
      return "";
    } catch (AssertionError e) {
      return seed + ": " + e.getMessage();
    }
  }
}
