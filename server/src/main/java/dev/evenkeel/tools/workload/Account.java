package dev.evenkeel.tools.workload;

import static dev.evenkeel.tools.cluster.OwnTables.attribute;
import static dev.evenkeel.tools.cluster.OwnTables.item;
import static dev.evenkeel.tools.cluster.OwnTables.number;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cluster.OwnTables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bank account. Money moves only between accounts of the same set. Each set is spread over all
/// partitions of two tables, so a transfer involves either one or two replication groups.
///
/// @param id from 0 (inclusive) to [#ALL] (exclusive)
record Account(int id) {
  static final int SETS = 20;
  static final int SET_SIZE = 50;
  static final int ALL = SETS * SET_SIZE;
  static final int INITIAL_BALANCE = 100;

  static Account of(int set, int member) {
    return new Account(set * SET_SIZE + member);
  }

  /// Returns the account that an item represents.
  static Account of(AttributeValue item) {
    return new Account(Integer.parseInt(attribute(item, OwnTables.SORT_KEY)));
  }

  static long balance(@Nullable AttributeValue item) {
    String balance = attribute(item, "balance");
    if (balance.isEmpty()) {
      throw new Violation("an account has disappeared");
    }
    return Long.parseLong(balance);
  }

  String table(List<String> tables) {
    return tables.get(id % tables.size());
  }

  AttributeValue key() {
    return item(Integer.toString(id), Integer.toString(id));
  }

  AttributeValue initialItem() {
    return item(Integer.toString(id), Integer.toString(id), "balance", number(INITIAL_BALANCE));
  }
}
