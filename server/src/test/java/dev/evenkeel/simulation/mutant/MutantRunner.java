package dev.evenkeel.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;

/// Runs each mutant's check without the mutant and with it, and prints a row of the report.
final class MutantRunner {
  private static final boolean SAVES_SEEDS = Boolean.getBoolean("mutants.search");
  private static final Duration SEARCH_MAX = Duration.ofMinutes(10);
  private static final Logger LOGGER = Logger.getLogger("dev.evenkeel");

  private final Class<?> suite;
  private final MutantLoader loader;

  /// The results without a mutant, by check. Many mutants share a check.
  private final Map<String, String> unpatched = new HashMap<>();

  MutantRunner(Class<?> suite, List<Mutant> mutants) throws IOException {
    this.suite = suite;
    this.loader = MutantLoader.of(mutants);
  }

  void requireCaught(Mutant mutant) throws Exception {
    long start = System.nanoTime();
    Check check = mutant.check();
    requirePassesUnpatched(mutant, check);
    String found = runPatched(mutant, check);
    if (!mutant.isExpected(found)) {
      if (!(check instanceof Check.Simulation recorded)) {
        throw new AssertionError(
            "mutant '%s' is not caught by %s%nexpected a failure with: %s%nbut %s"
                .formatted(
                    mutant,
                    check,
                    mutant.failure(),
                    found.isEmpty() ? "the check passed" : "found: " + found));
      }
      check = search(mutant, recorded);
    }
    System.out.printf("%-72s %5.1f s  %s%n", mutant, (System.nanoTime() - start) / 1e9, check);
  }

  private void requirePassesUnpatched(Mutant mutant, Check check) throws Exception {
    if (!unpatched.containsKey(check.toString())) {
      unpatched.put(check.toString(), runIn(loader, mutant, check));
    }
    assertThat(unpatched.get(check.toString())).as("%s fails without a mutant", check).isEmpty();
  }

  /// Any change to the product can shift what a seed does, which says nothing about the check. A
  /// mutant has therefore survived only if the following seeds do not catch it either.
  private Check search(Mutant mutant, Check.Simulation recorded) throws Exception {
    long start = System.nanoTime();
    for (long seed = recorded.seed() + 1;
        System.nanoTime() - start < SEARCH_MAX.toNanos();
        seed++) {
      Check next = recorded.withSeed(seed);
      String found = runPatched(mutant, next);
      System.out.println("  " + next + ": " + found.lines().findFirst().orElse("passes"));
      if (mutant.isExpected(found)) {
        requirePassesUnpatched(mutant, next);
        if (SAVES_SEEDS) {
          Path file = TestSources.fileOf(suite);
          Files.writeString(file, withSeed(Files.readString(file), mutant, seed));
        }
        return next;
      }
    }
    throw new AssertionError("no seed catches '" + mutant + "'; write a scripted test for it");
  }

  /// Returns a suite's source with another seed for the mutant.
  static String withSeed(String source, Mutant mutant, long seed) {
    int at = source.indexOf("\"" + mutant.name() + "\"");
    return source.substring(0, at)
        + source.substring(at).replaceFirst("\\.seed\\(\\d+\\)", ".seed(" + seed + ")");
  }

  private String runPatched(Mutant mutant, Check check) throws Exception {
    return loader.runWith(mutant, classes -> runIn(classes, mutant, check));
  }

  private String runIn(ClassLoader classes, Mutant mutant, Check check) throws Exception {
    long seed = check instanceof Check.Simulation simulation ? simulation.seed() : 0;
    Method run =
        classes
            .loadClass(getClass().getName())
            .getDeclaredMethod("run", String.class, String.class, long.class);
    run.setAccessible(true);
    ClassLoader context = Thread.currentThread().getContextClassLoader();
    boolean wasLogging = LOGGER.getUseParentHandlers();
    Thread.currentThread().setContextClassLoader(classes);
    LOGGER.setUseParentHandlers(false);
    try {
      return (String) run.invoke(null, suite.getName(), mutant.name(), seed);
    } finally {
      LOGGER.setUseParentHandlers(wasLogging);
      Thread.currentThread().setContextClassLoader(context);
    }
  }

  /// Called on the loader's copy of this class, so that the check uses the loader's classes.
  static String run(String suite, String mutant, long seed) throws Exception {
    Check check =
        MutantSuite.mutantsOf(suite).stream()
            .filter(each -> each.name().equals(mutant))
            .findFirst()
            .orElseThrow()
            .check();
    return check instanceof Check.Simulation simulation
        ? simulation.withSeed(seed).run()
        : check.run();
  }
}
