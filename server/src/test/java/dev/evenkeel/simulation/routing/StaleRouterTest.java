package dev.evenkeel.simulation.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Once a node reports a table or an index as ACTIVE, no process rejects valid requests for it. A
/// router's view of the catalogue lags the most.
@ExtendWith(Silence.class)
class StaleRouterTest {
  private static final String TABLE = "'TableName':'tab'";
  private static final String QUERY =
      "'KeyConditionExpression':'g = :g','ExpressionAttributeValues':{':g':{'N':'1'}}";

  private final Calls calls = Calls.start(1, 3, 1, ZonedRegion::addRouter);
  private final ZonedNode node = List.copyOf(calls.region.nodes()).getFirst();
  private final ZonedNode router = List.copyOf(calls.region.nodes()).getLast();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "true | Scan " + TABLE + ",'IndexName':'extra'",
        "false | Query " + TABLE + ",'IndexName':'extra'," + QUERY,
        "false | ExecuteStatement 'Statement':'SELECT * FROM tab.extra'"
      })
  void readsANewIndex(boolean seesBackfill, String request) {
    requireIndexIsReadable(createIndex(), request, seesBackfill);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void searchesANewVectorIndex(boolean seesBackfill) {
    requireIndexIsReadable(
        """
        'VectorIndexUpdates':[{'Create':{'IndexName':'extra','Dimensions':1,
         'VectorAttribute':{'AttributeName':'e'},'DistanceFunction':'EUCLIDEAN',
         'Projection':{'ProjectionType':'ALL'}}}]
        """,
        "SearchVectors " + TABLE + ",'IndexName':'extra','TopK':1,'SearchVector':[{'N':'1'}]",
        seesBackfill);
  }

  /// @param seesBackfill whether the router's view is from during the backfill, or from before it
  private void requireIndexIsReadable(String update, String request, boolean seesBackfill) {
    create("p", "S");
    refreshRouter();
    calls.region.call(node, "UpdateTable", json(TABLE + "," + update), _ -> {});
    if (seesBackfill) {
      awaitDescription(body -> body.contains("extra"));
      refreshRouter();
    }
    awaitDescription(body -> body.contains("\"IndexStatus\":\"ACTIVE\""));

    send(router, request);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PutItem " + TABLE + ",'Item':{'g':{'N':'1'}}",
        "BatchWriteItem 'RequestItems':{'tab':[{'PutRequest':{'Item':{'g':{'N':'1'}}}}]}",
        "TransactWriteItems 'TransactItems':[{'Put':{" + TABLE + ",'Item':{'g':{'N':'1'}}}}]",
        "ExecuteTransaction 'TransactStatements':[{'Statement':'DELETE FROM tab WHERE g = 1'}]",
        "BatchExecuteStatement 'Statements':[{'Statement':'DELETE FROM tab WHERE g = 1'}]",
        "BatchExecuteStatement 'Statements':[{'Statement':'SELECT * FROM tab WHERE g = 1'}]",
        "ExecuteTransaction 'TransactStatements':[{'Statement':'SELECT * FROM tab WHERE g = 1'}]",
        "GetItem " + TABLE + ",'Key':{'g':{'N':'1'}}",
        "Query " + TABLE + "," + QUERY
      })
  void usesTheKeyOfARecreatedTable(String request) {
    for (String oldKey : List.of("p", "g")) {
      create(oldKey, "S");
      refreshRouter();
      delete();
      create("g", "N");

      send(router, request);

      delete();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Select':'ALL_ATTRIBUTES'",
        "'ProjectionExpression':'x'",
        "'FilterExpression':'x = :g'"
      })
  void usesTheProjectionOfARecreatedIndex(String member) {
    String indexes =
        ",'GlobalSecondaryIndexes':[{'IndexName':'extra','Projection':{'ProjectionType':'%s'},"
            + key("g")
            + "}]";
    create("g", "N", indexes.formatted("KEYS_ONLY"));
    refreshRouter();
    delete();
    create("g", "N", indexes.formatted("ALL"));
    send(router, "Query " + TABLE + ",'IndexName':'extra'," + QUERY + "," + member);
  }

  @Test
  void enablesASettingThatItsViewStillShowsAsEnabled() {
    String recovery =
        "UpdateContinuousBackups "
            + TABLE
            + ",'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':%b}";
    create("p", "S");
    send(node, recovery.formatted(true));
    refreshRouter();
    send(node, recovery.formatted(false));

    send(router, recovery.formatted(true));

    calls.sleep(2 * Calls.SECOND);
    assertThat(once(node, "DescribeContinuousBackups " + TABLE).body()).doesNotContain("DISABLED");
  }

  @Test
  void ignoresTheKeyOfADeletedIndex() {
    create("p", "S");
    send(node, "UpdateTable " + TABLE + "," + createIndex());
    awaitDescription(body -> body.contains("\"IndexStatus\":\"ACTIVE\""));
    refreshRouter();
    send(
        node,
        "UpdateTable "
            + TABLE
            + ",'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'extra'}}]");
    awaitDescription(body -> !body.contains("extra"));

    send(router, "PutItem " + TABLE + ",'Item':{'p':{'S':'a'},'g':{'S':'not a number'}}");
  }

  /// A batch reports a missing table for each statement, and runs its other statements only once.
  @Test
  void runsABatchOfStatementsOnANewTable() {
    refreshRouter();
    create("g", "N");

    ClientResponse response =
        calls.once(
            router,
            "BatchExecuteStatement",
            """
            {"Statements":[{"Statement":"INSERT INTO tab VALUE {\\u0027g\\u0027:1}"},
                           {"Statement":"INSERT INTO nosuch VALUE {\\u0027g\\u0027:1}"}]}
            """);

    assertThat(response.body())
        .startsWith("{\"Responses\":[{\"TableName\":\"tab\"},{\"Error\"")
        .containsOnlyOnce("ResourceNotFound");
  }

  @Test
  void runsTheValidStatementsOfABatchWhileTheCatalogueCannotBeRead() {
    create("g", "N");
    refreshRouter();
    // The reads of the system group go to a group that nobody leads.
    calls.region.whenReceived(message ->
        message instanceof ReplicaMessage.ReplicaRequest(Request.ReadUpdates read)
                && read.group() == 1
            ? new ReplicaMessage.ReplicaRequest(new Request.ReadUpdates(999, read.since()))
            : message);

    ClientResponse response =
        calls.once(
            router,
            "BatchExecuteStatement",
            """
            {"Statements":[{"Statement":"INSERT INTO tab VALUE {\\u0027g\\u0027:1}"},
             {"Statement":"INSERT INTO nosuch VALUE {\\u0027g\\u0027:1}"}]}
            """);

    assertThat(response.body())
        .startsWith("{\"Responses\":[{\"TableName\":\"tab\"},{\"Error\"")
        .containsOnlyOnce("InternalServerError");
    assertThat(once(router, "Scan " + TABLE + ",'ConsistentRead':true").body())
        .contains("\"Count\":1");
  }

  /// No replica is left to redirect the request, and the child has been split and dropped too.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "PutItem " + TABLE + ",'Item':{'g':{'N':'1'}}",
        "GetItem " + TABLE + ",'Key':{'g':{'N':'1'}}",
        "Scan " + TABLE,
        "TransactWriteItems 'ClientRequestToken':'t','TransactItems':[{'Put':{"
            + TABLE
            + ",'Item':{'g':{'N':'1'}}}}]"
      })
  void followsSplitsWhoseParentsAreGone(String request) {
    create("g", "N");
    refreshRouter();
    router.whenReceived(message ->
        message instanceof ReplicaMessage.ReplicaResponse(MultiReadOutcome.Updates _, _)
            ? new ReplicaMessage.ReplicaResponse(new ReadFailed("the view must stay stale"))
            : message);
    for (String at : List.of("01", "02")) {
      send(node, "SplitPartition " + TABLE + ",'At':'" + at + "'");
    }
    calls.await(() ->
        calls.region.nodes().stream()
            .flatMap(each -> Objects.requireNonNull(each.storage()).replicas().stream())
            .noneMatch(replica -> replica.state().isSplit()));
    router.whenReceived(message -> message);

    send(router, request);
  }

  /// A request for a missing table refreshes the view.
  private void refreshRouter() {
    once(router, "DescribeTable 'TableName':'missing'");
  }

  private void create(String name, String type) {
    create(name, type, "");
  }

  private void create(String name, String type, String more) {
    send(
        node,
        "CreateTable %s,'BillingMode':'PAY_PER_REQUEST',%s,%s"
            .formatted(TABLE, definition(name, type), key(name) + more));
    awaitDescription(body -> body.contains("ACTIVE"));
  }

  private void delete() {
    send(node, "DeleteTable " + TABLE);
    awaitDescription(body -> body.contains("ResourceNotFound"));
  }

  private static String createIndex() {
    return definition("g", "N")
        + ",'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'extra',"
        + "'Projection':{'ProjectionType':'ALL'},"
        + key("g")
        + "}}]";
  }

  private static String definition(String name, String type) {
    return "'AttributeDefinitions':[{'AttributeName':'%s','AttributeType':'%s'}]"
        .formatted(name, type);
  }

  private static String key(String name) {
    return "'KeySchema':[{'AttributeName':'%s','KeyType':'HASH'}]".formatted(name);
  }

  private void awaitDescription(Predicate<String> isWanted) {
    calls.await(() -> isWanted.test(once(node, "DescribeTable " + TABLE).body()));
  }

  private void send(ZonedNode to, String request) {
    ClientResponse response = once(to, request);
    assertThat(response.isOk()).as(response.body()).isTrue();
    assertThat(response.body()).doesNotContain("\"Error\"");
  }

  /// @param request the operation, a space and the members of the body
  private ClientResponse once(ZonedNode to, String request) {
    String[] parts = request.split(" ", 2);
    return calls.once(to, parts[0], json(parts[1]));
  }

  private static String json(String members) {
    return "{" + members.replace('\'', '"') + "}";
  }
}
