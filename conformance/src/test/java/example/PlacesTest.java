package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.evenkeel.testing.EvenkeelExtension;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

class PlacesTest {
  @RegisterExtension
  static final EvenkeelExtension evenkeel =
      EvenkeelExtension.withFreshTables().withOptions("--init", "src/test/tables");

  static final DynamoDbClient dynamodb = DynamoDbClient.create();

  @Test
  void placeIsFound() {
    Map<String, AttributeValue> porto =
        Map.of("city", AttributeValue.fromS("Porto"), "people", AttributeValue.fromN("231962"));
    dynamodb.putItem(put -> put.tableName("places").item(porto));

    Map<String, AttributeValue> key = Map.of("city", AttributeValue.fromS("Porto"));
    assertEquals(porto, dynamodb.getItem(get -> get.tableName("places").key(key)).item());
  }

  @Test
  void tableBeginsEmpty() {
    assertEquals(0, dynamodb.scan(scan -> scan.tableName("places")).count());
  }
}
