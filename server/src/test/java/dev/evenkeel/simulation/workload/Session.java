package dev.evenkeel.simulation.workload;

import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Service;
import dev.evenkeel.simulation.invariant.Histories;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The state shared by the workloads of one run: the region, the table, the histories and the stop
/// flag.
public final class Session {
  /// The name of the main test table.
  public static final String TABLE = "Sim";

  /// The ID of that table when it is the first one created in the region.
  static final long TABLE_NUMBER = 2;

  private static final String UNAVAILABLE = "ServiceUnavailable";
  private static final Set<String> EXPECTED_ERRORS =
      Set.of(
          "",
          "ConditionalCheckFailedException",
          "TransactionCanceledException",
          "TransactionConflictException",
          "TransactionInProgressException",
          UNAVAILABLE,
          // While a disk rejects writes, the most heavily used table is throttled.
          "ThrottlingException",
          "InternalServerError");
  private static final int LARGE_ONE_IN = 30;

  private final Service region;
  private final Histories histories;
  private final RandomGenerator random;
  private final int paddingMax;
  private final boolean quiet;
  private final Set<String> acknowledged = new HashSet<>();
  private boolean running = true;
  private long responses;

  /// @param paddingMax the maximum padding occasionally added to an item, in bytes
  /// @param quiet whether the run has no faults, in which case no request may fail
  public Session(Service region, Histories histories, int paddingMax, boolean quiet) {
    this.region = region;
    this.histories = histories;
    this.random = region.simulator().stream("padding");
    this.paddingMax = paddingMax;
    this.quiet = quiet;
  }

  Service region() {
    return region;
  }

  Histories histories() {
    return histories;
  }

  boolean isRunning() {
    return running;
  }

  /// Stops all clients after their current request.
  public void stop() {
    running = false;
  }

  /// Returns the number of responses so far.
  public long responses() {
    return responses;
  }

  /// Returns random-length padding, usually short.
  String padding() {
    return "p".repeat(random.nextInt(random.nextInt(LARGE_ONE_IN) == 0 ? paddingMax : 50));
  }

  /// Returns the CreateTable request body for a table with a local index.
  public static String creation(String name) {
    return """
    {"TableName":"%s","BillingMode":"PAY_PER_REQUEST","AttributeDefinitions":[\
    {"AttributeName":"pk","AttributeType":"S"},{"AttributeName":"sk","AttributeType":"S"},\
    {"AttributeName":"v","AttributeType":"S"}],"KeySchema":[\
    {"AttributeName":"pk","KeyType":"HASH"},{"AttributeName":"sk","KeyType":"RANGE"}],\
    "LocalSecondaryIndexes":[{"IndexName":"byV","KeySchema":[\
    {"AttributeName":"pk","KeyType":"HASH"},{"AttributeName":"v","KeyType":"RANGE"}],\
    "Projection":{"ProjectionType":"KEYS_ONLY"}}]}\
    """
        .formatted(name);
  }

  /// Counts a response to an item request on the main table, and fails on an unexpected error.
  void checkResponse(String operation, ClientResponse response) {
    countResponse(operation, response);
    if (!EXPECTED_ERRORS.contains(response.error())) {
      throw new AssertionError(operation + " was answered " + response);
    }
  }

  void countResponse(String operation, ClientResponse response) {
    responses++;
    boolean bug =
        response.error().equals("ValidationException")
            || response.body().contains("because of an unknown error")
            || (quiet && (response.isUnknown() || response.error().equals(UNAVAILABLE)));
    if (bug) {
      throw new AssertionError(operation + " was answered " + response);
    }
  }

  /// Returns the CreateTable request body for a table with a local index and a stream.
  public static String streamedCreation(String name) {
    String plain = creation(name);
    return plain.substring(0, plain.lastIndexOf('}'))
        + ",\"StreamSpecification\":{\"StreamEnabled\":true,"
        + "\"StreamViewType\":\"NEW_AND_OLD_IMAGES\"}}";
  }

  /// Like [#streamedCreation], but adds a global index on the attribute that holds the write
  /// markers.
  public static String indexedCreation(String name) {
    String streamed = streamedCreation(name);
    return streamed.substring(0, streamed.lastIndexOf('}'))
        + ",\"GlobalSecondaryIndexes\":[{\"IndexName\":\"global\",\"KeySchema\":["
        + "{\"AttributeName\":\"v\",\"KeyType\":\"HASH\"}],"
        + "\"Projection\":{\"ProjectionType\":\"ALL\"}}]}";
  }

  /// Returns the markers of all acknowledged writes to the streamed table.
  Set<String> acknowledged() {
    return acknowledged;
  }

  /// Records that the write with this marker was acknowledged, and checks that it is durable.
  void acknowledged(String marker) {
    acknowledged.add(marker);
    requireDurable(marker);
  }

  /// Fails unless the acknowledged write with this marker is durable.
  void requireDurable(String marker) {
    if (!region.markers().isDurable(marker)) {
      throw new AssertionError("a write was acknowledged before it was durable: " + marker);
    }
  }
}
