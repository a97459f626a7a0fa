package dev.evenkeel.chaos.soak;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.node.AccessClient;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.cluster.Member;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Tables, replicas, indexes, settings and users that come and go under reused names.
record Churn(Region region, Region peer) {
  private static final String TABLE = "temporary";

  /// Fills a table, splits it, replicates it to the peer, and deletes it in both regions.
  void table() throws Exception {
    Calls calls = region.calls();
    History history = new History();
    CheckedTable table = new CheckedTable(region, TABLE, history).create(true);
    table.load("item-", 200);
    calls.ok(
        DynamoClient.ADMIN + "SplitPartition",
        table.named(),
        "ValidationException",
        "ResourceInUseException");
    String replica = "'ReplicaUpdates':[{'%s':{'RegionName':'" + peer.apiName() + "'}}]";
    String listed = "\"RegionName\":\"" + peer.apiName();
    calls.update(TABLE, replica.formatted("Create"), text -> text.contains(listed));
    Guarantee.CONVERGENT.require(
        peer.calls().awaitSettled(TABLE).isPresent(), "an active replica is missing");
    Guarantee.CONVERGENT.require(
        peer.calls().items(TABLE).equals(table.items()), "a new replica in", peer, "is incomplete");
    table.checkItems();
    calls.update(TABLE, replica.formatted("Delete"), text -> !text.contains(listed));
    Guarantee.DELETED.require(
        !peer.calls().awaitSettled(TABLE).isPresent(), "a removed replica stays in", peer);
    table.checkIndexes();
    table.checkStream();
    calls.delete(TABLE);
  }

  /// Adds a global secondary index to a table in use, and removes it.
  void index(CheckedTable table) throws Exception {
    Calls calls = region.calls();
    calls.update(
        table.name,
        """
        'AttributeDefinitions':[{'AttributeName':'s','AttributeType':'S'}],
        'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'extra',
         'Projection':{'ProjectionType':'ALL'},'KeySchema':[{'AttributeName':'s','KeyType':'HASH'}]}}]
        """,
        text -> text.contains("\"extra\""));
    Map<String, String> entries = calls.scan(table.named() + ",'IndexName':'extra'");
    table.history.run(() -> table.view.checkWritten(entries));
    Guarantee.DERIVED.require(
        entries.keySet().stream().filter(key -> key.startsWith(Soak.PERMANENT)).count()
            == Soak.PERMANENT_ITEMS,
        "a new index of",
        table.view,
        "is incomplete");
    calls.update(
        table.name,
        "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'extra'}}]",
        text -> !text.contains("\"extra\""));
  }

  /// Stores a cluster setting, and removes it.
  void setting() throws Exception {
    region.awaitSuccess("config", "set", "shard-lifetime", "30s");
    Calls.until(
        () -> region.calls().ok(DynamoClient.ADMIN + "ListSettings", ""),
        list -> list.toString().contains("\"source\":\"cluster\""));
    region.awaitSuccess("config", "reset", "shard-lifetime");
  }

  /// Creates a user who may read one table, and checks that the key stops working with its
  /// deletion.
  void user(CheckedTable table) throws Exception {
    iam("CreateUser");
    iam(
        "PutUserPolicy",
        "PolicyName",
        "read",
        "PolicyDocument",
        AccessClient.policy(AccessClient.allow("dynamodb:GetItem", "*")));
    AccessClient user = region.access().as(iam("CreateAccessKey"));
    String request = "{%s,'Key':{%s}}".formatted(table.named(), Items.key("any"));
    expect(user, "GetItem", request, "OK");
    expect(user, "DeleteItem", request, "AccessDeniedException");
    for (String key : iam("ListAccessKeys").all("AccessKeyId")) {
      iam("DeleteAccessKey", "AccessKeyId", key);
    }
    iam("DeleteUserPolicy", "PolicyName", "read");
    iam("DeleteUser");
    expect(user, "GetItem", request, "UnrecognizedClientException");
  }

  private void expect(AccessClient user, String operation, String request, String code)
      throws Exception {
    for (Member node : region.members()) {
      await(() -> user.at(URI.create(node.url())).call(operation, request), Set.of(code));
    }
  }

  /// Repeats a request about the user until it has a definite response.
  private AccessClient.Result iam(String action, String... more) throws Exception {
    String[] members =
        Stream.concat(Stream.of("UserName", "visitor"), Stream.of(more)).toArray(String[]::new);
    return await(
        () -> region.access().iam(action, members),
        Set.of("OK", "EntityAlreadyExists", "NoSuchEntity"));
  }

  private static AccessClient.Result await(Supplier<AccessClient.Result> request, Set<String> codes)
      throws Exception {
    return Calls.until(
            () -> Calls.attempt(request),
            sent -> sent.filter(each -> codes.contains(each.code())).isPresent())
        .orElseThrow();
  }
}
