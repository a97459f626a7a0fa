package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;

/// Reports the cluster version, the version of each process, and whether a rollback is possible.
record DescribeUpgrade(Upgrades upgrades) implements AdminOperation {
  private static final Structure SHAPE = Structure.of("DescribeUpgradeInput").build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public Response run(Members request) {
    Upgrades.Status status = upgrades.status();
    JsonOut out =
        JsonOut.start()
            .string("clusterId", status.clusterId())
            .number("clusterVersion", status.clusterVersion())
            .number("newestVersion", status.newestVersion())
            .bool("rollbackPossible", status.mayRollBack())
            .array("nodes");
    for (Upgrades.Node node : status.nodes()) {
      out.object()
          .number("node", node.number())
          .string("zone", node.zone())
          .bool("router", node.isRouter())
          .bool("reachable", node.isReachable());
      if (node.version() > 0) {
        out.number("version", node.version());
      }
      out.end();
    }
    return Response.ok(out.endArray().string("message", status.message()));
  }
}
