package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests creating, reading and deleting global secondary indexes through the API.
final class GlobalIndexTest {
  private static final String INVALID =
      "ValidationException: One or more parameter values were invalid: ";

  @RegisterExtension final TestDatabase database = new TestDatabase();

  private static String key(String attributes) {
    StringBuilder schema = new StringBuilder();
    for (String attribute : attributes.split(" ", -1)) {
      String[] part = attribute.split("/", -1);
      schema
          .append(schema.isEmpty() ? "" : ",")
          .append("{'AttributeName':'")
          .append(part[0])
          .append("','KeyType':'")
          .append(part[1].equals("h") ? "HASH" : "RANGE")
          .append("'}");
    }
    return "'KeySchema':[" + schema + "]";
  }

  private static String index(String name, String attributes, String projection) {
    return "{'IndexName':'"
        + name
        + "',"
        + key(attributes)
        + ",'Projection':{'ProjectionType':"
        + projection
        + "}}";
  }

  private static String definitions(String attributes) {
    StringBuilder all = new StringBuilder();
    for (String attribute : attributes.split(" ", -1)) {
      String[] part = attribute.split(":", -1);
      all.append(all.isEmpty() ? "" : ",")
          .append("{'AttributeName':'")
          .append(part[0])
          .append("','AttributeType':'")
          .append(part[1])
          .append("'}");
    }
    return "'AttributeDefinitions':[" + all + "]";
  }

  private void create(String definitions, String... indexes) {
    database.ok(
        "CreateTable",
        "'BillingMode':'PAY_PER_REQUEST',"
            + definitions(definitions)
            + ","
            + key("pk/h")
            + ",'GlobalSecondaryIndexes':["
            + String.join(",", indexes)
            + "]");
    database.awaitDescribed("'TableStatus':'ACTIVE'");
  }

  private void put(String attributes) {
    database.ok("PutItem", "'Item':{" + attributes + "}");
  }

  private static String query(String index, String condition, String values) {
    return "'IndexName':'"
        + index
        + "','KeyConditionExpression':'"
        + condition
        + "','ExpressionAttributeValues':{"
        + values
        + "}";
  }

  private static String items(int count, String items) {
    return "{'Items':[" + items + "],'Count':" + count + ",'ScannedCount':" + count + "}";
  }

  @Test
  void entriesTrackItemChanges() {
    create("pk:S g:S", index("by-g", "g/h", "'ALL'"));
    put("'pk':{'S':'1'},'g':{'S':'a'},'v':{'S':'x'}");
    put("'pk':{'S':'2'},'g':{'S':'a'}");
    put("'pk':{'S':'3'},'v':{'S':'in no index'}");
    String both = query("by-g", "g = :g", "':g':{'S':'a'}");
    database.awaitResponse(
        "Query",
        both + ",'Limit':1,'Select':'COUNT'",
        "{'Count':1,'ScannedCount':1,'LastEvaluatedKey':{'g':{'S':'a'},'pk':{'S':'1'}}}");
    database.awaitResponse("Query", both + ",'Select':'COUNT'", "{'Count':2,'ScannedCount':2}");
    database.ok(
        "UpdateItem",
        "'Key':{'pk':{'S':'1'}},'UpdateExpression':'SET g = :b','ExpressionAttributeValues':{':b':{'S':'b'}}");
    database.ok("DeleteItem", "'Key':{'pk':{'S':'2'}}");
    database.awaitResponse("Query", both, items(0, ""));
    database.awaitResponse(
        "Query",
        query("by-g", "g = :g", "':g':{'S':'b'}"),
        items(1, "{'g':{'S':'b'},'pk':{'S':'1'},'v':{'S':'x'}}"));
    assertThat(database.ok("Scan", "'IndexName':'by-g'"))
        .isEqualTo(items(1, "{'g':{'S':'b'},'pk':{'S':'1'},'v':{'S':'x'}}"));
  }

  @Test
  void resumesFromExclusiveStartKey() {
    create("pk:S g:S s:N", index("by-g", "g/h s/r", "'KEYS_ONLY'"));
    for (int i = 0; i < 5; i++) {
      put("'pk':{'S':'" + i + "'},'g':{'S':'a'},'s':{'N':'7'}");
    }
    String all = query("by-g", "g = :g AND s BETWEEN :s AND :s", "':g':{'S':'a'},':s':{'N':'7'}");
    database.awaitResponse("Query", all + ",'Select':'COUNT'", "{'Count':5,'ScannedCount':5}");
    String start = ",'ExclusiveStartKey':{'g':{'S':'a'},'s':{'N':'7'},'pk':{'S':'2'}}";
    assertThat(database.ok("Query", all + start))
        .isEqualTo(
            items(
                2,
                "{'g':{'S':'a'},'pk':{'S':'3'},'s':{'N':'7'}},{'g':{'S':'a'},'pk':{'S':'4'},'s':{'N':'7'}}"));
    assertThat(database.ok("Query", all + start + ",'ScanIndexForward':false,'Select':'COUNT'"))
        .isEqualTo("{'Count':2,'ScannedCount':2}");
    assertThat(database.rejection("Query", all + ",'ExclusiveStartKey':{'g':{'S':'a'}}"))
        .isEqualTo("ValidationException: The provided starting key is invalid");
  }

  @Test
  void multiAttributeKeysAreMatchedLeftToRight() {
    create(
        "pk:S a:S b:N c:S d:N",
        index("wide", "a/h b/h c/r d/r", "'INCLUDE','NonKeyAttributes':['v']"));
    put(
        "'pk':{'S':'1'},'a':{'S':'x'},'b':{'N':'1'},'c':{'S':'m'},'d':{'N':'5'},'v':{'S':'!'},'w':{'S':'?'}");
    put("'pk':{'S':'2'},'a':{'S':'x'},'b':{'N':'1'},'c':{'S':'n'},'d':{'N':'4'}");
    put("'pk':{'S':'3'},'a':{'S':'x'},'b':{'N':'2'},'c':{'S':'m'},'d':{'N':'5'}");
    put("'pk':{'S':'4'},'a':{'S':'x'},'b':{'N':'1'},'c':{'S':'m'}");
    String values = "':a':{'S':'x'},':b':{'N':'1'}";
    database.awaitResponse(
        "Query",
        query("wide", "a = :a AND b = :b", values) + ",'Select':'COUNT'",
        "{'Count':2,'ScannedCount':2}");
    assertThat(
            database.ok(
                "Query",
                query(
                    "wide",
                    "a = :a AND b = :b AND c = :c AND d > :d",
                    values + ",':c':{'S':'m'},':d':{'N':'4'}")))
        .isEqualTo(
            items(
                1,
                "{'a':{'S':'x'},'b':{'N':'1'},'c':{'S':'m'},'d':{'N':'5'},'pk':{'S':'1'},'v':{'S':'!'}}"));
    assertThat(database.rejection("Query", query("wide", "a = :a", "':a':{'S':'x'}")))
        .isEqualTo(
            "ValidationException: HASH key attributes b must have equality conditions specified in the query");
    assertThat(
            database.rejection(
                "Query", query("wide", "a = :a AND b = :b AND d = :d", values + ",':d':{'N':'4'}")))
        .isEqualTo(
            "ValidationException: RANGE key attributes c must have equality conditions specified in"
                + " the query because a condition is present on key attribute d");
    assertThat(
            database.rejection(
                "Query",
                query(
                    "wide",
                    "a = :a AND b = :b AND c > :c AND d = :d",
                    values + ",':c':{'S':'m'},':d':{'N':'4'}")))
        .endsWith("because a condition is present on key attribute d");
    String equal = "'%s':{'ComparisonOperator':'EQ','AttributeValueList':[{'%s':'%s'}]}";
    String keys =
        String.join(
            ",",
            equal.formatted("a", "S", "x"),
            equal.formatted("b", "N", "1"),
            equal.formatted("c", "S", "m"),
            equal.formatted("d", "N", "5"));
    assertThat(
            database.ok(
                "Query", "'IndexName':'wide','Select':'COUNT','KeyConditions':{" + keys + "}"))
        .isEqualTo("{'Count':1,'ScannedCount':1}");
    String half = "x".repeat(1025);
    assertThat(
            database.rejection(
                "Query",
                query(
                    "wide",
                    "a = :a AND b = :b",
                    "':a':{'S':'" + half + half + "'},':b':{'N':'1'}")))
        .endsWith("Size of hashkey has exceeded the maximum size limit of2048 bytes");
  }

  @Test
  void rejectsOversizedKeyValues() {
    create("pk:S g:S s:S", index("by-g", "g/h s/r", "'ALL'"));
    String value = "':g':{'S':'" + "x".repeat(2049) + "'}";
    assertThat(database.rejection("Query", query("by-g", "g = :g", value)))
        .endsWith("Size of hashkey has exceeded the maximum size limit of2048 bytes");
    String sort = "':g':{'S':'x'},':s':{'S':'" + "x".repeat(1025) + "'}";
    assertThat(database.rejection("Query", query("by-g", "g = :g AND s < :s", sort)))
        .endsWith("Aggregated size of all range keys has exceeded the size limit of 1024 bytes");
    assertThat(
            database.rejection(
                "PutItem", "'Item':{'pk':{'S':'a'},'g':{'S':'" + "x".repeat(2049) + "'}}"))
        .endsWith(
            "Size limit exceeded for Index Key g Actual Size: 2049 bytes Max Size: 2048 bytes"
                + " IndexName: by-g");
  }

  @Test
  void rejectsUnsupportedIndexReads() {
    create("pk:S g:S", index("by-g", "g/h", "'KEYS_ONLY'"));
    String all = query("by-g", "g = :g", "':g':{'S':'a'}");
    assertThat(database.rejection("Query", all + ",'ConsistentRead':true"))
        .isEqualTo(
            "ValidationException: Consistent reads are not supported on global secondary indexes");
    assertThat(database.rejection("Query", all + ",'Select':'ALL_ATTRIBUTES'"))
        .isEqualTo(
            INVALID
                + "Select type ALL_ATTRIBUTES is not supported for global secondary index by-g"
                + " because its projection type is not ALL");
    assertThat(database.rejection("Query", all + ",'ProjectionExpression':'v'"))
        .isEqualTo(INVALID + "Global secondary index by-g does not project [v]");
    assertThat(database.rejection("Scan", "'IndexName':'none'"))
        .isEqualTo("ValidationException: The table does not have the specified index: none");
  }

  @Test
  void rejectsWritesWithInvalidIndexKeys() {
    create("pk:S g:S", index("by-g", "g/h", "'ALL'"));
    assertThat(database.rejection("PutItem", "'Item':{'pk':{'S':'1'},'g':{'N':'1'}}"))
        .isEqualTo(INVALID + "Type mismatch for Index Key g Expected: S Actual: N IndexName: by-g");
    assertThat(
            database.rejection(
                "UpdateItem",
                "'Key':{'pk':{'S':'1'}},'UpdateExpression':'SET g = :n','ExpressionAttributeValues':{':n':{'N':'1'}}"))
        .isEqualTo(INVALID + "Type mismatch for Index Key g Expected: S Actual: N IndexName: by-g");
    assertThat(
            database.rejection(
                "BatchWriteItem",
                "{'RequestItems':{'Tab':[{'PutRequest':{'Item':{'pk':{'S':'1'},'g':{'S':''}}}}]}}"))
        .isEqualTo(
            "ValidationException: One or more parameter values are not valid. A value specified for"
                + " a secondary index key is not supported. The AttributeValue for a key attribute"
                + " cannot contain an empty string value. IndexName: by-g, IndexKey: g");
  }

  @Test
  void writesAreChargedForTheIndexesThatTheyChange() {
    create("pk:S g:S", index("all", "g/h", "'ALL'"), index("keys", "g/h", "'KEYS_ONLY'"));
    String requested = ",'ReturnConsumedCapacity':'INDEXES'";
    assertThat(
            database.ok(
                "PutItem", "'Item':{'pk':{'S':'1'},'g':{'S':'a'},'v':{'S':'x'}}" + requested))
        .isEqualTo(
            "{'ConsumedCapacity':{'TableName':'Tab','CapacityUnits':3.0,'Table':{'CapacityUnits':1.0},"
                + "'GlobalSecondaryIndexes':{'all':{'CapacityUnits':1.0},'keys':{'CapacityUnits':1.0}}}}");
    assertThat(
            database.ok(
                "PutItem", "'Item':{'pk':{'S':'1'},'g':{'S':'a'},'v':{'S':'y'}}" + requested))
        .isEqualTo(
            "{'ConsumedCapacity':{'TableName':'Tab','CapacityUnits':2.0,'Table':{'CapacityUnits':1.0},"
                + "'GlobalSecondaryIndexes':{'all':{'CapacityUnits':1.0}}}}");
    assertThat(
            database.ok(
                "PutItem", "'Item':{'pk':{'S':'1'},'g':{'S':'b'},'v':{'S':'y'}}" + requested))
        .contains("'keys':{'CapacityUnits':2.0}");
    assertThat(database.ok("Query", query("keys", "g = :g", "':g':{'S':'zz'}") + requested))
        .contains(
            "'Table':{'CapacityUnits':0.0},'GlobalSecondaryIndexes':{'keys':{'CapacityUnits':0.5}}");
  }

  @Test
  void createsBackfillsAndDeletesIndexOnline() {
    database.create("Tab", "pk:S");
    for (int i = 0; i < 30; i++) {
      put("'pk':{'S':'" + i + "'},'g':{'S':'" + i % 3 + "'}");
    }
    put("'pk':{'S':'odd'},'g':{'N':'1'}");
    String update =
        definitions("g:S")
            + ",'GlobalSecondaryIndexUpdates':[{'Create':"
            + index("late", "g/h", "'ALL'")
            + "}]";
    assertThat(database.ok("UpdateTable", update))
        .contains("'TableStatus':'UPDATING'")
        .contains("'IndexStatus':'CREATING','Backfilling':false");
    put("'pk':{'S':'30'},'g':{'S':'0'}");
    database.awaitDescribed("'IndexStatus':'ACTIVE'");
    database.awaitResponse(
        "Query",
        query("late", "g = :g", "':g':{'S':'0'}") + ",'Select':'COUNT'",
        "{'Count':11,'ScannedCount':11}");
    database.awaitResponse(
        "Scan", "'IndexName':'late','Select':'COUNT'", "{'Count':31,'ScannedCount':31}");
    assertThat(database.rejection("UpdateTable", update))
        .isEqualTo("ValidationException: Attempting to create an index which already exists");
    assertThat(
            database.ok(
                "UpdateTable", "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'late'}}]"))
        .contains("'IndexStatus':'DELETING'");
    database.awaitDescribed("'TableStatus':'ACTIVE'");
    assertThat(database.ok("DescribeTable", ""))
        .doesNotContain("GlobalSecondaryIndexes")
        .contains("'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}]");
    assertThat(database.rejection("Scan", "'IndexName':'late'"))
        .isEqualTo("ValidationException: The table does not have the specified index: late");
    put("'pk':{'S':'odd'},'g':{'N':'2'}");
  }

  @Test
  void indexesAreChangedOneAtATime() {
    create("pk:S g:S", index("by-g", "g/h", "'ALL'"));
    String limit =
        "LimitExceededException: Subscriber limit exceeded: Only 1 online index can be created or"
            + " deleted simultaneously per table";
    assertThat(
            database.rejection(
                "UpdateTable",
                "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'by-g'}},{'Create':"
                    + index("late", "g/h", "'ALL'")
                    + "}],"
                    + definitions("g:S")))
        .isEqualTo(limit);
    assertThat(
            database.rejection(
                "UpdateTable", "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'none'}}]"))
        .isEqualTo(
            "ResourceNotFoundException: Requested resource not found: Index none for table Tab");
    assertThat(database.rejection("UpdateTable", "'GlobalSecondaryIndexUpdates':[{}]"))
        .startsWith(INVALID + "One of GlobalSecondaryIndexUpdate.Update,");
  }

  @Test
  void requiresAttributeDefinitionsForNewIndex() {
    create("pk:S g:S", index("by-g", "g/h", "'ALL'"));
    String late =
        "'GlobalSecondaryIndexUpdates':[{'Create':" + index("late", "g/h x/r", "'ALL'") + "}]";
    assertThat(database.rejection("UpdateTable", late))
        .isEqualTo(INVALID + "AttributeDefinitions is not specified for index: late");
    assertThat(database.rejection("UpdateTable", late + ",'AttributeDefinitions':[]"))
        .isEqualTo(
            "ValidationException: Invalid KeySchema: Some index key attribute have no definition");
    assertThat(database.rejection("UpdateTable", late + "," + definitions("x:S y:S")))
        .isEqualTo(
            INVALID
                + "Some index key attributes are not defined in AttributeDefinitions. Keys: [x, g], AttributeDefinitions: [x, y]");
    database.ok("UpdateTable", late + "," + definitions("x:S g:S"));
  }

  @Test
  void rejectsLocalIndexUpdatesAndEmptyUpdates() {
    database.create("Loc", "pk:S sk:S", "local l:S ALL");
    String update =
        "{'TableName':'Loc','GlobalSecondaryIndexUpdates':[{'%s':{'IndexName':'local'%s}}]}";
    assertThat(database.rejection("UpdateTable", update.formatted("Delete", "")))
        .isEqualTo(
            "ValidationException: Cannot delete an index that is not a GlobalSecondaryIndex: local");
    String maximum = ",'OnDemandThroughput':{'MaxReadRequestUnits':5}";
    assertThat(database.rejection("UpdateTable", update.formatted("Update", maximum)))
        .isEqualTo(
            "ValidationException: Cannot update an index that is not a GlobalSecondaryIndex: local");
    create("pk:S g:S", index("by-g", "g/h", "'ALL'"));
    String nothing = "'GlobalSecondaryIndexUpdates':[{'Update':{'IndexName':'by-g'%s}}]";
    assertThat(database.rejection("UpdateTable", nothing.formatted("")))
        .isEqualTo(
            INVALID
                + "The only Updates for index: by-g when TableThroughputMode is PAY_PER_REQUEST can"
                + " be to OnDemandThroughput, WarmThroughput");
    assertThat(database.rejection("UpdateTable", nothing.formatted(",'WarmThroughput':{}")))
        .isEqualTo(
            INVALID
                + "WarmThroughput must have at least one of ReadUnitsPerSecond or"
                + " WriteUnitsPerSecond specified for index: by-g");
  }

  @Test
  void capacityMustMatchTheBillingMode() {
    create("pk:S g:S", index("by-g", "g/h", "'ALL'"));
    String units = "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}";
    String update = "'GlobalSecondaryIndexUpdates':[{'Update':{'IndexName':'by-g'," + units + "}}]";
    assertThat(database.rejection("UpdateTable", update))
        .contains("The only Updates for index: by-g when");
    assertThat(
            database.rejection(
                "UpdateTable",
                update.replace(units, "'OnDemandThroughput':{'MaxReadRequestUnits':0}")))
        .endsWith("for OnDemandThroughput for index : by-g is outside of valid range");

    database.ok("UpdateTable", "'BillingMode':'PROVISIONED'," + units + "," + update);
    database.awaitActive("Tab");
    assertThat(database.rejection("UpdateTable", "'OnDemandThroughput':{'MaxReadRequestUnits':1}"))
        .endsWith("cannot be specified when the table BillingMode is PROVISIONED");
    String late =
        "'GlobalSecondaryIndexUpdates':[{'Create':" + index("late", "g/h", "'ALL'") + "}],";
    assertThat(database.rejection("UpdateTable", late + definitions("g:S")))
        .isEqualTo(
            INVALID
                + "Both ReadCapacityUnits and WriteCapacityUnits must be specified for index: late");
  }

  @Test
  void conflictingTypeMattersOnlyForNewIndexKeys() {
    create("pk:S g:S", index("byG", "g/h", "'ALL'"));
    String late = "'GlobalSecondaryIndexUpdates':[{'Create':%s}],";
    assertThat(
            database.rejection(
                "UpdateTable",
                late.formatted(index("late", "x/h g/r", "'ALL'")) + definitions("pk:N g:N x:B")))
        .isEqualTo(
            INVALID
                + "Attributes cannot be redefined. Please check that your attribute has the same"
                + " type as previously defined. Existing schema: Schema:[SchemaElement:"
                + " key{x:B:HASH}, SchemaElement: key{g:S:RANGE}] New schema:"
                + " Schema:[SchemaElement: key{x:B:HASH}, SchemaElement: key{g:N:RANGE}]");
    database.ok(
        "UpdateTable", late.formatted(index("late", "x/h", "'ALL'")) + definitions("pk:N g:N x:B"));
    assertThat(database.ok("DescribeTable", ""))
        .contains(definitions("g:S pk:S x:B"))
        .contains("'IndexName':'late'");
    put("'pk':{'S':'1'},'g':{'S':'1'},'x':{'B':'AQ=='}");
  }

  @Test
  void describesIndex() {
    create("pk:S g:S s:N", index("by-g", "g/h s/r", "'INCLUDE','NonKeyAttributes':['v']"));
    assertThat(database.ok("DescribeTable", ""))
        .contains(
            "'GlobalSecondaryIndexes':[{'IndexName':'by-g',"
                + key("g/h s/r")
                + ",'Projection':{'ProjectionType':'INCLUDE','NonKeyAttributes':['v']},"
                + "'IndexStatus':'ACTIVE','ProvisionedThroughput':{'NumberOfDecreasesToday':0,"
                + "'ReadCapacityUnits':0,'WriteCapacityUnits':0},'WarmThroughput':{"
                + "'ReadUnitsPerSecond':12000,'WriteUnitsPerSecond':4000,'Status':'ACTIVE'},"
                + "'IndexSizeBytes':0,'ItemCount':0,"
                + "'IndexArn':'arn:aws:dynamodb:local:000000000000:table/Tab/index/by-g'}]");
    put("'pk':{'S':'1'},'g':{'S':'a'},'s':{'N':'1'},'w':{'S':'not projected'}");
    database.awaitDescribed("'IndexSizeBytes':8,'ItemCount':1,'IndexArn'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          pk:S g:S | {'IndexName':'abc','KeySchema':[{'AttributeName':'x','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}} | Some index key attributes are not defined in AttributeDefinitions. Keys: [x], AttributeDefinitions: [pk, g]
          pk:S g:S | {'IndexName':'abc','KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}} | Some AttributeDefinitions are not used. AttributeDefinitions: [pk, g], keys used: [pk]
          pk:S g:S | {'IndexName':'abc','KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],'Projection':{'ProjectionType':'INCLUDE'}} | ProjectionType is INCLUDE, but NonKeyAttributes is not specified
          pk:S g:S | {'IndexName':'abc','KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'},'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}} | ProvisionedThroughput should not be specified for index: abc when BillingMode is PAY_PER_REQUEST
          pk:S g:S | {'IndexName':'abc','KeySchema':[{'AttributeName':'g','KeyType':'HASH'},{'AttributeName':'pk','KeyType':'RANGE'},{'AttributeName':'g','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}} | All HASH key attributes must precede RANGE key attributes in the KeySchema
          pk:S | | List of GlobalSecondaryIndexes is empty
          """)
  void rejectsTablesWithInvalidIndexes(String definitions, String index, String problem) {
    assertThat(
            database.rejection(
                "CreateTable",
                "'BillingMode':'PAY_PER_REQUEST',"
                    + definitions(definitions)
                    + ","
                    + key("pk/h")
                    + ",'GlobalSecondaryIndexes':["
                    + (index == null ? "" : index)
                    + "]"))
        .isEqualTo(INVALID + problem);
  }
}
