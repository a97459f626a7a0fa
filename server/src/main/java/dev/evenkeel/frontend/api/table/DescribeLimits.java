package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Returns AWS's default throughput quotas.
///
/// Source:
/// [Quotas](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/ServiceQuotas.html)
final class DescribeLimits implements Operation.Blocking {
  private static final long ACCOUNT_UNITS_MAX = 80_000;
  private static final Structure SHAPE = Structure.of("DescribeLimitsInput").build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.unscoped();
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
