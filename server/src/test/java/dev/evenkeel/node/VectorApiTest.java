package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Uses vector indexes through the API and the CLI of a node with access keys.
class VectorApiTest {
  private static final String INDEX =
      "{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},'Dimensions':3,'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'INCLUDE','NonKeyAttributes':['title']},'SearchSchema':[{'AttributeName':'shop','SearchSchemaElementType':'HASH'},{'AttributeName':'price','SearchSchemaElementType':'INLINE_FILTER'}]}";
  private static final String TABLE =
      "{'TableName':'%s','BillingMode':'PAY_PER_REQUEST','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},{'AttributeName':'shop','AttributeType':'S'},{'AttributeName':'price','AttributeType':'N'}],'VectorIndexes':[%s]}";
  private static final String SEARCH =
      "{'TableName':'things','IndexName':'near','TopK':2,'SearchVector':[{'N':'0'},{'N':'0'},{'N':'0'}],'SearchConditionExpression':'shop = :s','ExpressionAttributeValues':{':s':{'S':'a'}}}";

  @TempDir private static Path data;
  private static KeyedNode node;
  private static AccessClient root;

  @BeforeAll
  static void start() throws Exception {
    node = new KeyedNode(data, "zones=1", "test-controls=true", "index-wait=5000");
    root = node.root();
    root.call("CreateTable", TABLE.formatted("things", INDEX)).ok();
    root.awaitActive("things");
    put("things", "five", "a", "0.1", "3", "4").ok();
    put("things", "one", "a", "9007199254740993", "0", "1").ok();
    put("things", "far", "a", "7", "30", "40").ok();
    put("things", "other", "b", "7", "0", "0").ok();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static AccessClient.Result put(
      String table, String key, String shop, String price, String y, String z) {
    return root.call(
        "PutItem",
        "{'TableName':'%s','Item':{'p':{'S':'%s'},'shop':{'S':'%s'},'price':{'N':'%s'},'title':{'S':'t'},'secret':{'S':'s'},'e':{'L':[{'N':'0'},{'N':'%s'},{'N':'%s'}]}}}"
            .formatted(table, key, shop, price, y, z));
  }

  private static String json(AccessClient.Result result) {
    return result.body().replace('"', '\'');
  }

  private static String search(String from, String to) {
    return json(root.call("SearchVectors", SEARCH.replace(from, to)));
  }

  @Test
  void returnsTheProjectionNearestFirst() {
    assertThat(search("'TopK'", "'ReturnConsumedCapacity':'TOTAL','TopK'"))
        .isEqualTo(
            "{'SearchResults':[{'Item':{'p':{'S':'one'},'price':{'N':'9007199254740993'},'shop':{'S':'a'},'title':{'S':'t'}},'Score':1.0},{'Item':{'p':{'S':'five'},'price':{'N':'0.1'},'shop':{'S':'a'},'title':{'S':'t'}},'Score':5.0}],'ConsumedCapacity':{'VectorSearchRequestBytes':1024.0}}");
    assertThat(search("'TopK':2", "'ProjectionExpression':'e[2],secret','TopK':1"))
        .isEqualTo("{'SearchResults':[{'Item':{'e':{'L':[{'N':'1.0'}]}},'Score':1.0}]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          price = :n | 9007199254740992 | one
          price = :n | 0.10000000000000000001 | five
          NOT price > :n | 7 | five far
          (price IN (:n) OR attribute_not_exists(price)) | 7 | far
          price BETWEEN :n AND :n | 9.9999999999999999999999999999999999999E+125 | ''
          price >= :n | 1E-130 | one five
          """)
  void filtersBeforeTakingTheNearestAndComparesDoubles(String filter, String number, String keys) {
    String response =
        search(
            ":s','ExpressionAttributeValues':{",
            ":s AND %s','ProjectionExpression':'p','ExpressionAttributeValues':{':n':{'N':'%s'},"
                .formatted(filter, number));
    assertThat(response).startsWith("{'SearchResults'");
    assertThat(String.join(" ", new AccessClient.Result(200, response.replace('\'', '"')).all("S")))
        .isEqualTo(keys);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'TopK':2 | 'TopK':101 | is out of valid range. The value must be between 1 and 100 inclusive
          [{'N':'0'}, | [ | Input search vector dimension 2 does not match vector index dimension 3
          [{'N':'0'} | [{'S':'0'} | Search vector contains invalid values
          [{'N':'0'} | [{'N':'0','L':[{'N':'1'}]} | must contain exactly one of
          [{'N':'0'} | [{'N':'1f'} | cannot be converted
          [{'N':'0'} | [{'N':'1e39'} | Search vector contains invalid values
          ,'SearchConditionExpression':'shop = :s','ExpressionAttributeValues':{':s':{'S':'a'}} | "" | must be provided when SearchSchema has a HASH key
          shop = :s | shop = :s AND title = :s | not in SearchSchema. Invalid attribute: title
          shop = :s | shop <> :s | must use = on the HASH attribute, not inside OR or NOT; HASH attribute: shop
          shop = :s | shop = :s OR attribute_exists(price) | must use = on the HASH attribute
          shop = :s | shop = :s AND shop = :s | only one condition on the HASH attribute
          shop = :s | title = :s | must have all HASH attributes in configured SearchSchema
          shop = :s | shop = :s AND price = :s | SearchConditionExpression (S) does not match type in search schema (N)
          shop = :s | begins_with(shop, :s) | not allowed in a search condition; function: begins_with
          shop = :s | shop.a = :s | cannot have conditions on nested attributes
          shop = :s | price = shop | Multiple attribute names used in one condition
          'TopK' | 'ReturnConsumedCapacity':'ODD','TopK' | :'Value 'ODD' at
          'near' | 'none' | does not have the specified index: none
          """)
  void rejectsInvalidSearches(String from, String to, String message) {
    assertThat(search(from, to)).contains("ValidationException", message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'PAY_PER_REQUEST' | 'PROVISIONED','ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1} | only supported for PAY_PER_REQUEST tables
          'Dimensions':3 | 'Dimensions':4097 | Number of dimensions must be between 1 and 4096 inclusive.
          'price','Search | 'cost','Search | One element in SearchSchema is not defined in attribute definitions
          'INLINE_FILTER' | 'HASH' | HASH count less than or equal to 1
          {'AttributeName':'e'} | {'AttributeName':'price'} | must not be in AttributeDefinitions
          """)
  void rejectsInvalidDefinitions(String from, String to, String message) {
    assertThat(json(root.call("CreateTable", TABLE.formatted("invalid", INDEX).replace(from, to))))
        .contains("ValidationException", message);
  }

  @Test
  void checksIndexesAgainstEachOtherAndTheirTable() {
    String six =
        IntStream.range(0, 6)
            .mapToObj(i -> INDEX.replace("near", "near" + i))
            .collect(Collectors.joining(","));
    assertThat(json(root.call("CreateTable", TABLE.formatted("invalid", six))))
        .contains("VectorIndex count exceeds the per-table limit of 5");
    assertThat(
            update(
                "things",
                "'VectorIndexUpdates':[{'Create':%s}]"
                    .formatted(INDEX.replace("near", "wide").replace(":3", ":4"))))
        .contains("must use the same dimensions");
    assertThat(
            update(
                "things",
                "'BillingMode':'PROVISIONED','ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}"))
        .contains("only supported for PAY_PER_REQUEST tables");
    assertThat(update("things", "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'near'}}]"))
        .contains("not a GlobalSecondaryIndex");
    assertThat(json(root.call("Scan", "{'TableName':'things','IndexName':'near'}")))
        .contains("Scan operation not supported on this index type");
    assertThat(json(root.call("DescribeTable", "{'TableName':'things'}")))
        .contains(
            "'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'e'},'Dimensions':3,")
        .doesNotContain("GlobalSecondaryIndexes");
  }

  private static String update(String table, String members) {
    return json(root.call("UpdateTable", "{'TableName':'%s',%s}".formatted(table, members)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          e | {'L':[{'N':'1'}]} | . Invalid size for parameter e, Expected: 3, Actual: 1 IndexName: near
          e | {'NS':['1','2','3']} | . Invalid type for parameter e, Expected: 32-bit floating point number list IndexName: near
          e | {'L':[{'N':'1'},{'N':'1'},{'N':'1e39'}]} | Invalid type for parameter e
          price | {'S':'1'} | Type mismatch for Index Key price
          """)
  void anInvalidWriteChangesNothing(String attribute, String value, String message) {
    String key = "{'TableName':'things','Key':{'p':{'S':'one'}}";
    String before = json(root.call("GetItem", key + "}"));
    String update =
        ",'UpdateExpression':'SET %s = :v','ExpressionAttributeValues':{':v':%s}}"
            .formatted(attribute, value);

    assertThat(json(root.call("UpdateItem", key + update))).contains(message);
    assertThat(
            json(
                root.call(
                    "PutItem",
                    "{'TableName':'things','Item':{'p':{'S':'one'},'%s':%s}}"
                        .formatted(attribute, value))))
        .contains(message);
    String batch =
        "{'RequestItems':{'things':[{'DeleteRequest':{'Key':{'p':{'S':'one'}}}},{'PutRequest':{'Item':{'p':{'S':'two'},'%s':%s}}}]}}"
            .formatted(attribute, value);
    assertThat(json(root.call("BatchWriteItem", batch))).contains(message);
    assertThat(json(root.call("GetItem", key + "}"))).isEqualTo(before);
  }

  @Test
  void aWriteCountsFourBytesForEachDimension() {
    root.call("CreateTable", TABLE.formatted("wide", INDEX.replace(":3", ":500"))).ok();
    String put =
        "{'TableName':'wide','ReturnConsumedCapacity':'INDEXES','Item':{'p':{'S':'a'},'shop':{'S':'a'},'e':{'L':[%s]}}}"
            .formatted(String.join(",", Collections.nCopies(500, "{'N':'0.123456789012345'}")));
    String units =
        "{'ConsumedCapacity':{'TableName':'wide','CapacityUnits':2.0,'Table':{'CapacityUnits':2.0}";

    assertThat(json(root.call("PutItem", put)))
        .isEqualTo(
            units
                + ",'VectorIndexes':{'near':{'VectorWriteRequestBytes':2008.0,'VectorWriteRequestUnits':2008.0}}}}");
    assertThat(json(root.call("PutItem", put))).isEqualTo(units + "}}");
  }

  @Test
  void aRestoreKeepsTheIndexUnlessItIsExcluded() {
    String arn =
        root.call("CreateBackup", "{'TableName':'things','BackupName':'all'}").get("BackupArn");
    Await.until(
        "the backup",
        () ->
            json(root.call("DescribeBackup", "{'BackupArn':'" + arn + "'}"))
                .matches(".*AVAILABLE.*'VectorIndexes'.*"));
    String restore = "{'BackupArn':'" + arn + "','TargetTableName':";
    root.call("RestoreTableFromBackup", restore + "'kept'}").ok();

    assertThat(
            json(
                root.call("RestoreTableFromBackup", restore + "'plain','VectorIndexOverride':[]}")
                    .ok()))
        .doesNotContain("VectorIndexes", "price");
    assertThat(
            json(
                root.call(
                    "RestoreTableFromBackup",
                    restore
                        + "'wrong','VectorIndexOverride':["
                        + INDEX.replace(":3", ":4")
                        + "]}")))
        .contains("does not match");
    Await.until("the restore", () -> search("things", "kept").equals(search("", "")));
  }

  @Test
  void aBackfillSkipsInvalidVectorsAndANameCanBeReused() {
    root.createTable("later", "").ok();
    put("later", "valid", "a", "1", "3", "4").ok();
    root.call(
            "PutItem",
            "{'TableName':'later','Item':{'p':{'S':'invalid'},'shop':{'S':'a'},'e':{'S':'x'}}}")
        .ok();
    for (String function : List.of("EUCLIDEAN", "COSINE")) {
      update(
          "later",
          "'AttributeDefinitions':[{'AttributeName':'shop','AttributeType':'S'},{'AttributeName':'price','AttributeType':'N'}],'VectorIndexUpdates':[{'Create':%s}]"
              .formatted(INDEX.replace("EUCLIDEAN", function)));
      Await.until("the backfill", () -> search("things", "later").contains("Score"));
      assertThat(search("things", "later"))
          .containsOnlyOnce("Item")
          .contains(function.equals("COSINE") ? "'Score':1.0" : "'Score':5.0");
      update("later", "'VectorIndexUpdates':[{'Delete':{'IndexName':'near'}}]");
      Await.until(
          "the deletion",
          () -> !json(root.call("DescribeTable", "{'TableName':'later'}")).contains("price"));
    }
  }

  @Test
  void aPolicyCanRestrictTheHashValue() {
    AccessClient tenant =
        root.newUser(
            "tenant",
            "{'Effect':'Allow','Action':'dynamodb:SearchVectors','Resource':'%sthings/index/near','Condition':{'ForAllValues:StringEquals':{'dynamodb:LeadingKeys':'a'},'Null':{'dynamodb:LeadingKeys':'false'}}}"
                .formatted(AccessClient.TABLE));

    assertThat(tenant.call("SearchVectors", SEARCH).code()).isEqualTo("OK");
    assertThat(tenant.call("SearchVectors", SEARCH.replace("'a'", "'b'")).code())
        .isEqualTo("AccessDeniedException");
  }

  @Test
  void requestedIndexLagHidesNewVectors() {
    root.call("CreateTable", TABLE.formatted("lagging", INDEX)).ok();
    put("lagging", "old", "a", "1", "3", "4").ok();
    assertThat(node.run(root, "fault", "index-lag", "--table", "lagging").status()).isZero();
    put("lagging", "new", "a", "1", "0", "0").ok();

    assertThat(search("things", "lagging")).contains("old").doesNotContain("new");
  }

  @Test
  void theCommandPrintsScoresAndItems() {
    assertThat(
            node.run(
                    root,
                    "search",
                    "things",
                    "[0,3,4]",
                    "--where",
                    "shop = a and price < 8",
                    "--select",
                    "p")
                .text())
        .isEqualTo(
            "{\"score\":0,\"item\":{\"p\":\"five\"}}\n{\"score\":45,\"item\":{\"p\":\"far\"}}\n");
    assertThat(node.run(root, "search", "things", "[0,3,4]").text())
        .contains("--where must be provided");
    assertThat(node.run(root, "tables", "things").text())
        .contains("vector e, 3 dimensions, EUCLIDEAN");
  }

  @Test
  void onlyNumbersAreOrdered() throws Exception {
    root.call("CreateTable", TABLE.formatted("texts", INDEX).replace("'N'", "'S'")).ok();
    root.awaitActive("texts");
    assertThat(
            json(
                root.call(
                    "SearchVectors",
                    SEARCH.replace("things", "texts").replace("= :s", "= :s AND price > :s"))))
        .contains(
            "only on Number (N) attributes; operator: >, attribute: price, attribute type: S");
  }

  @Test
  void anIndexFromTheCommandReturnsEverythingButTheVector() {
    assertThat(
            node.run(root, "create", "notes", "p", "--stream", "--vector", "near=e:3:euclidean")
                .text())
        .isEmpty();
    put("notes", "five", "a", "1", "3", "4").ok();

    assertThat(json(root.call("DescribeTable", "{'TableName':'notes'}")))
        .contains("NEW_AND_OLD_IMAGES");
    assertThat(
            json(
                root.call(
                    "SearchVectors",
                    SEARCH.replace("things", "notes").replaceFirst(",'SearchCondition.*", "}"))))
        .contains("secret", "'Score':5.0")
        .doesNotContain("'e'");
  }
}
