package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import java.util.Map;

/// Sends requests without retries.
public interface Transport {
  /// Blocks until the response arrives or a timeout expires.
  ///
  /// @param operation as for [DynamoClient#call]
  Map<String, AttributeValue> call(Endpoint endpoint, String operation, AttributeValue.M request)
      throws ClientException, InterruptedException;

  /// @param certificate the hash of the certificate that its node announced; empty if unknown
  record Endpoint(String url, String certificate) {
    public Endpoint(String url) {
      this(url, "");
    }
  }

  /// Calls an admin operation, and returns a reader of its response.
  default Fields read(Endpoint endpoint, String operation, Object... namesAndValues)
      throws ClientException, InterruptedException {
    return new Fields(
        operation, call(endpoint, DynamoClient.ADMIN + operation, JsonText.object(namesAndValues)));
  }
}
