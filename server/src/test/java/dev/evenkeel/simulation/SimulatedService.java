package dev.evenkeel.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.platform.environment.ServiceTransport;
import dev.evenkeel.platform.environment.Tasks;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// A service outside a simulated region that speaks one of AWS's JSON protocols. It has one stream
/// or queue, and the settings also allow another name that does not exist.
public abstract class SimulatedService {
  public static final String NAME = "changes";
  public static final String ABSENT = "absent";
  private static final Duration DELAY = Duration.ofMillis(7);

  /// Whether requests fail before they arrive.
  public boolean isDown;

  /// Decides whether a request has its effect, but no response.
  public BooleanSupplier losesResponse = () -> false;

  /// The number of requests that have arrived.
  public int requests;

  abstract ServiceTransport.Reply handle(String operation, Map<String, AttributeValue> request);

  static ServiceTransport.Reply ok(String json) {
    return new ServiceTransport.Reply(200, json.replace('\'', '"'));
  }

  static ServiceTransport.Reply error(String type) {
    return new ServiceTransport.Reply(400, "{\"__type\":\"" + type + "\"}");
  }

  static Map<String, AttributeValue> parse(String json) {
    return new ClientResponse(ClientResponse.Kind.OK, "", json).json();
  }

  ServiceTransport transport(Tasks tasks) {
    return new ServiceTransport() {
      @Override
      public Set<String> names() {
        return Set.of(NAME, ABSENT);
      }

      @Override
      public Reply call(String region, String operation, byte[] body)
          throws IOException, InterruptedException {
        tasks.pause(DELAY);
        if (isDown) {
          throw new IOException("the connection was refused");
        }
        requests++;
        Reply reply = handle(operation, parse(new String(body, UTF_8)));
        tasks.pause(DELAY);
        if (losesResponse.getAsBoolean()) {
          throw new IOException("the response was lost");
        }
        return reply;
      }
    };
  }
}
