package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.guarantees.Change;
import dev.evenkeel.guarantees.Deliveries;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.platform.environment.FunctionTransport;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.SimulatedFunctions;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Keeps a trigger on each table of a cluster, with a function that often fails.
final class CheckedTriggers {

  private static final String FUNCTION = "audit";

  /// @param patterns the trigger passes a record if any of them matches
  private record Filter(List<String> patterns, Predicate<Change> test) {}

  private static final List<Filter> FILTERS =
      List.of(
          new Filter(List.of(), _ -> true),
          new Filter(List.of("{'eventName':['MODIFY','REMOVE']}"), each -> each.before() != null),
          new Filter(
              List.of(
                  "{'dynamodb':{'NewImage':{'g':{'S':['odd']}}}}",
                  "{'userIdentity':{'type':['Service']}}"),
              each ->
                  each.isExpiry()
                      || (each.after() != null && Items.group(each.after()).equals("odd"))),
          new Filter(
              List.of("{'dynamodb':{'Keys':{'p':{'S':[{'prefix':'shared'}]}}}}"),
              each -> each.key().startsWith("shared")));

  private final Cluster cluster;
  private final Deployment all;

  /// By the stream's ARN.
  private final Map<String, Watched> watched = new TreeMap<>();

  /// The change that each event ID and sequence number has come with. A function's memory survives
  /// any procedure.
  private final Map<String, Change> events = new TreeMap<>();

  private String reusedEventId = "";
  private int calls;

  /// Whether the operator has not enabled any trigger since the cluster began or was copied.
  private boolean mustBeSilent = true;

  /// @param since when the trigger was known to be enabled; negative until then
  private record Watched(CheckedTable table, Deliveries deliveries, long since) {}

  CheckedTriggers(Cluster cluster) {
    this.cluster = cluster;
    this.all = cluster.deployment;
    RandomGenerator random = all.simulator.stream("function");
    cluster.region.functions().define(FUNCTION, call -> handle(call.records(), random));
  }

  private FunctionTransport.Result handle(
      List<SimulatedFunctions.Change> records, RandomGenerator random) {
    calls++;
    int fate = random.nextInt(20);
    int accepted = fate == 0 ? 0 : fate == 1 ? random.nextInt(records.size()) : records.size();
    for (SimulatedFunctions.Change record : records.subList(0, accepted)) {
      Change change = all.items.change(record.json());
      String position = record.text("eventSourceARN") + " " + record.sequenceNumber();
      for (String id : List.of(record.text("eventID"), position)) {
        Change first = events.computeIfAbsent(id, _ -> change);
        if (!first.equals(change)) {
          reusedEventId = id + ": " + first + " and " + change;
        }
      }
      @Nullable Watched stream = watched.get(record.text("eventSourceARN"));
      if (stream != null) {
        stream.deliveries.accept(change);
      }
    }
    return switch (fate) {
      case 0 -> new FunctionTransport.Failed(200, "the function failed");
      case 1 ->
          new FunctionTransport.Returned(
              "{\"batchItemFailures\":[{\"itemIdentifier\":\"%s\"}]}"
                  .formatted(records.get(accepted).sequenceNumber()));
      case 2 -> new FunctionTransport.Unavailable("the response was lost");
      default -> new FunctionTransport.Returned("");
    };
  }

  /// Call while a cluster is stopped that will start as a copy or a recovery.
  void expectCopy() {

    mustBeSilent = true;
    calls = 0;
  }

  /// Checks that a new, restored or copied cluster has not called the function on its own.
  void requireSilence() {
    Guarantee.TRIGGERED.require(calls == 0, "a copy of", cluster.name(), "has called a function");
  }

  /// Creates or enables the trigger of each table that has no enabled one.
  void ensure() {
    if (mustBeSilent) {
      requireSilence();
      mustBeSilent = false;
    }
    for (CheckedTable table : cluster.tables.values()) {
      String arn =
          Calls.member(
              cluster.calls.ok("DescribeTable", Calls.named(table.name)), "LatestStreamArn");
      @Nullable Watched known = watched.get(arn);
      if (known == null || known.table != table) {
        Watched added = new Watched(table, new Deliveries(), -1);
        watched.put(arn, added);
        start(arn, filter(table));
        watched.put(arn, new Watched(table, added.deliveries, all.now()));
      } else {
        String state = state(arn);
        Guarantee.TRIGGERED.require(
            state.equals("Enabled"), "the trigger of", table.view, "is", state);
      }
    }
  }

  private boolean isReplaced(Watched stream) {
    return cluster.tables.get(stream.table.name) != stream.table;
  }

  private ClientResponse list(String arn) {
    return cluster.calls.ok(
        "Lambda.ListEventSourceMappings", "{'EventSourceArn':'%s'}".formatted(arn));
  }

  private String state(String arn) {
    return Calls.member(list(arn), "State");
  }

  private Filter filter(CheckedTable table) {
    return FILTERS.get(all.variant(table.name) % FILTERS.size());
  }

  private void start(String arn, Filter filter) {
    cluster.calls.okOr(
        "ResourceConflictException",
        "Lambda.CreateEventSourceMapping",
        """
        {'EventSourceArn':'%s','FunctionName':'%s','StartingPosition':'%s','BatchSize':%d,
         'ParallelizationFactor':%d,'BisectBatchOnFunctionError':%s,
         'FunctionResponseTypes':['ReportBatchItemFailures'],'FilterCriteria':{'Filters':%s}}
        """
            .formatted(
                arn,
                FUNCTION,
                all.any(List.of("LATEST", "TRIM_HORIZON")),
                all.any(List.of(3, 100)),
                all.any(List.of(1, 3)),
                all.random.nextBoolean(),
                filter.patterns.stream()
                    .map(each -> "{'Pattern':'" + each.replace("'", "\\'") + "'}")
                    .toList()));
    cluster.calls.ok(
        "Lambda.UpdateEventSourceMapping",
        "{'UUID':'%s','Enabled':true}".formatted(Calls.member(list(arn), "UUID")));
  }

  /// Checks the streams, and waits until the function has their records. All clients must be
  /// paused.
  void check() {
    all.eventually(() -> {
      ensure();
      for (Watched stream : watched.values()) {
        if (!isReplaced(stream)) {
          stream.deliveries.check(
              stream.table.checkStream(),
              stream.table.retained(stream.since).from(),
              filter(stream.table).test);
        }
      }
    });
    Guarantee.TRIGGERED.require(reusedEventId.isEmpty(), "two changes have the ID", reusedEventId);
  }
}
