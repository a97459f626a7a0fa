package dev.evenkeel.node;

import java.util.random.RandomGenerator;

/// The partition count of tables in whole-database tests. Defaults to one and can be raised with
/// the system property `tests.partitions`.
public final class TestPartitions {
  private static final int COUNT = Integer.getInteger("tests.partitions", 0);
  private static final int SEVERAL = 3;

  private TestPartitions() {}

  /// Applies the configured partition count to database options.
  public static DatabaseBuilder of(DatabaseBuilder options) {
    return options.withPartitions(Math.max(1, COUNT));
  }

  /// Returns the configured partition count or, if none is set, randomly picks one or several.
  public static int pick(RandomGenerator random) {
    return COUNT > 0 ? COUNT : random.nextBoolean() ? SEVERAL : 1;
  }
}
