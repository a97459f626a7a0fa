package dev.evenkeel.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.MeteredDispatcher;
import dev.evenkeel.frontend.api.Operations;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

/// Verifies that every registered admin operation has its own HTTP path.
class AdminRoutesTest extends NodeCommands {
  @Test
  void everyAdminOperationHasAPath() throws Exception {
    DatabaseBuilder options =
        new DatabaseBuilder(
            "local",
            () -> "localhost:8000",
            new Telemetry(),
            LogOptions.DEFAULT.inMemory(),
            StorageOptions.DEFAULT);
    try (RealEnvironment environment =
            RealEnvironment.inMemory(
                256L << 20,
                bug -> {
                  throw new AssertionError(bug);
                });
        Database database = DatabaseBuilder.open(environment, MemoryItemStore.create(), options)) {
      assertThat(((Operations) ((MeteredDispatcher) database.dispatcher()).operations()).targets())
          .filteredOn(target -> target.startsWith("Evenkeel"))
          .containsExactlyInAnyOrderElementsOf(AdminOperations.PATHS.values());
    }
  }

  /// The body is invalid, so the request reaches the operation's parser and changes nothing.
  @Test
  void everyPathReachesItsOperation() throws Exception {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (String path : AdminOperations.PATHS.keySet()) {
        HttpRequest request =
            HttpRequest.newBuilder(URI.create(endpoint() + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{"))
                .build();
        assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
            .as(path)
            .contains("SerializationException");
      }
    }
  }
}
