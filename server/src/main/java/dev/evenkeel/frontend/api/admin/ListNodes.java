package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Lists the cluster's nodes with their location, state and replica counts.
final class ListNodes implements AdminOperation {
  private static final Structure SHAPE = Structure.of("ListNodesInput").build();

  private final Fleet fleet;

  ListNodes(Fleet fleet) {
    this.fleet = fleet;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    JsonOut out = JsonOut.start().array("Nodes");
    for (Fleet.Node node : fleet.nodes()) {
      out.object()
          .number("node", node.number())
          .string("zone", node.zone())
          .string("address", node.address())
          .string("state", node.state())
          .number("replicas", node.replicas())
          .number("leads", node.leads())
          .number("bytes", node.bytes())
          .end();
    }
    return Response.ok(out.endArray());
  }
}
