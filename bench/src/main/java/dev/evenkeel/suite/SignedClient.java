package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import java.io.IOException;
import java.util.function.Predicate;

/// Sends signed requests to one node of a secure cluster. Not thread-safe.
record SignedClient(DynamoClient client) {
  String call(String operation, String body) throws IOException {
    try {
      return new String(client.callRaw(operation, body.getBytes(UTF_8)), UTF_8);
    } catch (ClientException e) {
      throw new IOException(operation + " failed: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /// Sends a request that is written with single quotes.
  String send(String operation, String body) throws IOException {
    return call(operation, body.replace('\'', '"'));
  }

  /// Sends an admin request, and returns its response as a record.
  <T> T read(String operation, String body, Class<T> type) throws IOException {
    try {
      return JsonRecords.read(type, send(DynamoClient.ADMIN + operation, body));
    } catch (SyntaxException e) {
      throw new IOException(e.reason(), e);
    }
  }

  void await(String operation, String body, Predicate<String> isDone)
      throws IOException, BenchFailure {
    Tables.awaitLong(operation + " " + body, () -> isDone.test(send(operation, body)));
  }
}
