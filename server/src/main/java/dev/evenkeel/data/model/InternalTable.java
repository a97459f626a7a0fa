package dev.evenkeel.data.model;

import java.util.UUID;

/// The tables that the cluster creates for itself. They are replicated like any other table, but
/// are not listed, archived or counted against the table quota.
public enum InternalTable {
  /// The items that canaries write and read.
  CANARY("evenkeel.internal.canary"),

  /// The availability of each table in past windows.
  AVAILABILITY("evenkeel.internal.availability"),

  /// The position of each trigger in each shard.
  TRIGGERS("evenkeel.internal.triggers");

  // The attributes that all internal tables have.
  public static final String PARTITION_KEY = "p";
  public static final String SORT_KEY = "s";
  public static final String EXPIRY = "expires";

  /// No random UUID has this prefix. It distinguishes an internal table from a user's table that an
  /// earlier release has created with the same name.
  static final String UUID_PREFIX = "00000000-0000-0000-";

  private final String tableName;

  InternalTable(String tableName) {
    this.tableName = tableName;
  }

  public String tableName() {
    return tableName;
  }

  /// Returns the UUID of an internal table with the given ID.
  public static String uuid(long id) {
    return new UUID(0, id).toString();
  }

  public static boolean isName(String name) {
    return name.equals(CANARY.tableName)
        || name.equals(AVAILABILITY.tableName)
        || name.equals(TRIGGERS.tableName);
  }
}
