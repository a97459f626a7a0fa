package dev.evenkeel.frontend.api.table;

import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.function.Supplier;

/// Returns this server's own address to clients that use endpoint discovery.
final class DescribeEndpoints implements Operation.Blocking {
  private static final long CACHE_MINUTES = 1_440;
  private static final Structure SHAPE = Structure.of("DescribeEndpointsRequest").build();

  private final Supplier<String> address;

  /// @param address the host and port at which clients reach this endpoint
  DescribeEndpoints(Supplier<String> address) {
    this.address = address;
  }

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
            .array("Endpoints")
            .object()
            .string("Address", address.get())
            .number("CachePeriodInMinutes", CACHE_MINUTES)
            .end()
            .endArray());
  }
}
