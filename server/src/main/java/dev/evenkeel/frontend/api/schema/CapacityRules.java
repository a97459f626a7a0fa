package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableCapacity.BillingMode;
import dev.evenkeel.data.model.TableCapacity.OnDemandMaximum;
import dev.evenkeel.frontend.api.schema.TableShapes.OnDemand;
import dev.evenkeel.frontend.api.schema.TableShapes.Throughput;
import dev.evenkeel.frontend.api.schema.TableShapes.Warm;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import org.jspecify.annotations.Nullable;

/// Validates the requested capacity of a table or index, using AWS's error messages. An empty
/// OnDemandThroughput or WarmThroughput is treated as absent.
///
/// @param subject how error messages refer to the resource: [#TABLE], or `index` followed by its
///   name
/// @param mode BillingMode
/// @param provisioned ProvisionedThroughput
/// @param maximum OnDemandThroughput
/// @param warm WarmThroughput
public record CapacityRules(
    String subject,
    @Nullable String mode,
    @Nullable Members provisioned,
    @Nullable Members maximum,
    @Nullable Members warm) {
  public static final String TABLE = "table";
  private static final String INVALID = "One or more parameter values were invalid: ";
  static final long UNITS_MAX = 1_000_000_000_000L;
  private static final String INITIAL_THROUGHPUT =
      "initial throughput for OnDemand. See: https://docs.aws.amazon.com/amazondynamodb/latest/"
          + "developerguide/on-demand-capacity-mode.html#on-demand-capacity-mode-initial";
  private static final String CURRENT_WARM =
      "current WarmThroughput, decreasing WarmThroughput is not supported";

  public CapacityRules {
    if (provisioned != null) {
      checkBounds(provisioned.need(Throughput.READS), "ReadCapacityUnits");
      checkBounds(provisioned.need(Throughput.WRITES), "WriteCapacityUnits");
    }
    maximum = unlessEmpty(maximum, OnDemand.READS, OnDemand.WRITES);
    warm = unlessEmpty(warm, Warm.READS, Warm.WRITES);
  }

  private static @Nullable Members unlessEmpty(
      @Nullable Members units, Member<Long> reads, Member<Long> writes) {
    return units == null || units.has(reads) || units.has(writes) ? units : null;
  }

  /// Whether the request specifies any capacity setting.
  public boolean isSpecified() {
    return mode != null || provisioned != null || maximum != null || warm != null;
  }

  /// Returns the requested units per second, or the on-demand default if the request specifies
  /// none.
  TableCapacity.Warm requested() {
    TableCapacity.Warm units =
        provisioned == null
            ? new TableCapacity.Warm(0, 0)
            : new TableCapacity.Warm(
                provisioned.need(Throughput.READS), provisioned.need(Throughput.WRITES));
    return warm == null
        ? provisioned == null ? TableCapacity.Warm.ON_DEMAND : units
        : units.atLeast(
            new TableCapacity.Warm(warm.get(Warm.READS, 0L), warm.get(Warm.WRITES, 0L)));
  }

  /// Checks a table's on-demand maximums against the account quota that `DescribeLimits` reports.
  public void checkQuota(String region) {
    if (maximum != null) {
      checkQuota(maximum.get(OnDemand.READS, 0L), "Read", region);
      checkQuota(maximum.get(OnDemand.WRITES, 0L), "Write", region);
    }
  }

  private static void checkQuota(long units, String kind, String region) {
    if (units > Limits.TABLE_UNITS_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "Subscriber limit exceeded: Requested Max"
              + kind
              + "RequestUnits for OnDemandThroughput for table exceeds TableMax"
              + kind
              + "CapacityUnits of the account in region "
              + region);
    }
  }

  /// Returns the capacity for a new table or index.
  public TableCapacity created() {
    BillingMode chosen = mode == null ? BillingMode.PROVISIONED : BillingMode.valueOf(mode);
    checkNotProvisioned(chosen);
    if (chosen == BillingMode.PAY_PER_REQUEST) {
      return TableCapacity.onDemand(
          maximum(OnDemandMaximum.NONE, subject.equals(TABLE) ? 1 : OnDemandMaximum.UNBOUNDED),
          warm(TableCapacity.Warm.ON_DEMAND, INITIAL_THROUGHPUT, INITIAL_THROUGHPUT));
    }
    if (provisioned == null) {
      throw ApiException.validation(
          INVALID
              + "ReadCapacityUnits and WriteCapacityUnits must both be specified when BillingMode"
              + " is PROVISIONED");
    }
    checkNoMaximum("table BillingMode is PROVISIONED.");
    return provisioned(
        provisioned,
        new TableCapacity.Warm(0, 0),
        "ReadCapacityUnits of ProvisionedThroughput",
        "WriteCapacityUnits of ProvisionedThroughput");
  }

  /// Performs the checks of an update that do not depend on the table's current capacity.
  public void checkChange() {
    if (mode != null && provisioned == null && mode.equals(BillingMode.PROVISIONED.name())) {
      throw ApiException.validation(
          INVALID + "ProvisionedThroughput must be specified when BillingMode is PROVISIONED");
    }
    if (provisioned != null && BillingMode.PAY_PER_REQUEST.name().equals(mode)) {
      throw ApiException.validation(
          INVALID
              + "ProvisionedThroughput cannot be specified when BillingMode is PAY_PER_REQUEST");
    }
  }

  /// Returns the capacity that results from applying the request to `current`.
  public TableCapacity changed(TableCapacity current) {
    BillingMode chosen = mode == null ? current.mode() : BillingMode.valueOf(mode);
    boolean switched = chosen != current.mode();
    checkNotProvisioned(chosen);
    if (chosen == BillingMode.PAY_PER_REQUEST) {
      TableCapacity.Warm base =
          switched ? current.warm().atLeast(TableCapacity.Warm.ON_DEMAND) : current.warm();
      return TableCapacity.onDemand(
          maximum(current.maximum(), OnDemandMaximum.UNBOUNDED), increased(base));
    }
    checkNoMaximum("the table BillingMode is PROVISIONED");
    if (provisioned == null) {
      return TableCapacity.provisioned(
          current.readUnits(), current.writeUnits(), increased(current.warm()));
    }
    TableCapacity next = provisioned(provisioned, current.warm(), CURRENT_WARM, CURRENT_WARM);
    if (!switched && warm == null) {
      checkDifferent(current, next);
    }
    return next;
  }

  private TableCapacity provisioned(
      Members units, TableCapacity.Warm before, String readsFloor, String writesFloor) {
    long reads = units.need(Throughput.READS);
    long writes = units.need(Throughput.WRITES);
    TableCapacity.Warm base = before.atLeast(new TableCapacity.Warm(reads, writes));
    return TableCapacity.provisioned(reads, writes, warm(base, readsFloor, writesFloor));
  }

  private void checkNotProvisioned(BillingMode chosen) {
    if (chosen == BillingMode.PAY_PER_REQUEST && provisioned != null) {
      throw ApiException.validation(
          INVALID
              + "Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when"
              + " BillingMode is PAY_PER_REQUEST");
    }
  }

  /// @param when the end of the message, which differs between CreateTable and UpdateTable
  private void checkNoMaximum(String when) {
    if (maximum != null) {
      throw ApiException.validation(
          INVALID
              + (maximum.has(OnDemand.READS) ? "MaxReadRequestUnits" : "MaxWriteRequestUnits")
              + " for OnDemandThroughput cannot be specified when "
              + when);
    }
  }

  /// @param min the smallest valid value; 0 is never valid, and −1 removes an existing maximum
  private OnDemandMaximum maximum(OnDemandMaximum before, long min) {
    if (maximum == null) {
      return before;
    }
    return new OnDemandMaximum(
        maximum(OnDemand.READS, before.readUnits(), min),
        maximum(OnDemand.WRITES, before.writeUnits(), min));
  }

  private long maximum(Member<Long> member, long before, long min) {
    Long units = maximum == null ? null : maximum.get(member);
    if (units == null) {
      return before;
    }
    if (units < min || units == 0) {
      throw ApiException.validation(
          INVALID
              + "Requested "
              + member.name()
              + " for OnDemandThroughput for "
              + subject.replace("index ", "index : ")
              + " is outside of valid range");
    }
    checkBounds(units, member.name());
    return units;
  }

  private TableCapacity.Warm increased(TableCapacity.Warm base) {
    return warm(base, CURRENT_WARM, CURRENT_WARM);
  }

  /// @param readsFloor how error messages describe the read units of `base`
  private TableCapacity.Warm warm(TableCapacity.Warm base, String readsFloor, String writesFloor) {
    if (warm == null) {
      return base;
    }
    return new TableCapacity.Warm(
        warm(Warm.READS, base.readUnits(), readsFloor),
        warm(Warm.WRITES, base.writeUnits(), writesFloor));
  }

  private long warm(Member<Long> member, long min, String floor) {
    Long units = warm == null ? null : warm.get(member);
    if (units == null) {
      return min;
    }
    if (units < min) {
      throw ApiException.validation(
          INVALID
              + "Requested "
              + member.name()
              + " for WarmThroughput for "
              + subject
              + " is lower than "
              + floor);
    }
    checkBounds(units, member.name());
    return units;
  }

  private void checkDifferent(TableCapacity current, TableCapacity next) {
    if (next.readUnits() == current.readUnits() && next.writeUnits() == current.writeUnits()) {
      throw ApiException.validation(
          "The provisioned throughput for the "
              + subject
              + " will not change. The requested value equals the current value."
              + unchanged("ReadCapacityUnits", current.readUnits())
              + unchanged("WriteCapacityUnits", current.writeUnits())
              + " Refer to the Amazon DynamoDB Developer Guide for current limits and how to"
              + " request higher limits.");
    }
  }

  private String unchanged(String member, long value) {
    return " Current "
        + member
        + " provisioned for "
        + (subject.equals(TABLE) ? "the " : "")
        + subject
        + ": "
        + value
        + ". Requested "
        + member
        + ": "
        + value
        + ".";
  }

  private static void checkBounds(long units, String name) {
    if (units > UNITS_MAX) {
      throw ApiException.validation("Given value " + units + " for " + name + " is out of bounds");
    }
  }
}
