package dev.evenkeel.replication.storagenode;

/// Limits how much unarchived log a node retains.
///
/// @param segmentsMax the maximum number of log segments; 0 if there is no archive
/// @param rejectsWrites whether client writes are rejected beyond the limit; otherwise the log is
///   truncated, leaving a gap in the archive
public record ArchiveBacklog(int segmentsMax, boolean rejectsWrites) {
  static final ArchiveBacklog NONE = new ArchiveBacklog(0, false);

  boolean isEnabled() {
    return segmentsMax > 0;
  }

  boolean isFull(int segments) {
    return segments > segmentsMax;
  }
}
