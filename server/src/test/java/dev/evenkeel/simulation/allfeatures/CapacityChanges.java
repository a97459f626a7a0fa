package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.simulation.control.Calls;

/// The procedures of `capacity.md`, on [Cluster#PLAIN], because a table with a vector index cannot
/// be provisioned.
record CapacityChanges(Cluster cluster) {

  private static final String TARGET =
      "'ServiceNamespace':'dynamodb','ResourceId':'table/plain','ScalableDimension':'dynamodb:table:WriteCapacityUnits'";

  /// Throttles the clients of [Cluster#ORDERS] while the table gets more throughput and auto
  /// scaling.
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
    boolean isAccepted =
        cluster.change(
            Cluster.PLAIN,
            "UpdateTable",
            "{'TableName':'plain','BillingMode':'PROVISIONED',%s,'GlobalSecondaryIndexUpdates':[{'Update':{'IndexName':'byValue',%s}}]}"
                .formatted(units, units));
    if (isAccepted) {
      calls.untilOk("DescribeTable", Calls.named(Cluster.PLAIN), "\"ReadCapacityUnits\":100");
      calls.ok(
          "AutoScaling.RegisterScalableTarget",
          "{%s,'MinCapacity':500,'MaxCapacity':3000}".formatted(TARGET));
      Guarantee.DURABLE.require(hasAutoScaling(), "a scalable target is not registered");
      cluster.table(Cluster.PLAIN).scaledSince = all.now();
    }
    all.sleepUpTo(4 * Calls.SECOND);
    calls.ok("UntagResource", "{%s,'TagKeys':['evenkeel:throttle']}".formatted(table));
  }

  boolean hasAutoScaling() {
    return cluster
        .calls
        .ok("AutoScaling.DescribeScalableTargets", "{'ServiceNamespace':'dynamodb'}")
        .body()
        .contains("\"table/plain\"");
  }
}
