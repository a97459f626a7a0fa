package dev.evenkeel.control.startup;

import dev.evenkeel.platform.environment.Disk;
import java.util.Optional;

/// Rejects a start whose `--archive` is not that of the last start.
///
/// A forgotten or mistyped setting stops the archiving, and makes the cluster look like a clone,
/// which pauses its schedules and triggers. The operator therefore confirms a change by naming the
/// previous location. That confirmation may stay in the settings, because it admits no later
/// change.
///
/// @param archive the location in the settings, as in [Place]
/// @param previous the value of `--previous-archive`, or empty
public record ArchiveChange(String archive, String previous) {
  /// The location of a node without `--archive`.
  public static final String NONE = "none";

  /// Returns why the node must not start. Only reads. Blocks.
  ///
  /// @param hasDefaultArchive whether the data directory holds backups or history, which a node
  ///   with `--archive` would not find
  public Optional<String> refusal(Disk disk, boolean hasDefaultArchive) {
    String before = Place.recordedArchive(disk);
    if (before.isEmpty()
        || before.equals(archive)
        || before.equals(previous)
        || (before.equals(NONE) && !hasDefaultArchive)) {
      return Optional.empty();
    }
    return Optional.of(
        "this data directory last ran "
            + describe(before)
            + ", and now starts "
            + describe(archive)
            + ", where its backups and history may be missing. Correct --archive, or confirm the change with --previous-archive "
            + (before.contains(" ") ? "'" + before + "'" : before));
  }

  /// Records the location for a single process, which has no [Place]. Blocks.
  public void recordWithoutAddress(Disk disk) {
    Place.record(disk, "local", archive);
  }

  private static String describe(String location) {
    return location.equals(NONE) ? "without --archive" : "with the archive " + location;
  }
}
