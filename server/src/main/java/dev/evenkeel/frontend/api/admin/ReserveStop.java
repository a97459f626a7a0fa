package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.time.Duration;

/// Gives a node the exclusive permission to stop, if it is safe to stop. Zero seconds end the
/// permission.
record ReserveStop(Fleet fleet) implements AdminOperation {
  private static final Structure.Builder INPUT = Structure.of("ReserveStopInput");
  private static final Member<Integer> NODE =
      INPUT.required("Node", Shape.integer(1, FleetOperation.NODE_MAX));
  private static final Member<Integer> SECONDS =
      INPUT.required("Seconds", Shape.integer(0, 86_400));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    int node = request.need(NODE);
    Duration duration = Duration.ofSeconds(request.need(SECONDS));
    if (duration.isZero()) {
      fleet.cancelStop(node);
      return Response.ok(
          JsonOut.start()
              .bool("safe", false)
              .string("message", "node " + node + " has no permission to stop"));
    }
    return DescribeSafeToStop.response(node, fleet.reserveStop(node, duration));
  }
}
