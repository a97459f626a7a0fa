package dev.evenkeel.frontend.api;

import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Table;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The places where operations are slower or stricter with `--like-aws`. The defaults are the
/// behaviour without it. A check throws the [ApiException] that AWS would return.
///
/// Thread-safe and non-blocking.
public interface Imitation {
  Imitation NONE = new Imitation() {};

  /// Checks a table that a client is about to create, restore or import.
  default void checkCreation(Table table) {}

  /// Checks a client's change of a table, and returns the state to store.
  default Table checkChange(Table before, Table after) {
    return after;
  }

  /// Records a change that [#checkChange] has allowed and that has succeeded.
  default void onChange(Table before, Table after) {}

  default void onReplicaAdded(Table source, String region) {}

  default void checkDeletion(Table table) {}

  /// Returns how long each transitional status of a Kinesis destination must last.
  default Duration transitionTime() {
    return Duration.ZERO;
  }

  /// Whether Contributor Insights is still being enabled or disabled.
  ///
  /// @param id the ID of the table or global index
  default boolean isChangingInsights(long id) {
    return false;
  }

  /// Whether the table is ready for backups and point-in-time recovery.
  default boolean hasContinuousBackups(Table table) {
    return true;
  }

  /// Checks a table before it is backed up, or before its point-in-time recovery is changed.
  default void checkContinuousBackups(Table table) {}

  /// Returns a backup in the state that clients see.
  default Backup shown(Backup backup) {
    return backup;
  }

  /// Checks a backup before it is restored or deleted.
  default void checkAvailable(Backup backup) {}

  /// Checks the length of an incremental export.
  default void checkExportPeriod(Duration period) {}

  /// Checks an UpdateExpression. Legacy and PartiQL updates do not have this check.
  default void checkUpdateExpression(Update update) {}

  /// Checks the terms of a PartiQL `WHERE` clause that remain beside its key conditions.
  default void checkKeyedFilter(Condition filter, KeySchema keys) {}

  /// Returns what a repeated transaction must have in common with the first, beside its actions.
  ///
  /// @param options the members of the request that only affect the response; `NONE` if absent
  default String tokenScope(Supplier<Stream<String>> options) {
    return "";
  }

  /// Whether an empty page of GetRecords follows each page that has records.
  default boolean hasEmptyPages() {
    return false;
  }
}
