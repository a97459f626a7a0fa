package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.ItemPage;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Deletes all items of a table, one page of keys at a time.
///
/// Deleting and recreating the table would be faster, but would replace its stream and lose its
/// settings. The scan is strongly consistent, so it returns every item that existed at its start
/// and still exists. Items that are written meanwhile may remain.
public final class Truncation {
  private final DynamoClient client;
  private final TableShape table;
  private final Duration retryTimeout;

  /// @param retryTimeout how long to retry a throttled or lost request
  public Truncation(DynamoClient client, TableShape table, Duration retryTimeout) {
    this.client = client.withRetryTimeout(retryTimeout);
    this.table = table;
    this.retryTimeout = retryTimeout;
  }

  /// Fails if the table has deletion protection or has been replaced. DynamoDB itself protects only
  /// against `DeleteTable`.
  public void requireAllowed() throws ClientException, InterruptedException {
    Map<String, AttributeValue> description = TableShape.description(client, table.name());
    table.requireSameAs(TableShape.of(description));
    if (Responses.isTrue(description.get("DeletionProtectionEnabled"))) {
      throw new ClientException(
          "ValidationException",
          table.name() + " has deletion protection; turn it off before you empty the table");
    }
  }

  /// Returns normally only if the server has acknowledged the deletion of every scanned item.
  public void run(TransferProgress progress) throws ClientException, InterruptedException {
    AtomicReference<@Nullable String> rejection = new AtomicReference<>();
    Map<String, AttributeValue> request = scanOfKeys();
    try (BatchWriter writer =
        new BatchWriter(
            BatchWriter.Action.DELETE,
            client,
            table,
            retryTimeout,
            progress,
            (_, reason) -> rejection.set(reason))) {
      while (true) {
        byte[] page = client.callRaw("Scan", JsonText.bytes(AttributeValue.M.of(request)));
        // This check follows the scan, and thereby proves that the page came from the right table.
        requireAllowed();
        @Nullable AttributeValue last =
            ItemPage.read(
                    page,
                    (key, from, to) ->
                        writer.add(
                            Entry.of(0, List.of(), key),
                            new String(page, from, to - from, UTF_8),
                            to - from))
                .next();
        // Until the last page, the deletions continue during the next scan.
        if (last == null) {
          writer.drain();
        }
        String reason = rejection.get();
        if (reason != null) {
          throw new ClientException("ValidationException", reason);
        }
        if (last == null) {
          return;
        }
        request.put("ExclusiveStartKey", last);
      }
    }
  }

  private Map<String, AttributeValue> scanOfKeys() {
    Map<String, AttributeValue> names = new LinkedHashMap<>();
    table.keys().forEach(key -> names.put("#k" + names.size(), new AttributeValue.S(key)));
    return new LinkedHashMap<>(
        object(
                "TableName", table.name(),
                "ConsistentRead", true,
                "ProjectionExpression", String.join(", ", names.keySet()),
                "ExpressionAttributeNames", AttributeValue.M.of(names))
            .values());
  }
}
