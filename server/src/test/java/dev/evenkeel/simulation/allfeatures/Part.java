package dev.evenkeel.simulation.allfeatures;

/// The features that a [Plan] can leave out. Each costs time for as long as a run lasts.
public enum Part {
  TRIGGERS,
  KINESIS,
  VECTORS,

  /// A client follows the shards of each stream.
  SHARD_WATCHERS,

  /// Shards roll over within seconds.
  ROLLOVER,

  /// Scrub can have a cycle within a run, and has one at its end.
  SCRUB,

  /// The regions compare their replicas every few seconds, and not only on request.
  VERIFICATION,

  /// The nodes check the length of their logs twenty times as often as in production.
  QUICK_CHECKPOINTS,

  /// Regions in which no step happens have regional tables too.
  BUSY_PEERS
}
