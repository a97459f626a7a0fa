package dev.evenkeel.conformance.released;

import static dev.evenkeel.conformance.Values.item;
import static dev.evenkeel.conformance.released.WrittenData.order;
import static dev.evenkeel.conformance.released.WrittenData.orders;
import static dev.evenkeel.conformance.released.WrittenData.plain;
import static dev.evenkeel.conformance.released.WrittenData.projected;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.evenkeel.data.model.Feature;
import dev.evenkeel.kit.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.GetRecordsResponse;
import software.amazon.awssdk.services.dynamodb.model.IdempotentParameterMismatchException;
import software.amazon.awssdk.services.dynamodb.model.OperationType;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.Shard;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.StreamDescription;
import software.amazon.awssdk.services.dynamodb.model.StreamStatus;
import software.amazon.awssdk.services.dynamodb.model.StreamViewType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.Tag;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveDescription;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/// Checks that data written by released versions is intact and remains usable.
@Timeout(120)
@org.junit.jupiter.api.Tag("extended")
final class ReleasedDataTest {
  private static final String KINDS = "kinds";
  private static final String ORDERS = "orders";
  private static final String MARKER = "evenkeel.format";

  private static final String FORMAT = "evenkeel data directory, format ";

  @TempDir Path home;

  static Stream<Archive> clusters() throws IOException {
    return Archive.all().stream().filter(Archive::hasWrittenData);
  }

  static List<Archive> keys() throws IOException {
    return Archive.of(Form.KEYS);
  }

  @ParameterizedTest
  @MethodSource("clusters")
  @Execution(CONCURRENT)
  void clusterDataIsIntactAndUsable(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    if (archive.form() == Form.REGION) {
      assertVersionCanBeKept(directory);
    }
    try (ReleasedRegion region =
            archive.form() == Form.NODES
                ? startAmidMigration(directory)
                : ReleasedRegion.start(archive.form(), directory);
        DynamoDbClient ddb = client(region.endpoint(), "any", "any-secret");
        DynamoDbStreamsClient streams = streams(region.endpoint())) {
      assertThat(ddb.listTables().tableNames())
          .isEqualTo(
              archive.isPartitioned()
                  ? List.of(KINDS, ORDERS, ReleasedPartitionsTest.PARCELS)
                  : List.of(KINDS, ORDERS));
      assertItems(ddb);
      assertIndexes(ddb);
      assertSettings(ddb);
      assertTokensRetained(ddb);
      if (archive.form() == Form.NODES) {
        // A cluster's downtime delays its deletions.
        region.client().call("EvenkeelAdmin_1.AcceptClock", "{}").ok();
      }
      assertChangesPropagate(ddb, streams);
      if (archive.isPartitioned()) {
        ReleasedPartitionsTest.assertSplitTableIsIntactAndRestorable(region, ddb);
      }
      if (archive.form() != Form.NODES) {
        assertThat(directory.resolve(MARKER))
            .as("a single process finalizes the upgrade")
            .hasContent(FORMAT + Feature.NEWEST);
      }
    }
  }

  /// A migration marks the directory, and then stores the version. Node 1 has crashed between the
  /// two steps, node 2 before them, and node 3 stays down until the others have finished.
  private static ReleasedRegion startAmidMigration(Path directory) throws Exception {
    Files.writeString(directory.resolve("node-1").resolve(MARKER), FORMAT + Feature.OLDEST + "\n");
    var nodes = ReleasedRegion.nodes();
    ReleasedRegion region = ReleasedRegion.startNodes(directory, nodes, List.of(1, 2));
    try {
      assertMigrated(region, directory.resolve("node-2"));
      region = ReleasedRegion.startNodes(directory, nodes, List.of(3)).with(region);
      assertMigrated(region, directory.resolve("node-3"));
      return region;
    } catch (Exception | AssertionError e) {
      region.close();
      throw e;
    }
  }

  private static void assertMigrated(ReleasedRegion region, Path directory) throws Exception {
    assertThat(directory.resolve(MARKER)).hasContent(FORMAT + Feature.OLDEST);
    assertThat(region.client().call("EvenkeelAdmin_1.DescribeUpgrade", "{}").ok().body())
        .contains("\"clusterVersion\":" + Feature.OLDEST);
    try (DynamoDbClient ddb = client(region.endpoint(), "any", "any-secret")) {
      assertItems(ddb);
    }
  }

  private static void assertVersionCanBeKept(Path directory) throws Exception {
    String released = Files.readString(directory.resolve(MARKER));
    if (released.strip().equals(FORMAT + Feature.OLDEST)) {
      try (ReleasedRegion region =
              ReleasedRegion.start(Form.REGION, directory, "keep-version=true");
          DynamoDbClient ddb = client(region.endpoint(), "any", "any-secret")) {
        assertItems(ddb);
      }
    } else {
      assertThatThrownBy(() -> ReleasedRegion.start(Form.REGION, directory, "keep-version=true"))
          .hasMessageContaining("start without --keep-version");
    }
    assertThat(directory.resolve(MARKER)).hasContent(released);
  }

  private static void assertItems(DynamoDbClient ddb) {
    assertSame(scan(ddb, r -> r.tableName(KINDS).consistentRead(true)), WrittenData.kinds());
    assertSame(scan(ddb, r -> r.tableName(ORDERS).consistentRead(true)), orders());
    List<Map<String, AttributeValue>> queried =
        query(
            ddb,
            r ->
                r.consistentRead(true)
                    .keyConditionExpression("customer = :c AND #o BETWEEN :from AND :to")
                    .expressionAttributeNames(Map.of("#o", "order"))
                    .expressionAttributeValues(item(":c", "c2", ":from", 10, ":to", 19)));
    assertThat(plain(queried)).isEqualTo(plain(orders(2, 10, 20)));
  }

  private static void assertIndexes(DynamoDbClient ddb) {
    List<Map<String, AttributeValue>> local =
        query(
            ddb,
            r ->
                r.indexName("by-total")
                    .consistentRead(true)
                    .keyConditionExpression("customer = :c AND #t < :t")
                    .expressionAttributeNames(Map.of("#t", "total"))
                    .expressionAttributeValues(item(":c", "c1", ":t", 70)));
    assertThat(plain(local)).isEqualTo(plain(orders(1, 0, 10)));
    assertSame(
        scan(ddb, r -> r.tableName(ORDERS).indexName("by-status")),
        projected(orders(), "customer", "order", "status"));
    assertSame(
        scan(ddb, r -> r.tableName(ORDERS).indexName("added")),
        projected(orders(), "customer", "order", "total", "note"));
  }

  private static void assertSettings(DynamoDbClient ddb) {
    TableDescription table = table(ddb);
    assertThat(table.deletionProtectionEnabled()).isTrue();
    assertThat(table.streamSpecification().streamEnabled()).isTrue();
    assertThat(table.streamSpecification().streamViewType())
        .isEqualTo(StreamViewType.NEW_AND_OLD_IMAGES);
    assertThat(ddb.listTagsOfResource(r -> r.resourceArn(table.tableArn())).tags())
        .containsExactly(Tag.builder().key("team").value(ORDERS).build());
    assertThat(ddb.describeTimeToLive(r -> r.tableName(ORDERS)).timeToLiveDescription())
        .isEqualTo(
            TimeToLiveDescription.builder()
                .timeToLiveStatus(TimeToLiveStatus.ENABLED)
                .attributeName("until")
                .build());
  }

  /// A freshly started node has not expired any request tokens, so it still recognizes the released
  /// version's transaction.
  private static void assertTokensRetained(DynamoDbClient ddb) {
    Map<String, AttributeValue> changed = item("id", "tx", "since", 1);
    ddb.putItem(r -> r.tableName(KINDS).item(changed));
    transact(ddb, item("id", "tx"));
    Map<String, AttributeValue> key = item("id", "tx");
    assertThat(ddb.getItem(r -> r.tableName(KINDS).key(key).consistentRead(true)).item())
        .isEqualTo(changed);
    assertThatThrownBy(() -> transact(ddb, changed))
        .isInstanceOf(IdempotentParameterMismatchException.class);
  }

  private static void transact(DynamoDbClient ddb, Map<String, AttributeValue> kind) {
    List<TransactWriteItem> items = List.of(put(KINDS, kind), put(ORDERS, order(9, 1)));
    ddb.transactWriteItems(r -> r.clientRequestToken("released").transactItems(items));
  }

  private static TransactWriteItem put(String table, Map<String, AttributeValue> item) {
    return TransactWriteItem.builder().put(p -> p.tableName(table).item(item)).build();
  }

  /// Expires an existing item, and checks that the existing stream reports it and the indexes drop
  /// it.
  private static void assertChangesPropagate(DynamoDbClient ddb, DynamoDbStreamsClient streams) {
    String arn = String.valueOf(table(ddb).latestStreamArn());
    StreamDescription stream = streams.describeStream(r -> r.streamArn(arn)).streamDescription();
    assertThat(stream.streamStatus()).isEqualTo(StreamStatus.ENABLED);
    Map<String, @Nullable String> iterators = new LinkedHashMap<>();
    addNewShards(streams, arn, ShardIteratorType.LATEST, iterators);

    long past = Instant.now().getEpochSecond() - 100;
    Map<String, AttributeValue> key = item("customer", "c4", "order", 99);
    ddb.updateItem(r ->
        r.tableName(ORDERS)
            .key(key)
            .updateExpression("SET #u = :past")
            .expressionAttributeNames(Map.of("#u", "until"))
            .expressionAttributeValues(item(":past", past)));

    List<Record> records = read(streams, arn, iterators, 2);
    assertThat(records)
        .extracting(Record::eventName)
        .containsExactly(OperationType.MODIFY, OperationType.REMOVE);
    assertThat(plain(List.of(records.getFirst().dynamodb().oldImage())))
        .isEqualTo(plain(List.of(order(4, 99))));
    assertThat(records.getLast().userIdentity().type()).isEqualTo("Service");
    for (String index : List.of("by-status", "added")) {
      Await.until(
          index + " drops the item",
          () -> scan(ddb, r -> r.tableName(ORDERS).indexName(index)).size() == orders().size() - 1);
    }
  }

  @ParameterizedTest
  @MethodSource("keys")
  @Execution(CONCURRENT)
  void accessKeysStillWork(Archive archive) throws Exception {
    Path directory = archive.unpack(home);
    try (ReleasedRegion region = ReleasedRegion.start(archive.form(), directory);
        DynamoDbClient known =
            client(region.endpoint(), "released", "secret-of-the-released-data");
        DynamoDbClient unknown = client(region.endpoint(), "released", "another-secret")) {
      assertThat(known.listTables().tableNames()).isEmpty();
      assertThatThrownBy(unknown::listTables)
          .isInstanceOf(DynamoDbException.class)
          .hasMessageContaining("signature");
    }
  }

  private static void assertSame(
      List<Map<String, AttributeValue>> found, List<Map<String, AttributeValue>> written) {
    assertThat(plain(found)).containsExactlyInAnyOrderElementsOf(plain(written));
  }

  private static TableDescription table(DynamoDbClient ddb) {
    return ddb.describeTable(r -> r.tableName(ORDERS)).table();
  }

  private static List<Map<String, AttributeValue>> scan(
      DynamoDbClient ddb, Consumer<ScanRequest.Builder> request) {
    return ddb.scanPaginator(request).items().stream().toList();
  }

  private static List<Map<String, AttributeValue>> query(
      DynamoDbClient ddb, Consumer<QueryRequest.Builder> request) {
    return ddb.queryPaginator(r -> request.accept(r.tableName(ORDERS))).items().stream().toList();
  }

  /// Polls the shards in turn until `count` records have arrived. A released shard that has
  /// outlived its `shard-lifetime` can roll over at any moment, so this also reads the shards that
  /// appear.
  ///
  /// @param iterators by shard ID, with parents first; null at the end of a shard
  private static List<Record> read(
      DynamoDbStreamsClient streams,
      String arn,
      Map<String, @Nullable String> iterators,
      int count) {
    List<Record> records = new ArrayList<>();
    Await.until(
        count + " records arrive",
        () -> {
          addNewShards(streams, arn, ShardIteratorType.TRIM_HORIZON, iterators);
          for (String shard : List.copyOf(iterators.keySet())) {
            String from = iterators.get(shard);
            if (from != null) {
              GetRecordsResponse page = streams.getRecords(r -> r.shardIterator(from));
              records.addAll(page.records());
              iterators.put(shard, page.nextShardIterator());
            }
          }
          return records.size() >= count;
        });
    return records;
  }

  private static void addNewShards(
      DynamoDbStreamsClient streams,
      String arn,
      ShardIteratorType start,
      Map<String, @Nullable String> iterators) {
    for (Shard shard : streams.describeStream(r -> r.streamArn(arn)).streamDescription().shards()) {
      String id = shard.shardId();
      if (!iterators.containsKey(id)) {
        iterators.put(
            id,
            streams
                .getShardIterator(r -> r.streamArn(arn).shardId(id).shardIteratorType(start))
                .shardIterator());
      }
    }
  }

  private static DynamoDbClient client(URI endpoint, String id, String secret) {
    return DynamoDbClient.builder()
        .endpointOverride(endpoint)
        .region(Region.of("local"))
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret)))
        .build();
  }

  private static DynamoDbStreamsClient streams(URI endpoint) {
    return DynamoDbStreamsClient.builder()
        .endpointOverride(endpoint)
        .region(Region.of("local"))
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("any", "any-secret")))
        .build();
  }
}
