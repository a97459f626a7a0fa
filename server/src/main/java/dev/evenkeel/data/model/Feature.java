package dev.evenkeel.data.model;

/// The formats that the newest cluster version adds.
///
/// A release runs at two cluster versions: its own, and that of the previous release. It stores a
/// new format only once the cluster has the newer version, so that the previous release can still
/// take over. It reads the formats of all releases.
public enum Feature {
  WHOLE_BACKUPS("backups with whole transactions"),
  TOKEN_SCOPES("transaction tokens that cover the whole request"),
  OVERLAPPED_BEGIN("transactions in three round trips"),
  STORED_RECEIVERS("storing alarm receivers as cluster settings");

  /// The version of data that records none: that of a cluster which was never finalized.
  public static final int UNRECORDED = 2;

  /// The previous release's version. Older data is migrated to it at startup.
  public static final int OLDEST = 6;

  /// This release's version.
  public static final int NEWEST = 7;

  /// What an operator can do with a cluster whose version is below [#OLDEST].
  public static final String MIGRATION_ADVICE =
      "Run release 0.6.0 on every node, and run 'evenkeel upgrade finalize' first. Or stop all"
          + " processes and start them with the new release, which cannot be rolled back (see"
          + " Upgrades in the manual)";

  private final String description;

  Feature(String description) {
    this.description = description;
  }

  /// Returns a noun phrase for messages.
  public String description() {
    return description;
  }
}
