package dev.evenkeel.simulation.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedFunctions;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A cluster of three nodes with the streamed table `orders`, and the function `audit`.
final class TriggeredTable {
  static final FunctionTransport.Result OK = new FunctionTransport.Returned("");
  static final FunctionTransport.Result ERROR =
      new FunctionTransport.Failed(200, "the function failed");

  final ZonedRegion region;
  final Calls calls;
  final String stream;

  /// Every call of `audit`, whatever its result.
  final List<SimulatedFunctions.Call> received = new ArrayList<>();

  SimulatedFunctions.Handler handler = _ -> OK;

  TriggeredTable(long seed, int partitions) {
    this(seed, partitions, _ -> {});
  }

  /// @param before configures the region before its first start
  TriggeredTable(long seed, int partitions, Consumer<ZonedRegion> before) {
    region = Calls.start(seed, 3, partitions, before.andThen(it -> it.clockError(0))).region;
    calls = new Calls(region);
    region
        .functions()
        .define(
            "audit",
            call -> {
              received.add(call);
              return handler.handle(call);
            });
    calls.create(
        "orders", ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
    stream = Calls.member(calls.ok("DescribeTable", Calls.named("orders")), "LatestStreamArn");
  }

  /// Creates a mapping, and returns its UUID.
  ///
  /// @param more JSON members, each preceded by a comma
  String map(String function, String position, String more) {
    return Calls.member(
        calls.ok(
            "Lambda.CreateEventSourceMapping",
            "{'FunctionName':'%s','EventSourceArn':'%s','StartingPosition':'%s'%s}"
                .formatted(function, stream, position, more)),
        "UUID");
  }

  void setEnabled(String uuid, boolean isEnabled) {
    calls.ok(
        "Lambda.UpdateEventSourceMapping", "{'UUID':'%s','Enabled':%s}".formatted(uuid, isEnabled));
    awaitMember(uuid, "State", isEnabled ? "Enabled" : "Disabled");
  }

  ClientResponse awaitMember(String uuid, String name, String value) {
    return calls.until(
        "Lambda.GetEventSourceMapping",
        "{'UUID':'%s'}".formatted(uuid),
        response -> Calls.member(response, name).equals(value));
  }

  ClientResponse awaitStatus(String text) {
    return calls.until("DescribeTriggers", "{}", response -> response.body().contains(text));
  }

  void put(String key, String value) {
    calls.ok(
        "PutItem",
        "{'TableName':'orders','Item':{'p':{'S':'%s'},'v':{'S':'%s'}}}".formatted(key, value));
  }

  /// Writes one item for each letter.
  void putAll(String letters) {
    letters.chars().forEach(letter -> put(Character.toString(letter), Character.toString(letter)));
  }

  /// Returns the values of each call, joined.
  List<String> batches() {
    return received.stream().map(TriggeredTable::letters).toList();
  }

  static String letters(SimulatedFunctions.Call call) {
    return call.records().stream().map(it -> it.attribute("v")).collect(Collectors.joining());
  }

  /// Waits for the given calls, and checks that no others follow.
  void expectBatches(String... expected) {
    calls.await("the calls arrive", () -> received.size() >= expected.length);
    calls.sleep(5 * Calls.SECOND);
    assertThat(batches()).containsExactly(expected);
    received.clear();
  }

  /// Returns the objects in the bucket `failed`, by key.
  SortedMap<String, String> discarded() throws IOException {
    Bucket bucket = MemoryBucket.in(region.archive(), "failed");
    SortedMap<String, String> objects = new TreeMap<>();
    for (Bucket.Entry entry : bucket.list("", 100)) {
      try (InputStream in = bucket.open(entry)) {
        objects.put(entry.key(), new String(in.readAllBytes(), UTF_8));
      }
    }
    return objects;
  }
}
