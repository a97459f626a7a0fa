package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSettings;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Limits how often provisioned throughput can be decreased. The table and each index are counted
/// separately.
public final class DecreaseQuota {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern(
              "EEEE, MMMM d, yyyy 'at' h:mm:ss a 'Coordinated Universal Time'", Locale.US)
          .withZone(ZoneOffset.UTC);

  private DecreaseQuota() {}

  /// @param table the table with its pending capacity changes
  /// @throws ApiException a LimitExceededException if a decrease exceeds the quota
  public static void check(Table table, long nowMillis) {
    TableSettings settings = table.settings();
    check(settings.capacity(), settings.pending(), settings.history(), nowMillis);
    for (TableIndex index : table.derivedState().globalIndexes()) {
      check(index.capacity(), index.pending(), index.history(), nowMillis);
    }
  }

  private static void check(
      TableCapacity now,
      @Nullable TableCapacity next,
      TableSettings.History history,
      long nowMillis) {
    if (next != null && now.exceeds(next) && !history.mayDecrease(nowMillis)) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "Subscriber limit exceeded: Provisioned throughput decreases are limited within a given"
              + " UTC day. After the first 4 decreases, each subsequent decrease in the same UTC"
              + " day can be performed at most once every 3600 seconds. Number of decreases today: "
              + history.decreasesOn(nowMillis)
              + ". Last decrease at "
              + TIME.format(Instant.ofEpochMilli(history.lastDecreaseMillis()))
              + ". Next decrease can be made at "
              + TIME.format(Instant.ofEpochMilli(history.nextDecreaseMillis())));
    }
  }
}
