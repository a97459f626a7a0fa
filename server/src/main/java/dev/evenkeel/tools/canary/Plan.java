package dev.evenkeel.tools.canary;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import java.util.List;
import java.util.Map;

/// The keys and endpoints that a canary probes, as described by the cluster.
///
/// @param table empty until the canary table exists
/// @param tableId changes when the table is replaced
/// @param targets one for each node that leads a partition of the table
/// @param nodes the endpoints of the processes that are serving
record Plan(String table, long tableId, List<Key> targets, List<Node> nodes) {
  static final Plan NONE = new Plan("", 0, List.of(), List.of());

  /// A partition key, and the node that leads its partition.
  record Key(String value, int leader) {}

  /// @param isShared whether other machines can use the endpoint
  record Node(int number, Transport.Endpoint endpoint, boolean isShared) {}

  static Plan fetch(Transport transport, Transport.Endpoint from)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> plan =
        transport.call(
            from, DynamoClient.ADMIN + "DescribeCanaries", JsonText.object("Plan", true));
    return new Plan(
        Responses.text(plan.get("table")),
        Responses.number(plan.get("tableId")),
        Responses.objects(plan.get("targets")).stream()
            .map(each ->
                new Key(
                    Responses.text(each.get("key")), (int) Responses.number(each.get("leader"))))
            .toList(),
        Responses.objects(plan.get("endpoints")).stream().map(Plan::node).toList());
  }

  private static Node node(Map<String, AttributeValue> node) {
    return new Node(
        (int) Responses.number(node.get("node")),
        new Transport.Endpoint(
            Responses.text(node.get("url")), Responses.text(node.get("certificate"))),
        Responses.isTrue(node.get("shared")));
  }
}
