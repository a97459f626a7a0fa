package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.Limits;

/// Returns AWS's default throughput quotas.
///
/// Source:
/// [Quotas](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/ServiceQuotas.html)
final class DescribeLimits implements Operation.Blocking {
  private static final long ACCOUNT_UNITS_MAX = 80_000;
  private static final Structure SHAPE = Structure.of("DescribeLimitsInput").build();

  @Override
  public String name() {
    return "DescribeLimits";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    return Response.ok(
        JsonOut.start()
            .number("AccountMaxReadCapacityUnits", ACCOUNT_UNITS_MAX)
            .number("AccountMaxWriteCapacityUnits", ACCOUNT_UNITS_MAX)
            .number("TableMaxReadCapacityUnits", Limits.TABLE_UNITS_MAX)
            .number("TableMaxWriteCapacityUnits", Limits.TABLE_UNITS_MAX));
  }
}
