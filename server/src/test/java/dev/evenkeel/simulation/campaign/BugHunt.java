package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// Runs seeds with an injected bug until one fails, and prints the seed and the failure as a row of
/// the `make mutants` report.
///
/// The test class must declare `static String verdict(long seed, …)`, which returns the failure
/// message or an empty string. It is invoked through a class loader that contains the bug.
public final class BugHunt {
  private BugHunt() {}

  /// Fails unless one of the first `seedsMax` seeds catches the bug.
  static void requireCaught(InjectedBug bug, Class<?> test, int seedsMax) throws Exception {
    requireCaught(bug, test, 1, seedsMax);
  }

  /// Fails unless a seed in `[first, last]` catches the bug.
  ///
  /// @param more the arguments of `verdict` after the seed
  static void requireCaught(InjectedBug bug, Class<?> test, int first, int last, String... more)
      throws Exception {
    requireCaught(List.of(bug), test, first, last, more);
  }

  /// Injects several bugs together and fails unless a seed catches them. The report uses the first
  /// bug's name.
  ///
  /// @return the failure message
  static String requireCaught(
      List<InjectedBug> bugs, Class<?> test, int first, int last, String... more) throws Exception {
    InjectedBug bug = bugs.getFirst();
    Class<?>[] types = new Class<?>[1 + more.length];
    Arrays.fill(types, String.class);
    types[0] = long.class;
    Method verdict =
        MutantLoader.inject(bugs).loadClass(test.getName()).getDeclaredMethod("verdict", types);
    verdict.setAccessible(true);
    Object[] arguments = new Object[types.length];
    System.arraycopy(more, 0, arguments, 1, more.length);
    long startNanos = System.nanoTime();
    String found = "";
    int seed = first - 1;
    while (found.isEmpty() && seed < last) {
      arguments[0] = (long) ++seed;
      found = String.valueOf(verdict.invoke(null, arguments));
    }
    String by = found.isEmpty() ? "-" : String.valueOf(seed);
    report(bug, String.join(" ", more), by, startNanos, found);
    assertThat(found).as("%s: found by seeds from %d to %d", bug, first, last).isNotEmpty();
    return found;
  }

  /// Fails if every test in the class passes with the bug injected. The class must do all its setup
  /// in its constructor.
  static void requireCaughtByTests(InjectedBug bug, Class<?> tests) throws Exception {
    requireCaughtByTests(bug, tests, _ -> true);
  }

  /// @param isSelected selects the test methods to run, by name
  static void requireCaughtByTests(InjectedBug bug, Class<?> tests, Predicate<String> isSelected)
      throws Exception {
    Class<?> mutant = MutantLoader.inject(bug).loadClass(tests.getName());
    Constructor<?> constructor = mutant.getDeclaredConstructor();
    constructor.setAccessible(true);
    long startNanos = System.nanoTime();
    Method[] methods = mutant.getDeclaredMethods();
    Arrays.sort(methods, Comparator.comparing(Method::getName));
    String failed = "";
    for (Method test : methods) {
      if (test.isAnnotationPresent(Test.class)
          && isSelected.test(test.getName())
          && fails(test, constructor.newInstance())) {
        failed = test.getName();
        break;
      }
    }
    String by = failed.isEmpty() ? "-" : "";
    report(bug, tests.getSimpleName(), by, startNanos, failed);
    assertThat(failed).as("%s: a test of %s that fails", bug, tests.getSimpleName()).isNotEmpty();
  }

  /// Runs a test method and returns whether it failed.
  public static boolean fails(Method test, Object instance) throws IllegalAccessException {
    test.setAccessible(true);
    try {
      test.invoke(instance);
      return false;
    } catch (InvocationTargetException e) {
      return true;
    }
  }

  private static void report(
      InjectedBug bug, String with, String by, long startNanos, String found) {
    System.out.printf(
        "%-64s %-28s %4s %4d s  %s%n",
        bug, with, by, (System.nanoTime() - startNanos) / 1_000_000_000, finding(found));
  }

  /// Returns the first non-blank line of a failure message, without the prefix that describes the
  /// seed.
  private static String finding(String found) {
    return found
        .lines()
        .filter(line -> !line.isBlank())
        .findFirst()
        .orElse("survives")
        .replaceFirst(".*? steps[,:] ", "");
  }
}
