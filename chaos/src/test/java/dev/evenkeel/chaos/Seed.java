package dev.evenkeel.chaos;

/// The random seed of a test: the `chaos.seed` property if set, otherwise a new seed for each run.
final class Seed {
  private static final String PROPERTY = "chaos.seed";

  private Seed() {}

  static long choose() {
    Long given = Long.getLong(PROPERTY);
    return given != null ? given : System.nanoTime() & 0xffff_ffffL;
  }

  /// Returns the command that reruns a test with this seed, for use in failure messages.
  static String repeat(Class<?> test, long seed) {
    String target =
        test == UpgradeTest.class ? "upgrade-test" : "chaos TESTS=" + test.getSimpleName();
    return "to repeat: make " + target + " SEED=" + seed;
  }
}
