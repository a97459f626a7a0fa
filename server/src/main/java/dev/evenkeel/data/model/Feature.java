package dev.evenkeel.data.model;

/// The cluster versions, and what each of them enables.
///
/// A release reads every format up to [#NEWEST]. It stores a format only once the cluster version
/// has reached the version of its feature, so the previous release can still take over. A message
/// that leaves nothing on disk may instead be sent to any peer that supports it.
public enum Feature {
  /// Everything that release 0.2.0 stores and sends.
  BASELINE(2, "partitions, splits and the archive"),

  CLUSTER_IDENTITY(3, "cluster IDs and cluster versions"),
  INDEX_CHECKPOINTS(3, "global index checkpoints"),
  UNBOUNDED_RECORDS(3, "tables and backups with this many partitions"),
  STRICT_START_KEYS(3, "rejecting a start key that no item can follow"),
  LEDGER_SPLITS(3, "a transaction ledger that has been split"),
  ARCHIVE_JOURNAL(3, "archive journals, timelines and audits"),
  SCRUB(3, "scrub"),
  AVAILABILITY(3, "availability history, canaries and stored alarms"),
  ACCESS_CONTROL(3, "IAM users, roles and enforced policies"),
  GLOBAL_TABLES(3, "global tables"),
  TRANSFERS(3, "exports and imports"),
  UNIQUE_EVENT_IDS(3, "globally unique IDs of stream records"),
  STREAM_METADATA(3, "tags and policies on streams"),
  REGION_HISTORY(4, "detecting clones and refilling a region that was put back"),
  SECRET_ROTATION(4, "rotating the cluster secret"),
  QUORUM_RECOVERY(4, "recovery from the loss of a quorum"),
  LOG_CUTS(4, "restores and exports up to a log position"),
  EXTENDED_POLICIES(4, "the condition keys and AWS managed policies that release 0.4.0 adds"),
  ITEM_DELTAS(4, "storing old images as deltas"),
  SESSION_TAGS(4, "session tags"),
  APPLIED_BOUNDS(4, "capacity outside the bounds of a scalable target"),
  TRIGGERS(4, "triggers"),
  VECTOR_INDEXES(4, "vector indexes"),
  DATED_EVENT_IDS(4, "IDs of stream records that stay unique after a copy is put back"),
  REMOVED_KEYS(4, "recording the removal of access keys in the catalogue"),
  JOB_CONTROL(5, "the progress and pace of jobs"),
  ENCRYPTION(5, "encryption"),
  BACKUP_SCHEDULES(5, "backup schedules"),
  RESTORE_SOURCES(5, "restores from other archives"),
  WHOLE_EVENT_IDS(5, "IDs of stream records that depend on the whole change"),
  ARCHIVE_IDENTITY(6, "adopting an archive"),
  DELETION_MARKS(6, "listing, keeping and restoring expired data"),
  KEY_ESCROW(6, "restoring access keys without a master key"),
  CHECKSUM_CHAINS(6, "archived logs that are chained by checksums"),
  ARCHIVE_PROGRESS(6, "reporting what a disaster would lose"),
  STAND_INS(6, "waiting for a failed node before its replicas are rebuilt"),
  CLUSTER_SETTINGS(6, "cluster settings"),
  KINESIS_DESTINATIONS(6, "Kinesis destinations, and queues as failure destinations"),
  BULK_PUTS(6, "bulk puts"),
  SHARD_ROLLOVER(6, "shards that roll over, and unique sequence numbers"),
  LAMBDA_BASIC_POLICY(6, "the policy AWSLambdaBasicExecutionRole"),
  WHOLE_BACKUPS(7, "backups with whole transactions"),
  TOKEN_SCOPES(7, "transaction tokens that cover the whole request"),
  STORED_RECEIVERS(7, "storing alarm receivers as cluster settings");

  /// The version of a cluster that has never been finalized, and the oldest that this release
  /// supports.
  public static final int OLDEST = 2;

  /// The version that every process of a cluster must support. The cluster version may be lower,
  /// but all messages up to this version need no check.
  public static final int PEER_MIN = 5;

  /// The highest version that this release supports. New formats belong to this version.
  public static final int NEWEST = 7;

  private final int version;
  private final String description;

  Feature(int version, String description) {
    this.version = version;
    this.description = description;
  }

  /// Returns the cluster version that introduced the feature.
  public int version() {
    return version;
  }

  public boolean isIn(int clusterVersion) {
    return clusterVersion >= version;
  }

  /// Returns a noun phrase for messages.
  public String description() {
    return description;
  }
}
