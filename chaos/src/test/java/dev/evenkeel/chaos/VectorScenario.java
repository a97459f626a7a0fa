package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Neighbours;
import dev.evenkeel.kit.Await;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/// Uses a vector index with the AWS SDK, on a secure cluster that splits it, loses a node and
/// restores it.
final class VectorScenario {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int ITEMS = 8_000;
  private static final int DIMENSIONS = 24;
  private static final int SEARCHES = 40;

  private final Neighbours written = new Neighbours("COSINE");
  private final Random random = new Random(1);

  void run(SecureCluster cluster) throws Exception {
    try (DynamoDbClient client = client(cluster)) {
      createTable(client);
      cluster.awaitActive("things");
      put(client, 0, ITEMS);
      awaitIndex(client, "things");
      check(client, "things");

      cluster.run("split", "things", "--index", "near");
      check(client, "things");
      put(client, 0, ITEMS / 2);
      awaitIndex(client, "things");
      check(client, "things");

      cluster.kill(0);
      check(client, "things");
      put(client, ITEMS / 2, ITEMS / 2 + 500);
      awaitIndex(client, "things");
      check(client, "things");
      cluster.launch(0);
      cluster.awaitReady();

      String arn =
          client
              .createBackup(it -> it.tableName("things").backupName("all"))
              .backupDetails()
              .backupArn();
      Await.until(
          LIMIT,
          "the backup",
          () -> client.describeBackup(it -> it.backupArn(arn)).toString().contains("AVAILABLE"));
      client.restoreTableFromBackup(it -> it.backupArn(arn).targetTableName("restored"));
      cluster.awaitActive("restored");
      check(client, "restored");
    }
  }

  private static DynamoDbClient client(SecureCluster cluster) throws Exception {
    Map<String, String> environment = cluster.environment();
    KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
    authorities.load(null);
    try (InputStream in =
        Files.newInputStream(Path.of(environment.getOrDefault("AWS_CA_BUNDLE", "")))) {
      authorities.setCertificateEntry(
          "cluster", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(authorities);
    return DynamoDbClient.builder()
        .endpointOverride(URI.create("https://localhost:" + cluster.port(SecureCluster.ROUTER)))
        .region(Region.of("east"))
        .httpClientBuilder(
            Apache5HttpClient.builder().tlsTrustManagersProvider(trust::getTrustManagers))
        .credentialsProvider(
            StaticCredentialsProvider.create(
                AwsBasicCredentials.create(
                    environment.get("AWS_ACCESS_KEY_ID"),
                    environment.get("AWS_SECRET_ACCESS_KEY"))))
        .build();
  }

  @SuppressWarnings("unchecked")
  private static void createTable(DynamoDbClient client) {
    client.createTable(table ->
        table
            .tableName("things")
            .billingMode("PAY_PER_REQUEST")
            .keySchema(it -> it.attributeName("p").keyType("HASH"))
            .attributeDefinitions(
                it -> it.attributeName("p").attributeType("S"),
                it -> it.attributeName("kind").attributeType("N"))
            .vectorIndexes(index ->
                index
                    .indexName("near")
                    .vectorAttribute(it -> it.attributeName("e"))
                    .dimensions((long) DIMENSIONS)
                    .distanceFunction("COSINE")
                    .projection(it -> it.projectionType("KEYS_ONLY"))
                    .searchSchema(
                        it -> it.attributeName("kind").searchSchemaElementType("INLINE_FILTER"))));
  }

  private float[] vector() {
    float[] vector = new float[DIMENSIONS];
    for (int i = 0; i < vector.length; i++) {
      vector[i] = (float) random.nextGaussian();
    }
    return vector;
  }

  private static List<AttributeValue> numbers(float[] vector) {
    return IntStream.range(0, vector.length)
        .mapToObj(i -> AttributeValue.fromN("" + vector[i]))
        .toList();
  }

  private void put(DynamoDbClient client, int from, int to) throws Exception {
    for (int first = from; first < to; first += 25) {
      List<WriteRequest> batch = new ArrayList<>();
      for (int n = first; n < first + 25; n++) {
        float[] vector = vector();
        written.vectors().put("" + n, vector);
        Map<String, AttributeValue> item =
            Map.of(
                "p", AttributeValue.fromS("" + n),
                "kind", AttributeValue.fromN("" + n % 100),
                "e", AttributeValue.fromL(numbers(vector)));
        batch.add(WriteRequest.builder().putRequest(it -> it.item(item)).build());
      }
      Await.until(LIMIT, "a batch", () -> isWritten(client, batch));
    }
  }

  private static boolean isWritten(DynamoDbClient client, List<WriteRequest> batch) {
    try {
      return client
          .batchWriteItem(it -> it.requestItems(Map.of("things", batch)))
          .unprocessedItems()
          .isEmpty();
    } catch (DynamoDbException e) {
      assertThat(e.isThrottlingException() || e.statusCode() >= 500).as("%s", e).isTrue();
      return false;
    }
  }

  /// Waits until searches show no outdated entry.
  private void awaitIndex(DynamoDbClient client, String table) throws Exception {
    Await.until(
        LIMIT,
        "the index catches up",
        () -> {
          try {
            return recall(client, table, false) > 0;
          } catch (Guarantee.Violation _) {
            return false;
          }
        });
    Await.sleep(Duration.ofSeconds(2));
  }

  private void check(DynamoDbClient client, String table) {
    assertThat(recall(client, table, false)).isGreaterThanOrEqualTo(0.95);
    assertThat(recall(client, table, true)).isGreaterThanOrEqualTo(0.95);
  }

  private double recall(DynamoDbClient client, String table, boolean isFiltered) {
    double sum = 0;
    for (int i = 0; i < SEARCHES; i++) {
      float[] query = vector();
      List<Map.Entry<String, Double>> results =
          client
              .searchVectors(request -> {
                request.tableName(table).indexName("near").topK(10).searchVector(numbers(query));
                if (isFiltered) {
                  request
                      .searchConditionExpression("kind = :v")
                      .expressionAttributeValues(Map.of(":v", AttributeValue.fromN("7")));
                }
              })
              .searchResults()
              .stream()
              .map(
                  each -> Map.entry(Objects.requireNonNull(each.item().get("p")).s(), each.score()))
              .toList();
      sum +=
          written.check(query, 10, key -> !isFiltered || Integer.parseInt(key) % 100 == 7, results);
    }
    return sum / SEARCHES;
  }
}
