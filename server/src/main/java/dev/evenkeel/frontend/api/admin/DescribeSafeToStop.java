package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Reports whether a node can be stopped, or lose its disk, without stopping any replication group.
record DescribeSafeToStop(Fleet fleet) implements AdminOperation {
  private static final Structure.Builder INPUT = Structure.of("DescribeSafeToStopInput");
  private static final Member<Integer> NODE =
      INPUT.required("Node", Shape.integer(1, FleetOperation.NODE_MAX));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    int node = request.need(NODE);
    return response(node, fleet.reasonUnsafeToStop(node));
  }

  /// @param reason null if the node is safe to stop
  static Response response(int node, @Nullable String reason) {
    String message =
        "node " + node + (reason == null ? " is safe to stop" : " is not safe to stop: " + reason);
    return Response.ok(JsonOut.start().bool("safe", reason == null).string("message", message));
  }
}
