package dev.evenkeel.conformance.released;

import static dev.evenkeel.conformance.Values.item;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.evenkeel.conformance.Clients;
import dev.evenkeel.kit.Await;
import dev.evenkeel.node.AccessClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// Checks the global table and the IAM role of released versions.
///
/// Each release wrote 100 carts in the east. In the west, it overwrote the first 40 and deleted the
/// first 10. The role `reader` may only scan the table.
@Timeout(120)
@Tag("extended")
final class ReleasedRegionsTest {
  private static final String CARTS = "carts";
  private static final Set<Map<String, AttributeValue>> WRITTEN =
      IntStream.range(10, 100)
          .mapToObj(number -> item("id", "c" + number, "by", number < 40 ? "west" : "east"))
          .collect(toSet());

  @TempDir Path home;

  static List<Archive> regions() throws IOException {
    return Archive.of(Form.REGIONS);
  }

  @ParameterizedTest
  @MethodSource("regions")
  @Execution(CONCURRENT)
  void globalTableAndRoleStillWork(Archive archive) throws Exception {
    try (ReleasedRegion server = ReleasedRegion.start(archive.form(), archive.unpack(home));
        DynamoDbClient east = client(server.endpoint(), Region.US_EAST_1);
        DynamoDbClient west = client(server.endpoint(), Region.EU_WEST_1)) {
      assertThat(carts(east)).isEqualTo(WRITTEN);
      assertThat(carts(west)).isEqualTo(WRITTEN);
      assertRoleOnlyReads(server.endpoint());

      Map<String, AttributeValue> cart = item("id", "new", "by", "east");
      east.putItem(r -> r.tableName(CARTS).item(cart));
      Await.until("the write reaches the west", () -> carts(west).contains(cart));
      west.deleteItem(r -> r.tableName(CARTS).key(item("id", "new")));
      Await.until("the deletion reaches the east", () -> carts(east).equals(WRITTEN));
    }
  }

  private static void assertRoleOnlyReads(URI endpoint) {
    AccessClient root = new AccessClient(endpoint, "any", "any", "");
    String role = AccessClient.IAM + "role/reader";
    AccessClient reader =
        root.as(root.iam("AssumeRole", "RoleArn", role, "RoleSessionName", "check"));
    String scan = "{'TableName':'carts','ConsistentRead':true}";
    assertThat(reader.call("Scan", scan).ok()).isEqualTo(root.call("Scan", scan));
    assertThat(reader.call("PutItem", "{'TableName':'carts','Item':{'id':{'S':'c0'}}}").code())
        .isEqualTo("AccessDeniedException");
  }

  private static Set<Map<String, AttributeValue>> carts(DynamoDbClient ddb) {
    return ddb.scanPaginator(r -> r.tableName(CARTS).consistentRead(true)).items().stream()
        .collect(toSet());
  }

  private static DynamoDbClient client(URI endpoint, Region region) {
    return DynamoDbClient.builder()
        .endpointOverride(endpoint)
        .region(region)
        .credentialsProvider(Clients.credentials())
        .build();
  }
}
