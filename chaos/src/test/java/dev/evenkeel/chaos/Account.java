package dev.evenkeel.chaos;

import java.util.List;
import java.util.Objects;

/// A bank account. Money moves only between accounts of the same set. Each set is spread over all
/// partitions of two tables, so a transfer involves either one or two replication groups.
///
/// @param number from 0 (inclusive) to [#ALL] (exclusive)
record Account(int number) {
  static final int SETS = 20;
  static final int SET_SIZE = 50;
  static final int ALL = SETS * SET_SIZE;
  static final int INITIAL_BALANCE = 100;
  static final List<String> TABLES = List.of("bank-1", "bank-2");

  static Account of(int set, int member) {
    return new Account(set * SET_SIZE + member);
  }

  /// Returns the account that an item represents.
  static Account of(Object item) {
    return new Account(Integer.parseInt((String) require(item, "name", "S")));
  }

  static long balance(Object item) {
    return Long.parseLong((String) require(item, "balance", "N"));
  }

  private static Object require(Object item, String... path) {
    return Objects.requireNonNull(Json.at(item, path), "an account without " + path[0]);
  }

  String table() {
    return TABLES.get(number % TABLES.size());
  }

  /// Returns the `TableName` and `Key` members of a request for this account.
  String tableAndKey() {
    return "\"TableName\": \"%s\", \"Key\": %s".formatted(table(), Table.key(name(), name()));
  }

  private String name() {
    return Integer.toString(number);
  }

  /// Returns the account's initial item as JSON.
  String item() {
    return "{\"owner\": {\"S\": \"%1$s\"}, \"name\": {\"S\": \"%1$s\"}, \"balance\": {\"N\": \"%2$d\"}}"
        .formatted(name(), INITIAL_BALANCE);
  }
}
