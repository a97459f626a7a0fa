package dev.evenkeel.data.model;

/// The API's limits. Each name includes its unit.
///
/// Source:
/// [Quotas](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/ServiceQuotas.html)
public final class Limits {
  public static final int ITEM_BYTES_MAX = 400 * 1024;

  /// Evenkeel's own limit: an item counts as at least its stored bytes divided by this.
  public static final int STORED_BYTES_PER_BYTE = 3;

  /// Evenkeel's own limit on the stored bytes of an item and all its local index entries. With the
  /// old image and the other writes of a batch, they must fit into one record of the log.
  public static final int INDEXED_ITEM_STORED_BYTES_MAX = 1400 * 1024;

  public static final int PARTITION_KEY_BYTES_MAX = 2048;
  public static final int SORT_KEY_BYTES_MAX = 1024;
  public static final int ATTRIBUTE_NAME_BYTES_MAX = 65_535;
  public static final int KEY_NAME_BYTES_MAX = 255;

  /// Maximum nesting depth of a value. Top-level attribute values are at level 1.
  public static final int NESTING_LEVELS_MAX = 32;

  /// Maximum nesting depth of a value that a condition compares an attribute with.
  public static final int SUBSTITUTION_LEVELS_MAX = NESTING_LEVELS_MAX + 1;

  public static final int EXPRESSION_BYTES_MAX = 4096;
  public static final int EXPRESSION_OPERATORS_MAX = 300;
  public static final int IN_OPERANDS_MAX = 100;

  /// Maximum number of values for `IN` in a legacy condition. AWS documents no limit.
  public static final int LEGACY_IN_VALUES_MAX = 100_000;

  public static final int PLACEHOLDER_BYTES_MAX = 255;
  public static final int SUBSTITUTION_BYTES_MAX = 2 * 1024 * 1024;

  /// Maximum data that one Query or Scan reads, before filtering and projection.
  public static final int PAGE_BYTES_MAX = 1024 * 1024;

  public static final int SCAN_SEGMENTS_MAX = 1_000_000;
  public static final int BATCH_GET_KEYS_MAX = 100;
  public static final int BATCH_WRITE_REQUESTS_MAX = 25;
  public static final int STATEMENT_CHARS_MAX = 8192;
  public static final int BATCH_STATEMENTS_MAX = 25;
  public static final int NEXT_TOKEN_CHARS_MAX = 32_768;
  public static final int BATCH_BYTES_MAX = 16 * 1024 * 1024;
  public static final int TRANSACTION_ACTIONS_MAX = 100;
  public static final int TRANSACTION_BYTES_MAX = 4 * 1024 * 1024;
  public static final int REQUEST_TOKEN_CHARS_MAX = 36;
  public static final int BODY_BYTES_MAX = 16 * 1024 * 1024;
  public static final int TABLES_MAX = 2_500;
  public static final int IMPORT_OBJECTS_MAX = 50_000;

  /// AWS's per-table quota of read or write capacity units. Evenkeel does not enforce it on
  /// provisioned capacity.
  public static final long TABLE_UNITS_MAX = 40_000;

  public static final int TABLE_NAME_CHARS_MIN = 3;
  public static final int TABLE_NAME_CHARS_MAX = 255;
  public static final int TABLE_ARN_CHARS_MAX = 1024;
  public static final int LIST_TABLES_MAX = 100;
  public static final int LIST_STREAMS_MAX = 100;
  public static final int DESCRIBE_STREAM_SHARDS_MAX = 100;
  public static final int GET_RECORDS_MAX = 1_000;
  public static final int SHARD_ITERATOR_CHARS_MAX = 2_048;
  public static final int LOCAL_INDEXES_MAX = 5;
  public static final int GLOBAL_INDEXES_MAX = 20;

  public static final int VECTOR_INDEXES_MAX = 5;

  /// The indexes of one table that have their own partitions.
  public static final int PARTITIONED_INDEXES_MAX = GLOBAL_INDEXES_MAX + VECTOR_INDEXES_MAX;

  public static final int VECTOR_DIMENSIONS_MAX = 4_096;
  public static final int INLINE_FILTERS_MAX = 18;
  public static final int SEARCH_RESULTS_MAX = 100;

  /// Maximum number of attributes in a global index's partition key, and likewise in its sort key.
  public static final int GLOBAL_INDEX_KEY_ATTRIBUTES_MAX = 4;

  public static final int PROJECTED_ATTRIBUTES_PER_INDEX_MAX = 20;
  public static final int PROJECTED_ATTRIBUTES_PER_TABLE_MAX = 100;
  public static final int TAGS_MAX = 50;
  public static final int TAG_KEY_CHARS_MAX = 128;
  public static final int TAG_VALUE_CHARS_MAX = 256;

  /// Maximum total size of one partition key's items and index entries, in a table with local
  /// secondary indexes.
  public static final long ITEM_COLLECTION_BYTES_MAX = 10L * 1024 * 1024 * 1024;

  /// Time to Live ignores an expiry time that is older than this, as a likely mistake.
  public static final long EXPIRY_AGE_SECONDS_MAX = 5 * 365 * 86_400L;

  public static final int READ_UNIT_BYTES = 4096;
  public static final int WRITE_UNIT_BYTES = 1024;

  private Limits() {}
}
