package dev.evenkeel.simulation.control;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.tools.client.Credentials;
import java.util.ArrayList;
import java.util.List;

/// Sends requests with a key that has the `monitoring` policy.
public final class MonitoringKey {
  private MonitoringKey() {}

  /// Returns the body of the response.
  public static String call(ZonedRegion region, String operation, String body) {
    Calls calls = new Calls(region);
    List<ClientResponse> responses = new ArrayList<>();
    // As for the built-in canary, a cluster secret is such a key.
    Credentials key = new Credentials(region.keys().clusterSecrets().getFirst().id(), "", null);
    calls.anyProcess().call(key, operation, body.replace('\'', '"'), responses::add);
    calls.await(operation + " responds", () -> !responses.isEmpty());
    return responses.getFirst().body();
  }
}
