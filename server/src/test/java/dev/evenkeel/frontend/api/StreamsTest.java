package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests DynamoDB Streams through the API.
final class StreamsTest {
  private static final Pattern ITERATOR = Pattern.compile("'(?:Next)?ShardIterator':'([^']*)'");
  private static final Pattern SHARD = Pattern.compile("'ShardId':'([^']*)'");
  private static final Pattern ARN = Pattern.compile("'LatestStreamArn':'([^']*)'");
  private static final Pattern SEQUENCE = Pattern.compile("'SequenceNumber':'([^']*)'");

  /// Uses one partition, so that a single shard has all records.
  @RegisterExtension final TestDatabase database = TestDatabase.withPartitions(1);

  private void create(String stream) {
    database.ok("CreateTable", NewTable.of("Tab", "pk:S").with(stream).json());
  }

  private void createWith(String view) {
    create(",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'" + view + "'}");
  }

  private void put(String key, int value) {
    database.ok("PutItem", "'Item':{'pk':{'S':'" + key + "'},'v':{'N':'" + value + "'}}");
  }

  private void delete(String key) {
    database.ok("DeleteItem", "'Key':{'pk':{'S':'" + key + "'}}");
  }

  private static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw new AssertionError("no " + pattern + " in " + text);
    }
    return matcher.group(1);
  }

  private static List<String> all(Pattern pattern, String text) {
    List<String> all = new ArrayList<>();
    Matcher matcher = pattern.matcher(text);
    while (matcher.find()) {
      all.add(matcher.group(1));
    }
    return all;
  }

  /// Reads all records of a table's latest stream, shard by shard.
  static String everything(TestDatabase database, String table) {
    String arn = found(ARN, database.ok("DescribeTable", "{'TableName':'" + table + "'}"));
    StringBuilder records = new StringBuilder();
    for (String shard : all(SHARD, database.ok("DescribeStream", "{'StreamArn':'" + arn + "'}"))) {
      String iterator =
          database.ok(
              "GetShardIterator",
              "{'StreamArn':'"
                  + arn
                  + "','ShardId':'"
                  + shard
                  + "','ShardIteratorType':'TRIM_HORIZON'}");
      records.append(database.ok("GetRecords", iterator));
    }
    return records.toString();
  }

  private String arn() {
    return found(ARN, database.ok("DescribeTable", ""));
  }

  private String describe(String arn) {
    return database.ok("DescribeStream", "{'StreamArn':'" + arn + "'}");
  }

  private String iterator(String arn, String type) {
    String shard = found(SHARD, describe(arn));
    return found(
        ITERATOR,
        database.ok(
            "GetShardIterator",
            "{'StreamArn':'"
                + arn
                + "','ShardId':'"
                + shard
                + "','ShardIteratorType':"
                + type
                + "}"));
  }

  private String records(String iterator, String more) {
    return database.ok("GetRecords", "{'ShardIterator':'" + iterator + "'" + more + "}");
  }

  private String everything(String arn) {
    return records(iterator(arn, "'TRIM_HORIZON'"), "");
  }

  @Test
  void recordsOnlyActualChanges() {
    createWith("NEW_AND_OLD_IMAGES");
    put("a", 1);
    put("a", 1);
    put("a", 2);
    delete("b");
    delete("a");
    String records = everything(arn()).replaceAll("'eventID':'[0-9a-f]{32}'", "'eventID':'x'");
    String head =
        "','eventVersion':'1.1','eventSource':'aws:dynamodb','awsRegion':'local','dynamodb':{"
            + "'ApproximateCreationDateTime':T,'Keys':{'pk':{'S':'a'}},";
    String tail = ",'SequenceNumber':'S','SizeBytes':%s,'StreamViewType':'NEW_AND_OLD_IMAGES'}}";
    String image = "Image':{'pk':{'S':'a'},'v':{'N':'%s'}}";
    assertThat(
            records
                .replaceAll("DateTime':[0-9]+", "DateTime':T")
                .replaceAll("'SequenceNumber':'[0-9]{38}'", "'SequenceNumber':'S'")
                .replaceAll("],'NextShardIterator':'[^']+'}", "]}"))
        .isEqualTo(
            "{'Records':[{'eventID':'x','eventName':'INSERT"
                + head
                + "'New"
                + image.formatted("1")
                + tail.formatted("9")
                + ",{'eventID':'x','eventName':'MODIFY"
                + head
                + "'New"
                + image.formatted("2")
                + ",'Old"
                + image.formatted("1")
                + tail.formatted("15")
                + ",{'eventID':'x','eventName':'REMOVE"
                + head
                + "'Old"
                + image.formatted("2")
                + tail.formatted("9")
                + "]}");
  }

  @ParameterizedTest
  @CsvSource({
    "KEYS_ONLY, false, false",
    "NEW_IMAGE, true, false",
    "OLD_IMAGE, false, true",
    "NEW_AND_OLD_IMAGES, true, true"
  })
  void recordImagesFollowViewType(String view, boolean newImage, boolean oldImage) {
    createWith(view);
    put("a", 1);
    put("a", 2);
    String modify = everything(arn()).split("MODIFY", -1)[1];
    assertThat(modify.contains("'NewImage':{'pk':{'S':'a'},'v':{'N':'2'}}")).isEqualTo(newImage);
    assertThat(modify.contains("'OldImage':{'pk':{'S':'a'},'v':{'N':'1'}}")).isEqualTo(oldImage);
    assertThat(modify)
        .contains("'Keys':{'pk':{'S':'a'}}")
        .contains("'StreamViewType':'" + view + "'");
  }

  @Test
  void readerResumesFromIterator() {
    createWith("KEYS_ONLY");
    for (int i = 0; i < 7; i++) {
      put("k" + i, i);
    }
    String iterator = iterator(arn(), "'TRIM_HORIZON'");
    List<String> sequence = new ArrayList<>();
    for (int reads = 0; reads < 4; reads++) {
      String page = records(iterator, ",'Limit':2");
      sequence.addAll(all(SEQUENCE, page));
      iterator = found(ITERATOR, page);
    }
    assertThat(sequence).hasSize(7).isSorted().doesNotHaveDuplicates();
    assertThat(records(iterator, "")).startsWith("{'Records':[],'NextShardIterator':'");
    put("k8", 8);
    assertThat(records(iterator, "")).contains("'S':'k8'");
  }

  @Test
  void supportsAtAfterAndLatestIterators() {
    createWith("KEYS_ONLY");
    put("a", 1);
    put("b", 1);
    put("c", 1);
    String arn = arn();
    String latest = iterator(arn, "'LATEST'");
    List<String> sequence = all(SEQUENCE, everything(arn));
    String second = ",'SequenceNumber':'" + sequence.get(1) + "'";
    assertThat(all(SEQUENCE, records(iterator(arn, "'AT_SEQUENCE_NUMBER'" + second), "")))
        .isEqualTo(sequence.subList(1, 3));
    assertThat(all(SEQUENCE, records(iterator(arn, "'AFTER_SEQUENCE_NUMBER'" + second), "")))
        .isEqualTo(sequence.subList(2, 3));
    assertThat(records(latest, "")).startsWith("{'Records':[],");
    put("d", 1);
    assertThat(records(latest, "")).contains("'S':'d'").doesNotContain("'S':'c'");
    String first = found(Pattern.compile("'StartingSequenceNumber':'([^']*)'"), describe(arn));
    assertThat(
            all(
                SEQUENCE,
                records(
                    iterator(arn, "'AT_SEQUENCE_NUMBER','SequenceNumber':'" + first + "'"), "")))
        .startsWith(sequence.get(0), sequence.get(1));
  }

  @Test
  void disablesStreamAndEnablesNewOne() {
    createWith("KEYS_ONLY");
    String first = arn();
    put("a", 1);
    assertThat(describe(first))
        .contains("'StreamStatus':'ENABLED'")
        .doesNotContain("EndingSequenceNumber");
    String open = iterator(first, "'LATEST'");

    database.ok("UpdateTable", "'StreamSpecification':{'StreamEnabled':false}");
    put("b", 1);
    assertThat(database.ok("DescribeTable", ""))
        .contains("'LatestStreamArn':'" + first + "'")
        .doesNotContain("StreamSpecification");
    assertThat(describe(first))
        .contains("'StreamStatus':'DISABLED'")
        .contains("EndingSequenceNumber");
    assertThat(records(open, "")).isEqualTo("{'Records':[]}");
    assertThat(everything(first)).contains("'S':'a'").doesNotContain("'S':'b'");

    database.ok(
        "UpdateTable", "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
    put("c", 1);
    String second = arn();
    assertThat(second).isGreaterThan(first);
    assertThat(everything(second)).contains("'S':'c'").doesNotContain("'S':'b'");
    String old = everything(first);
    assertThat(old).contains("'S':'a'").doesNotContain("'S':'c'").doesNotContain("NextShard");
    assertThat(all(Pattern.compile("'StreamArn':'([^']*)'"), database.ok("ListStreams", "")))
        .containsExactly(second, first);
    assertThat(database.ok("ListStreams", "'Limit':1"))
        .contains("'LastEvaluatedStreamArn':'" + second + "'")
        .doesNotContain(first);
    assertThat(database.ok("ListStreams", "{'ExclusiveStartStreamArn':'" + second + "'}"))
        .contains(first)
        .doesNotContain(second);
  }

  @Test
  void rejectsEnablingStreamTwice() {
    createWith("KEYS_ONLY");
    assertThat(
            database.rejection(
                "UpdateTable",
                "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}"))
        .isEqualTo("ValidationException: Table already has an enabled stream: TableName: Tab");
  }

  @Test
  void requiresViewType() {
    assertThat(
            database.rejection(
                "CreateTable",
                NewTable.of("Tab", "pk:S")
                    .with("'StreamSpecification':{'StreamEnabled':true}")
                    .json()))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid: Table is being"
                + " created with a stream enabled, UpdateViewType is required");
  }

  @Test
  void paginatesAndFiltersShards() {
    createWith("KEYS_ONLY");
    String arn = arn();
    String shard = found(SHARD, describe(arn));
    assertThat(shard).hasSizeBetween(28, 65);
    String after = "{'StreamArn':'" + arn + "','ExclusiveStartShardId':'" + shard + "'}";
    assertThat(database.ok("DescribeStream", after)).contains("'Shards':[]");
    String children =
        "{'StreamArn':'"
            + arn
            + "','ShardFilter':{'Type':'CHILD_SHARDS','ShardId':'"
            + shard
            + "'}}";
    assertThat(database.ok("DescribeStream", children)).contains("'Shards':[]");
  }

  @Test
  void rejectsUnknownStreamsShardsAndIterators() {
    createWith("KEYS_ONLY");
    put("a", 1);
    String arn = arn();
    String shard = found(SHARD, describe(arn));
    String other = arn.replace("table/Tab", "table/Tub");
    assertThat(database.rejection("DescribeStream", "{'StreamArn':'" + other + "'}"))
        .isEqualTo(
            "ResourceNotFoundException: Requested resource not found: Stream: "
                + other
                + " not found");
    assertThat(database.ok("ListStreams", "{'TableName':'Tub'}")).isEqualTo("{'Streams':[]}");
    assertThat(
            database.rejection(
                "ListStreams", "{'TableName':'Tub','ExclusiveStartStreamArn':'" + arn + "'}"))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid:"
                + " ExclusiveStartStreamArn provided is invalid: "
                + arn);
    assertThat(iteratorRejection(arn, shard.replace("shardId-0", "shardId-1"), "'LATEST'"))
        .isEqualTo("ResourceNotFoundException: Requested resource not found: Shard does not exist");
    assertThat(iteratorRejection(other, shard, "'LATEST'"))
        .isEqualTo(
            "ResourceNotFoundException: Requested resource not found: Stream does not exist");
    assertThat(iteratorRejection(arn, shard, "'AT_SEQUENCE_NUMBER'"))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid: SequenceNumber cannot"
                + " be null");
    String number = ",'SequenceNumber':'";
    assertThat(iteratorRejection(arn, shard, "'LATEST'" + number + "1".repeat(30) + "'"))
        .startsWith("ValidationException");
    for (String wrong :
        List.of("1".repeat(30), "1".repeat(29), "9".repeat(30), "1" + "0".repeat(29))) {
      assertThat(iteratorRejection(arn, shard, "'AT_SEQUENCE_NUMBER'" + number + wrong + "'"))
          .isEqualTo("ValidationException: Invalid SequenceNumber for the shard");
    }
    assertThat(database.rejection("GetRecords", "{'ShardIterator':'nonsense'}"))
        .isEqualTo("ValidationException: Invalid ShardIterator");
    String iterator = iterator(arn, "'LATEST'");
    String damaged = iterator.replace("|shardId", "|shardid");
    assertThat(database.rejection("GetRecords", "{'ShardIterator':'" + damaged + "'}"))
        .isEqualTo("ValidationException: Invalid ShardIterator");
    assertThat(
            database.rejection("GetRecords", "{'ShardIterator':'" + iterator + "','Limit':1001}"))
        .isEqualTo(
            "ValidationException: One or more parameter values were invalid: Limit should be less"
                + " than or equal to 1000");
  }

  @Test
  void rejectsInvalidStreamArn() {
    String table = "arn:aws:dynamodb:local:000000000000:table/Tab";
    for (String wrong : List.of("x".repeat(40), table, table + "/index/byS", table + "/stream/")) {
      String invalid = "ValidationException: Invalid StreamArn";
      assertThat(database.rejection("DescribeStream", "{'StreamArn':'" + wrong + "'}"))
          .isEqualTo(invalid);
      assertThat(database.rejection("ListStreams", "{'ExclusiveStartStreamArn':'" + wrong + "'}"))
          .isEqualTo(invalid);
      assertThat(iteratorRejection(wrong, "shardId-" + "0".repeat(20), "'LATEST'"))
          .isEqualTo(invalid);
    }
  }

  @Test
  void streamOfDeletedTableStaysReadable() {
    createWith("NEW_IMAGE");
    put("a", 1);
    String first = arn();
    String open = iterator(first, "'TRIM_HORIZON'");
    database.ok("DeleteTable", "");
    assertThat(database.rejection("DescribeTable", "")).startsWith("ResourceNotFound");
    createWith("KEYS_ONLY");
    put("b", 1);
    assertThat(describe(first))
        .contains("'StreamStatus':'DISABLED'")
        .contains("'TableName':'Tab'")
        .contains("EndingSequenceNumber");
    String records = records(open, "");
    assertThat(records).contains("'NewImage':{'pk':{'S':'a'}").doesNotContain("'S':'b'");
    assertThat(records).doesNotContain("NextShardIterator");
    assertThat(everything(first)).contains("'S':'a'");
    assertThat(all(Pattern.compile("'StreamArn':'([^']*)'"), database.ok("ListStreams", "")))
        .containsExactly(arn(), first);
  }

  /// This must work even before the first write.
  @Test
  void readsShardFromItsStartingSequenceNumber() {
    createWith("KEYS_ONLY");
    String arn = arn();
    String first = found(Pattern.compile("'StartingSequenceNumber':'([^']*)'"), describe(arn));
    String number = ",'SequenceNumber':'" + first + "'";
    String at = iterator(arn, "'AT_SEQUENCE_NUMBER'" + number);
    String after = iterator(arn, "'AFTER_SEQUENCE_NUMBER'" + number);
    put("a", 1);
    assertThat(all(SEQUENCE, records(at, "")))
        .hasSize(1)
        .isEqualTo(all(SEQUENCE, records(after, "")));
  }

  @Test
  void readsShardFromJustBelowItsStartingSequenceNumber() {
    createWith("KEYS_ONLY");
    String arn = arn();
    put("a", 1);
    String first = found(Pattern.compile("'StartingSequenceNumber':'([^']*)'"), describe(arn));
    BigInteger below = new BigInteger(first).subtract(BigInteger.ONE);
    String after = iterator(arn, "'AFTER_SEQUENCE_NUMBER','SequenceNumber':'" + below + "'");
    assertThat(all(SEQUENCE, records(after, ""))).hasSize(1);
  }

  @Test
  void closedShardEndsWithItsLastRecord() {
    createWith("KEYS_ONLY");
    String arn = arn();
    for (int i = 0; i < 30; i++) {
      put("k" + i, i);
    }
    database.ok(
        "BatchWriteItem",
        "{'RequestItems':{'Tab':"
            + IntStream.range(0, 20)
                .mapToObj(i -> "{'DeleteRequest':{'Key':{'pk':{'S':'k" + i + "'}}}}")
                .toList()
            + "}}");
    database.ok("UpdateTable", "'StreamSpecification':{'StreamEnabled':false}");
    database.ok(
        "UpdateTable", "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
    put("later", 1);

    String first = records(iterator(arn, "'TRIM_HORIZON'"), ",'Limit':49");
    String last = records(found(ITERATOR, first), ",'Limit':1");
    assertThat(last).doesNotContain("NextShardIterator");
    assertThat(describe(arn)).contains("'EndingSequenceNumber':'" + found(SEQUENCE, last) + "'");
  }

  @Test
  void validatesTimestampIterators() {
    createWith("KEYS_ONLY");
    put("a", 1);
    String shard = found(SHARD, describe(arn()));
    assertThat(records(iterator(arn(), "'AT_TIMESTAMP','Timestamp':1.5"), "")).contains("'S':'a'");
    assertThat(iteratorRejection(arn(), shard, "'AT_TIMESTAMP','Timestamp':9e10"))
        .endsWith("Timestamp parameter cannot be greater than the current timestamp");
    assertThat(iteratorRejection(arn(), shard, "'AT_TIMESTAMP'"))
        .endsWith("Valid timestamp must be provided when the iterator type is AT_TIMESTAMP");
    assertThat(iteratorRejection(arn(), shard, "'LATEST','Timestamp':1"))
        .contains("Timestamp should not be passed");
  }

  @Test
  void streamHasItsOwnTags() {
    createWith("KEYS_ONLY");
    String stream = "{'ResourceArn':'" + arn() + "'";
    String table = stream.replaceAll("/stream/[^']*", "");
    database.ok("TagResource", table + ",'Tags':[{'Key':'t','Value':'1'}]}");
    database.ok(
        "TagResource", stream + ",'Tags':[{'Key':'a','Value':'2'},{'Key':'b','Value':''}]}");
    database.ok("UntagResource", stream + ",'TagKeys':['b','t']}");
    database.ok("UpdateTable", "'StreamSpecification':{'StreamEnabled':false}");

    assertThat(database.ok("ListTagsOfResource", stream + "}"))
        .isEqualTo("{'Tags':[{'Key':'a','Value':'2'}]}");
    assertThat(database.ok("ListTagsOfResource", table + "}"))
        .isEqualTo("{'Tags':[{'Key':'t','Value':'1'}]}");
    for (String operation :
        List.of("ListTagsOfResource", "GetResourcePolicy", "DeleteResourcePolicy")) {
      assertThat(database.rejection(operation, stream.replace("/stream/2", "/stream/1") + "}"))
          .startsWith("ResourceNotFoundException");
    }
  }

  @Test
  void streamPolicyIsEnforcedEvenIfTheTableIsDeleted() {
    createWith("KEYS_ONLY");
    String stream = "{'ResourceArn':'" + arn() + "'";
    String read = "{'ShardIterator':'" + iterator(arn(), "'LATEST'") + "'}";
    String policy =
        "{'Statement':{'Effect':'Deny','Principal':'*','Action':'dynamodb:GetRecords','Resource':'*'}}";
    String put = stream + ",'Policy':'" + policy.replace("'", "\\'") + "'}";
    database.ok("PutResourcePolicy", put);

    assertThat(database.ok("GetResourcePolicy", stream + "}")).contains("dynamodb:GetRecords");
    assertThat(
            database.rejection("GetResourcePolicy", stream.replaceAll("/stream/[^']*", "") + "}"))
        .startsWith("PolicyNotFoundException");
    assertThat(database.rejection("GetRecords", read)).startsWith("AccessDeniedException");
    database.ok("DeleteResourcePolicy", stream + "}");
    database.ok("GetRecords", read);

    database.ok("PutResourcePolicy", put);
    database.ok("DeleteTable", "");
    assertThat(database.rejection("GetRecords", read)).startsWith("ResourceNotFoundException");
  }

  private String iteratorRejection(String arn, String shard, String type) {
    return database.rejection(
        "GetShardIterator",
        "{'StreamArn':'" + arn + "','ShardId':'" + shard + "','ShardIteratorType':" + type + "}");
  }
}
