package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;

/// The procedures of `capacity.md`, on the table [Cluster#ORDERS].
record CapacityChanges(Cluster cluster) {

  private static final String TARGET =
      "'ServiceNamespace':'dynamodb','ResourceId':'table/orders','ScalableDimension':'dynamodb:table:WriteCapacityUnits'";

  /// Throttles the table's client while the table gets more throughput and auto scaling.
  void run() {
    Deployment all = cluster.deployment;
    Calls calls = cluster.calls;
    String table =
        "'ResourceArn':'%s'"
            .formatted(
                Calls.member(calls.ok("DescribeTable", Calls.named(Cluster.ORDERS)), "TableArn"));
    calls.ok(
        "TagResource", "{%s,'Tags':[{'Key':'evenkeel:throttle','Value':'0.3'}]}".formatted(table));
    String units =
        "'ProvisionedThroughput':{'ReadCapacityUnits':100,'WriteCapacityUnits':%d}"
            .formatted(all.random.nextInt(100, 2_500));
    ClientResponse update =
        cluster.definite(
            "UpdateTable",
            "{'TableName':'orders','BillingMode':'PROVISIONED',%s,'GlobalSecondaryIndexUpdates':[{'Update':{'IndexName':'byValue',%s}}]}"
                .formatted(units, units));
    all.note("provisioning: " + update.kind());
    if (update.isOk()) {
      calls.ok(
          "AutoScaling.RegisterScalableTarget",
          "{%s,'MinCapacity':500,'MaxCapacity':3000}".formatted(TARGET));
      cluster.table(Cluster.ORDERS).scaledSince = all.now();
    }
    all.sleepUpTo(4 * Calls.SECOND);
    calls.ok("UntagResource", "{%s,'TagKeys':['evenkeel:throttle']}".formatted(table));
  }

  boolean hasAutoScaling() {
    return cluster
        .calls
        .ok("AutoScaling.DescribeScalableTargets", "{'ServiceNamespace':'dynamodb'}")
        .body()
        .contains("\"table/orders\"");
  }
}
