package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import dev.evenkeel.metrics.EvenkeelMetrics;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// An application in zone a that writes to the table `orders` through one endpoint until it is
/// killed. Its arguments are that endpoint and a second one for its reports.
final class InstrumentedApplication {
  private InstrumentedApplication() {}

  static void main(String[] arguments) {
    Region region = Region.of("local");
    URI endpoint = URI.create(arguments[0]);
    try (EvenkeelMetrics metrics =
            EvenkeelMetrics.builder(region, endpoint, URI.create(arguments[1])).zone("a").build();
        DynamoDbClient client =
            DynamoDbClient.builder()
                .region(region)
                .endpointOverride(endpoint)
                .overrideConfiguration(configuration ->
                    metrics.addTo(configuration.apiCallTimeout(Duration.ofSeconds(2))))
                .build()) {
      while (true) {
        try {
          client.putItem(
              put -> put.tableName("orders").item(Map.of("id", AttributeValue.fromS("a"))));
        } catch (SdkException e) {
          System.out.println(e.getMessage());
        }
        Await.sleep(Duration.ofMillis(100));
      }
    }
  }
}
