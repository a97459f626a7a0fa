package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// Follows "Disaster recovery" in `docs/operate/backup-and-restore.md`.
@Tag("chaos")
class KeptCaTest {
  private static final Map<String, AttributeValue> ITEM = Map.of("id", AttributeValue.fromS("1"));

  @TempDir private Path directory;

  @Test
  void anApplicationKeepsItsEndpointCaAndKeyAfterADisaster() throws Exception {
    int port = ServerProcess.freePort();
    String endpoint = "--load-balancer=localhost:" + port;
    String archive = "--archive=file:" + Files.createDirectory(directory.resolve("archive"));
    try (SecureCluster lost =
            new SecureCluster(directory.resolve("lost"), "east", 1, 0, List.of(endpoint, archive));
        DynamoDbClient application = lost.sdk(port).build()) {
      try (LoadBalancer _ = LoadBalancer.start(lost.directory(), ProcessNetwork.LOCAL, port)) {
        lost.start();
        lost.client(0)
            .call(
                "CreateTable",
                NewTable.of("orders", "id:S").json().getBytes(StandardCharsets.UTF_8));
        lost.awaitActive("orders");
        application.putItem(put -> put.tableName("orders").item(ITEM));
        lost.stop();
      }

      List<String> options =
          List.of(
              endpoint,
              archive,
              "--keep-encryption-keys=" + lost.directory().resolve("ca/archive.keys"),
              "--ca-cert=" + lost.directory().resolve("ca/ca.crt"),
              "--ca-key=" + lost.directory().resolve("ca/ca.key"));
      try (SecureCluster restored =
              new SecureCluster(directory.resolve("new"), "east", 1, 0, options);
          LoadBalancer _ = LoadBalancer.start(restored.directory(), ProcessNetwork.LOCAL, port)) {
        restored.start();
        restored.run("restore", "tables");
        restored.awaitActive("orders");

        assertThat(
                application
                    .getItem(get -> get.tableName("orders").key(ITEM).consistentRead(true))
                    .item())
            .isEqualTo(ITEM);
      }
    }
  }
}
