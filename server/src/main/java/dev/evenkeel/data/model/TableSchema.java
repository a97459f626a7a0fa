package dev.evenkeel.data.model;

import java.util.List;
import java.util.regex.Pattern;

/// The table properties that a storage replica needs to store items and local index entries.
///
/// @param id the table ID; never 0 and never reused
/// @param name the table name
/// @param keys the primary key
/// @param localIndexes the local indexes, ordered by number
/// @param partitioning maps keys to partitions; used only to route requests and not known to
///   replicas
public record TableSchema(
    long id,
    String name,
    KeySchema keys,
    List<LocalIndex> localIndexes,
    Partitioning partitioning) {
  private static final Pattern NAME =
      Pattern.compile(
          "[a-zA-Z0-9_.-]{"
              + Limits.TABLE_NAME_CHARS_MIN
              + ","
              + Limits.TABLE_NAME_CHARS_MAX
              + "}");

  public TableSchema {
    localIndexes = List.copyOf(localIndexes);
  }

  /// Creates the schema of a table with a single partition.
  public TableSchema(long id, String name, KeySchema keys, List<LocalIndex> localIndexes) {
    this(id, name, keys, localIndexes, new Partitioning(id, 1));
  }

  /// Returns a copy with `count` initial partitions.
  public TableSchema withPartitionCount(int count) {
    return with(new Partitioning(id, count));
  }

  /// Returns a copy with a different partitioning.
  public TableSchema with(Partitioning next) {
    return new TableSchema(id, name, keys, localIndexes, next);
  }

  /// Whether the string is a valid table name.
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /// Returns the key schemas of the local indexes.
  public List<KeySchema> indexKeys() {
    return localIndexes.stream().map(LocalIndex::keys).toList();
  }
}
