package dev.evenkeel.platform.environment;

import java.io.IOException;
import java.util.Set;

/// Calls a service with one of AWS's JSON protocols, at the endpoint and with the credentials that
/// the operator has configured. Thread-safe.
public interface ServiceTransport {
  /// Allows nothing.
  ServiceTransport NONE =
      new ServiceTransport() {
        @Override
        public Set<String> names() {
          return Set.of();
        }

        @Override
        public Reply call(String region, String operation, byte[] body) throws IOException {
          throw new IOException("the service is not configured");
        }
      };

  /// @param status the HTTP status
  record Reply(int status, String body) {}

  /// Returns the names of the streams or queues that may be used. The caller must enforce that.
  Set<String> names();

  /// Blocks for a limited time.
  ///
  /// @param operation such as `PutRecords`
  /// @throws IOException if no response has arrived; the request may have taken effect nonetheless
  Reply call(String region, String operation, byte[] body) throws IOException, InterruptedException;
}
