package dev.evenkeel.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.control.trigger.TriggerOptions;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.gameday.Result;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The functions of a simulated region, which run outside its processes. A call takes up to 20 ms
/// in each direction.
public final class SimulatedFunctions {
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final long DELAY_NANOS_MAX = 20_000_000;

  public final SimulatedKinesis kinesis = new SimulatedKinesis();
  public final SimulatedQueue queues = new SimulatedQueue();

  private final Simulator simulator;
  private final SortedMap<String, Handler> handlers = new TreeMap<>();
  private @Nullable RandomGenerator random;

  /// A record as a function receives it.
  public record Change(Map<String, AttributeValue> json) {
    public String text(String name) {
      return Responses.text(json.get(name));
    }

    public String sequenceNumber() {
      return Responses.text(part().get("SequenceNumber"));
    }

    /// Returns a string attribute of the new image, or an empty string.
    public String attribute(String name) {
      return Responses.text(
          Responses.members(Responses.members(part().get("NewImage")).get(name)).get("S"));
    }

    private Map<String, AttributeValue> part() {
      return Responses.members(json.get("dynamodb"));
    }
  }

  /// @param node the number of the calling node
  /// @param tasks lets the function take time
  public record Call(int node, List<Change> records, int bytes, Tasks tasks) {}

  @FunctionalInterface
  public interface Handler {
    FunctionTransport.Result handle(Call call) throws InterruptedException;
  }

  SimulatedFunctions(Simulator simulator) {
    this.simulator = simulator;
  }

  /// Adds or replaces a function, with immediate effect on all nodes.
  public void define(String name, Handler handler) {
    random = random == null ? simulator.stream("functions") : random;
    handlers.put(name, handler);
  }

  TriggerOptions options(int node, Tasks tasks) {
    FunctionTransport transport =
        new FunctionTransport() {
          @Override
          public SortedSet<String> names() {
            return new TreeSet<>(handlers.keySet());
          }

          @Override
          public Result invoke(String name, byte[] event) throws InterruptedException {
            travel(tasks);
            Call call = new Call(node, parse(event), event.length, tasks);
            Result result = Objects.requireNonNull(handlers.get(name)).handle(call);
            travel(tasks);
            return result;
          }
        };
    return new TriggerOptions(
        transport, TIMEOUT, 64, kinesis.transport(tasks), queues.transport(tasks));
  }

  private void travel(Tasks tasks) throws InterruptedException {
    tasks.pause(Duration.ofNanos(Objects.requireNonNull(random).nextLong(DELAY_NANOS_MAX)));
  }

  private static List<Change> parse(byte[] event) {
    ClientResponse body = new ClientResponse(ClientResponse.Kind.OK, "", new String(event, UTF_8));
    return Responses.objects(body.json().get("Records")).stream().map(Change::new).toList();
  }
}
