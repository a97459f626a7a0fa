package dev.evenkeel.tools.gameday.disk;

import java.util.random.RandomGenerator;

/// The relative weights of the possible fates of an unsynced sector in a power loss.
///
/// @param kept the sector reached the disk
/// @param dropped the sector kept its previous contents
/// @param torn only some of its bytes reached the disk
/// @param garbage the sector contains arbitrary bytes
/// @param names whether unsynced directory changes may survive; if so, a prefix of them survives,
///   as in a journaling file system
public record CrashLoss(int kept, int dropped, int torn, int garbage, boolean names) {
  /// All unsynced data is lost.
  public static final CrashLoss EVERYTHING = new CrashLoss(0, 1, 0, 0, false);

  /// The page cache was flushed in time, so only the process's memory is lost.
  public static final CrashLoss NOTHING = new CrashLoss(1, 0, 0, 0, true);

  /// Each sector's fate is chosen at random.
  public static final CrashLoss ARBITRARY = new CrashLoss(4, 4, 1, 1, true);

  public enum Fate {
    KEPT,
    DROPPED,
    TORN,
    GARBAGE
  }

  public Fate draw(RandomGenerator random) {
    int ticket = random.nextInt(kept + dropped + torn + garbage);
    if (ticket < kept) {
      return Fate.KEPT;
    }
    if (ticket < kept + dropped) {
      return Fate.DROPPED;
    }
    return ticket < kept + dropped + torn ? Fate.TORN : Fate.GARBAGE;
  }

  /// Returns how many of the given number of unsynced changes survive.
  public int survivors(int changes, RandomGenerator random) {
    if (!names) {
      return 0;
    }
    return dropped == 0 ? changes : random.nextInt(changes + 1);
  }
}
