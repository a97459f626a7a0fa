package dev.evenkeel.tools.bench;

import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.Trust;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The configuration of a benchmark run.
///
/// @param json whether to print the result as JSON instead of text
public record BenchOptions(Target target, Workload workload, Data data, Pace pace, boolean json) {

  /// The endpoint and table to benchmark.
  ///
  /// @param endpoint the scheme (`http` or `https`), host and port
  /// @param region the region used in signatures
  /// @param credentials the signing credentials, or null to send a fixed header without a valid
  ///   signature
  /// @param table the table name; the table is created if it does not exist
  /// @param timeout how long to wait for a response before counting an error
  public record Target(
      URI endpoint,
      String region,
      @Nullable Credentials credentials,
      String table,
      Duration timeout,
      Trust trust) {
    /// Creates a target that trusts the JDK's certificate authorities.
    public Target(
        URI endpoint,
        String region,
        @Nullable Credentials credentials,
        String table,
        Duration timeout) {
      this(endpoint, region, credentials, table, timeout, Trust.DEFAULT);
    }

    boolean isSecure() {
      return "https".equals(endpoint.getScheme());
    }
  }

  /// The table's contents and the access pattern.
  ///
  /// @param items the number of items; keys range from `0` to `items - 1`
  /// @param itemBytes the item size by DynamoDB's rules, including attribute names
  /// @param fields the number of non-key attributes per item
  /// @param collection the number of items per partition key; 1 for a table without a sort key
  /// @param distribution the key distribution, or null for the workload's default
  /// @param eventual whether reads are eventually consistent
  /// @param seed the seed for all random choices
  public record Data(
      long items,
      int itemBytes,
      int fields,
      int collection,
      @Nullable Distribution distribution,
      boolean eventual,
      long seed) {}

  /// The intensity and length of the run.
  ///
  /// @param connections the total number of connections
  /// @param pipeline the maximum number of in-flight requests per connection
  /// @param threads the number of event loops
  /// @param rate the target operations per second (open loop), or 0 for a closed loop
  /// @param warmup the time before measurement starts
  /// @param duration the measurement time; ignored if `operations` is set or the workload is finite
  /// @param operations the number of operations to measure, or 0 to run for `duration`
  public record Pace(
      int connections,
      int pipeline,
      int threads,
      double rate,
      Duration warmup,
      Duration duration,
      long operations) {
    /// Whether operations are scheduled at fixed times.
    boolean isOpenLoop() {
      return rate > 0;
    }
  }

  /// Returns the names of the tables that the workload needs.
  List<String> tables() {
    List<String> tables = new ArrayList<>(List.of(target.table()));
    for (int i = 2; workload == Workload.SPREAD && i <= Operation.TRANSACTED; i++) {
      tables.add(target.table() + "-" + i);
    }
    return tables;
  }

  /// Returns the effective key distribution.
  Distribution distribution() {
    Distribution chosen = data.distribution();
    return chosen == null ? workload.distribution() : chosen;
  }

  /// Returns a copy with a different table.
  BenchOptions withTable(String table) {
    Target other =
        new Target(
            target.endpoint(),
            target.region(),
            target.credentials(),
            table,
            target.timeout(),
            target.trust());
    return withTarget(other);
  }

  public BenchOptions withTarget(Target other) {
    return new BenchOptions(other, workload, data, pace, json);
  }

  /// Returns a copy with a different workload.
  public BenchOptions withWorkload(Workload other) {
    return new BenchOptions(target, other, data, pace, json);
  }

  /// Returns a copy with a different pace.
  public BenchOptions withPace(Pace other) {
    return new BenchOptions(target, workload, data, other, json);
  }

  /// Returns a copy with different data options.
  public BenchOptions withData(Data other) {
    return new BenchOptions(target, workload, other, pace, json);
  }
}
