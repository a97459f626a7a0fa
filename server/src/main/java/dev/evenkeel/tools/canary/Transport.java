package dev.evenkeel.tools.canary;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import java.util.Map;

/// Sends requests without retries.
public interface Transport {
  /// Blocks until the response arrives or a timeout expires.
  ///
  /// @param operation as for [DynamoClient#call]
  Map<String, AttributeValue> call(Endpoint endpoint, String operation, AttributeValue.M request)
      throws ClientException, InterruptedException;

  /// @param certificate the hash of the certificate that its node announced; empty if unknown
  record Endpoint(String url, String certificate) {}
}
