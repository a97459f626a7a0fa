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
  KEYS,
  /// One process with access keys, cluster settings and a Kinesis destination.
  CONFIGURED,
  /// One process with expired data that is kept, and with a gap from a wrong clock.
  RETAINED,
  /// Three processes after a recovery from one survivor, and a former member.
  RECOVERED,
  /// Three processes after a recovery that was undone.
  UNDONE,
  /// Two regions in one process, one of which was put back and is still being refilled.
  REFILLING,
  /// Three processes that were upgraded from the release before, and never finalized.
  UNFINALIZED
}
