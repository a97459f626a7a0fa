package dev.evenkeel.control.imitation;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.table.TableQuotas;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// AWS's limits on provisioned throughput and on how often a table can change. Every server that
/// enforces capacity also limits decreases, so that quota is not here. Thread-safe.
final class Quotas implements TableQuotas {
  private static final int CLASS_CHANGES_MAX = 2;
  private static final int SWITCHES_MAX = 4;

  /// A replica that was added from the table with this ID.
  private record Copy(long source, String region) {}

  private final String region;
  private final BooleanSupplier isCounting;

  // The changes, by table ID.
  private final RecentEvents<Long> expiryChanges;
  private final RecentEvents<Long> classChanges;
  private final RecentEvents<Long> switchesToOnDemand;

  private final RecentEvents<Copy> copies;

  Quotas(Clock clock, String region, BooleanSupplier isCounting) {
    this.region = region;
    this.isCounting = isCounting;
    this.expiryChanges = new RecentEvents<>(clock, Duration.ofHours(1));
    this.classChanges = new RecentEvents<>(clock, Duration.ofDays(30));
    this.switchesToOnDemand = new RecentEvents<>(clock, Duration.ofDays(1));
    this.copies = new RecentEvents<>(clock, Duration.ofDays(1));
  }

  /// The table and each index have their own limit.
  @Override
  public void checkCreation(Table table) {
    checkUnits(table.settings().capacity());
    table.derivedState().globalIndexes().forEach(index -> checkUnits(index.capacity()));
  }

  @Override
  public Table checkChange(Table before, Table after) {
    checkUnits(after.settings().pending());
    for (TableIndex index : after.derivedState().globalIndexes()) {
      boolean isNew = before.derivedState().index(index.name()) == null;
      checkUnits(isNew ? index.capacity() : index.pending());
    }
    if (changesExpiry(before, after) && expiryChanges.has(before.id())) {
      throw ApiException.validation(
          "Time to live has been modified multiple times within a fixed interval");
    }
    if (changesClass(before, after) && classChanges.count(before.id()) >= CLASS_CHANGES_MAX) {
      throw exceeded(
          "Updates to TableClass are limited to " + CLASS_CHANGES_MAX + " times in 30 day(s).");
    }
    if (switchesToOnDemand(before, after)
        && switchesToOnDemand.count(before.id()) >= SWITCHES_MAX) {
      throw exceeded(
          "Update to PayPerRequest mode are limited to " + SWITCHES_MAX + " times in 1 day(s).");
    }
    return Transitions.begin(before, after);
  }

  @Override
  public void onChange(Table before, Table after) {
    if (!isCounting.getAsBoolean()) {
      return;
    }
    if (changesExpiry(before, after)) {
      expiryChanges.add(before.id());
    }
    if (changesClass(before, after)) {
      classChanges.add(before.id());
    }
    if (switchesToOnDemand(before, after)) {
      switchesToOnDemand.add(before.id());
    }
  }

  @Override
  public void onReplicaAdded(Table source, String target) {
    copies.add(new Copy(source.id(), target));
  }

  /// The source of a replica can be deleted as soon as that replica is gone.
  @Override
  public void checkDeletion(Table table) {
    @Nullable GlobalTable global = table.global();
    if (global != null
        && global.isMember()
        && global.peers().stream()
            .anyMatch(peer -> copies.has(new Copy(table.id(), peer.region())))) {
      throw ApiException.validation(
          "Replica cannot be deleted because it has acted as a source region for new replica(s) being added to the table in the last 24 hours.");
    }
  }

  private static boolean changesExpiry(Table before, Table after) {
    return !Objects.equals(before.derivedState().expiry(), after.derivedState().expiry());
  }

  private static boolean changesClass(Table before, Table after) {
    return !Objects.equals(before.settings().tableClass(), after.settings().tableClass());
  }

  private static boolean switchesToOnDemand(Table before, Table after) {
    @Nullable TableCapacity next = after.settings().pending();
    return next != null
        && next.onDemand()
        && !before.settings().capacity().onDemand()
        && before.settings().pending() == null;
  }

  private void checkUnits(@Nullable TableCapacity capacity) {
    if (capacity != null) {
      checkUnits(capacity.readUnits(), "ReadCapacityUnits");
      checkUnits(capacity.writeUnits(), "WriteCapacityUnits");
    }
  }

  private void checkUnits(long units, String member) {
    if (units > Limits.TABLE_UNITS_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "The requested "
              + member
              + ", "
              + units
              + ", is above the per table maximum for the account in "
              + region
              + ". Per table maximum: "
              + Limits.TABLE_UNITS_MAX
              + ". Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher limits.");
    }
  }

  private static ApiException exceeded(String limit) {
    return ApiException.of(ApiException.Kind.LIMIT_EXCEEDED, "Subscriber limit exceeded: " + limit);
  }
}
