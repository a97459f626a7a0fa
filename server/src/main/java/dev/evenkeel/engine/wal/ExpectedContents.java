package dev.evenkeel.engine.wal;

/// The files that must already exist when a log is opened.
public enum ExpectedContents {
  /// No files are required. The log may be new, or its first run may have crashed early.
  NOTHING,
  /// At least one segment is required. The log was created by a release without range files.
  SEGMENT,
  /// The range file and every segment that it lists are required.
  RANGE
}
