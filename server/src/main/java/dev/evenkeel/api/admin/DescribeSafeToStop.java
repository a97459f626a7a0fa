package dev.evenkeel.api.admin;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import org.jspecify.annotations.Nullable;

/// Reports whether a node can be stopped, or lose its disk, without stopping any replication group.
record DescribeSafeToStop(Fleet fleet) implements Operation.Blocking {
  private static final Structure.Builder INPUT = Structure.of("DescribeSafeToStopInput");
  private static final Member<Integer> NODE =
      INPUT.required("Node", Shape.integer(1, FleetOperation.NODE_MAX));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public String service() {
    return AdminOperations.SERVICE;
  }

  @Override
  public String name() {
    return "DescribeSafeToStop";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    int node = request.need(NODE);
    @Nullable String reason = fleet.whyIndispensable(node);
    String sentence =
        "node " + node + (reason == null ? " is safe to stop" : " is not safe to stop: " + reason);
    return Response.ok(JsonOut.start().bool("safe", reason == null).string("sentence", sentence));
  }
}
