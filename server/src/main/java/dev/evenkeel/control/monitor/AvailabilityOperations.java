package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.control.availability.AvailabilityReport;
import dev.evenkeel.control.availability.History;
import dev.evenkeel.control.availability.WindowRecord;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.data.admin.CanaryResults;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.data.monitoring.MonitorView;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The admin operations that report availability and the results of canaries.
record AvailabilityOperations(
    RegionView region,
    Monitors monitors,
    History history,
    HistoryKeeper keeper,
    CanaryTable canaryTable,
    Supplier<BudgetRules> rules) {
  /// The availability that global tables are designed for.
  private static final double GLOBAL_TARGET = 0.99999;

  private static final int SECONDS_MAX = 400 * 86_400;

  private static final Structure.Builder BUILDER = Structure.of("DescribeAvailabilityInput");
  private static final Member<String> TABLE = BUILDER.optional("TableName", Shape.string(1, 1_024));
  private static final Member<Integer> SINCE =
      BUILDER.optional("SinceSeconds", Shape.integer(0, SECONDS_MAX));
  private static final Member<Boolean> WINDOWS = BUILDER.optional("Windows", Shape.bool());
  private static final Structure INPUT = BUILDER.build();

  private static final Structure.Builder CANARIES_BUILDER = Structure.of("DescribeCanariesInput");
  private static final Member<Boolean> PLAN = CANARIES_BUILDER.optional("Plan", Shape.bool());
  private static final Structure CANARIES_INPUT = CANARIES_BUILDER.build();

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation("DescribeAvailability", INPUT, this::availability),
        new JsonOperation("DescribeCanaries", CANARIES_INPUT, this::canaries));
  }

  /// The history of a table belongs to its name, and remains after the table is deleted.
  private JsonOut availability(Members request) {
    String given = request.get(TABLE, Series.REGION);
    @Nullable Table existing = region.catalogue().find(given);
    String table = existing == null ? given : existing.name();
    if (!table.isEmpty() && !TableSchema.isName(table)) {
      throw Catalogue.notFound(table);
    }
    long now = region.peers().time().wallMillis();
    long from = WindowSegment.windowOf(now - 1_000L * request.get(SINCE, 86_400));
    List<WindowSegment> live = monitors.view(List.of(Series.REGION, table)).segments();
    SortedMap<Long, WindowRecord> ofRegion = records(Series.REGION, from, now, live);
    SortedMap<Long, WindowRecord> ofTable =
        table.isEmpty() ? ofRegion : records(table, from, now, live);
    if (!table.isEmpty()
        && existing == null
        && ofTable.values().stream().allMatch(each -> each.tallies().isEmpty())) {
      throw Catalogue.notFound(table);
    }
    JsonOut out = JsonOut.start().string("table", table).string("history", historyState());
    double target =
        existing == null || existing.global() == null
            ? rules.get().target()
            : Math.max(GLOBAL_TARGET, rules.get().target());
    new AvailabilityReport(target, from, now, ofTable, ofRegion)
        .write(out, request.get(WINDOWS, false));
    return out;
  }

  private String historyState() {
    return keeper.isEnabled() ? "on" : "off";
  }

  private SortedMap<Long, WindowRecord> records(
      String table, long from, long now, List<WindowSegment> live) {
    try {
      SortedMap<Long, WindowRecord> records =
          WindowRecord.merge(history.read(table, from), live, table);
      records.replaceAll((_, record) -> record.expecting(keeper.expected()));
      return records.subMap(from, WindowSegment.windowOf(now) + 1);
    } catch (IOException e) {
      throw ApiException.internal(String.valueOf(e.getMessage()));
    }
  }

  private JsonOut canaries(Members request) {
    MonitorView view = monitors.view(List.of());
    JsonOut out = JsonOut.of(plan(view));
    return request.get(PLAN, false) ? out : out.members(results(view));
  }

  private CanaryPlan plan(MonitorView view) {
    List<CanaryPlan.Endpoint> endpoints =
        view.endpoints().stream()
            .map(each ->
                new CanaryPlan.Endpoint(
                    each.node(), each.url(), each.isShared(), each.certificate()))
            .toList();
    @Nullable Table table = canaryTable.find();
    if (table == null) {
      String problem = "the canary table is created when the first canary reports";
      return new CanaryPlan(endpoints, problem, null, null, null);
    }

    List<CanaryPlan.Key> keys = new ArrayList<>();
    canaryTable.keys(table).forEach((node, key) -> keys.add(new CanaryPlan.Key(node, key)));
    return new CanaryPlan(endpoints, null, table.name(), table.id(), keys);
  }

  /// Some SDKs report an endpoint without its scheme.
  private static PathCounts.Key cell(PathCounts.Key key, List<ClientEndpoint> endpoints) {
    String url =
        endpoints.stream()
            .filter(each -> each.isAt(key.endpoint()))
            .map(ClientEndpoint::url)
            .findFirst()
            .orElse(key.endpoint());
    return new PathCounts.Key(key.canary(), key.zone(), url, 0);
  }

  private static CanaryResults results(MonitorView view) {
    return new CanaryResults(
        view.canaries().stream()
            .filter(each -> !each.hasStopped())
            .map(each ->
                new CanaryResults.Canary(each.name(), each.zone(), Alarm.time(each.millis())))
            .toList(),
        PathCounts.sum(view.paths().stream(), key -> cell(key, view.endpoints())).stream()
            .map(path ->
                new CanaryResults.Path(
                    path.key().canary(),
                    path.key().zone(),
                    path.key().endpoint(),
                    path.requests(),
                    path.failures(),
                    path.cause(),
                    JsonRecords.decimal(path.nanos() / 1e6 / path.requests(), 1)))
            .toList());
  }
}
