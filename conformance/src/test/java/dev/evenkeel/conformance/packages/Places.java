package dev.evenkeel.conformance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/// Creates and reads the README's first example table through the AWS SDK.
final class Places implements AutoCloseable {
  private static final String TABLE = "places";
  private static final Map<String, AttributeValue> KEY =
      Map.of("city", AttributeValue.fromS("Porto"));
  private static final Map<String, AttributeValue> ITEM =
      Map.of("city", AttributeValue.fromS("Porto"), "people", AttributeValue.fromN("231962"));

  private final DynamoDbClient ddb;

  Places(URI endpoint) {
    this(endpoint, "any", "any");
  }

  Places(URI endpoint, String id, String secret) {
    this.ddb =
        DynamoDbClient.builder()
            .endpointOverride(endpoint)
            .region(Region.of("local"))
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret)))
            .build();
  }

  /// Entry point for testing a server that is reachable only from inside its own network.
  ///
  /// @param arguments `put` or `get`, the endpoint, the access key ID and the secret key
  public static void main(String[] arguments) {
    try (Places places = new Places(URI.create(arguments[1]), arguments[2], arguments[3])) {
      switch (arguments[0]) {
        case "put" -> places.createAndPut();
        case "get" -> places.assertItemExists();
        default -> throw new IllegalArgumentException(arguments[0]);
      }
    }
  }

  void createAndPut() {
    ddb.createTable(request ->
        request
            .tableName(TABLE)
            .billingMode(BillingMode.PAY_PER_REQUEST)
            .attributeDefinitions(
                AttributeDefinition.builder()
                    .attributeName("city")
                    .attributeType(ScalarAttributeType.S)
                    .build())
            .keySchema(
                KeySchemaElement.builder().attributeName("city").keyType(KeyType.HASH).build()));
    ddb.waiter().waitUntilTableExists(request -> request.tableName(TABLE));
    ddb.putItem(request -> request.tableName(TABLE).item(ITEM));
  }

  void assertItemExists() {
    assertThat(ddb.getItem(r -> r.tableName(TABLE).key(KEY).consistentRead(true)).item())
        .isEqualTo(ITEM);
  }

  @Override
  public void close() {
    ddb.close();
  }
}
