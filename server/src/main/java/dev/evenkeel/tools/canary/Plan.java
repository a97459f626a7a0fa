package dev.evenkeel.tools.canary;

import static java.util.Objects.requireNonNullElse;

import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Transport;
import java.util.List;

/// The keys and endpoints that a canary probes, as described by the cluster.
///
/// @param table empty until the canary table exists
/// @param tableId changes when the table is replaced
/// @param targets one for each node that leads a partition of the table
/// @param nodes the endpoints of the processes that are serving
record Plan(
    String table, long tableId, List<CanaryPlan.Key> targets, List<CanaryPlan.Endpoint> nodes) {
  static final Plan NONE = new Plan("", 0, List.of(), List.of());

  static Plan fetch(Transport transport, Transport.Endpoint from)
      throws ClientException, InterruptedException {
    CanaryPlan plan = transport.read(from, "DescribeCanaries", "Plan", true).as(CanaryPlan.class);
    return new Plan(
        requireNonNullElse(plan.table(), ""),
        requireNonNullElse(plan.tableId(), 0L),
        requireNonNullElse(plan.targets(), List.of()),
        plan.endpoints());
  }
}
