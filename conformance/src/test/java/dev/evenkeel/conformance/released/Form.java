package dev.evenkeel.conformance.released;

/// How a released version was deployed when it wrote a data directory. The names match the archive
/// names.
enum Form {
  /// Three zones in one process, shut down gracefully.
  REGION,
  /// Three zones in one process, killed.
  KILLED,
  /// A single zone.
  SINGLE,
  /// Three processes, each with its own directory.
  NODES,
  /// Two regions in one process, with a global table and an IAM role instead of the usual tables.
  REGIONS,
  /// One process, with a vector index and a trigger instead of the usual tables.
  DERIVED,
  /// One process with an encrypted archive, backups and a schedule instead of the usual tables.
  ENCRYPTED,
  /// Never started; contains only access keys.
  KEYS
}
