package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Reports the cluster's health and its problems, with the values that `/status` uses.
record DescribeHealth(Fleet fleet) implements AdminOperation {
  private static final Structure SHAPE = Structure.of("DescribeHealthInput").build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    HealthVerdict verdict = fleet.health();
    JsonOut out = JsonOut.start().string("state", verdict.state().toString()).array("problems");
    verdict.problems().forEach(each -> out.object().string("message", each.message()).end());
    return Response.ok(out.endArray());
  }
}
