package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.monitoring.CanaryStatus;
import dev.evenkeel.data.monitoring.DataOperations;
import dev.evenkeel.data.monitoring.PathCounts;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.admin.AdminOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Tally;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Accepts the outcomes that a canary or an application has observed. The format is described in
/// `docs/reference/client-reports.md`.
///
/// Reports raise alarms and move leaders, so they count only for the tables that their sender may
/// use.
final class ReportObservations implements AdminOperation.Filtered {
  private static final Structure.Builder EACH = Structure.of("Observation");
  private static final Member<String> KIND =
      EACH.required("Kind", Shape.enumeration("call", "attempt", "probe"));
  private static final Member<Integer> AGE =
      EACH.optional("AgeSeconds", Shape.integer(0, Integer.MAX_VALUE));
  private static final Member<String> OPERATION = EACH.optional("Operation", Shape.string(0, 100));
  private static final Member<String> TABLE = EACH.optional("Table", Shape.string(0, 1_024));
  private static final Member<String> ENDPOINT = EACH.optional("Endpoint", Shape.string(0, 300));
  private static final Member<Integer> LEADER =
      EACH.optional("Leader", Shape.integer(0, NodeIdentity.NODES_MAX));
  private static final Member<String> ERROR = EACH.optional("Error", Shape.string(0, 200));
  private static final Member<Integer> STATUS = EACH.optional("Status", Shape.integer(0, 999));
  private static final Member<Long> MICROS = EACH.required("Micros", Shape.number(0));
  private static final Member<Integer> COUNT = EACH.optional("Count", Shape.integer(1, 10_000_000));

  private static final Structure.Builder REPORT = Structure.of("ReportObservationsInput");
  private static final Member<String> ID = REPORT.required("Id", Shape.string(1, 100));
  private static final Member<String> ZONE = REPORT.optional("Zone", Shape.name(1, 64));
  private static final Member<String> CANARY = REPORT.optional("Canary", Shape.name(1, 64));
  private static final Member<Boolean> STOPPING = REPORT.optional("Stopping", Shape.bool());
  private static final Member<List<Members>> OBSERVATIONS =
      REPORT.required("Observations", Shape.list(EACH.build(), 0, 1_000));
  private static final Structure INPUT = REPORT.build();

  private static final Duration AGE_MAX = Duration.ofDays(1);

  /// Far above the highest latency bucket. Keeps sums from overflowing.
  private static final long MICROS_MAX = 60_000_000;

  private static final int IDS_KEPT = 10_000;
  private static final Pattern URL = Pattern.compile("[\\w.:/\\[\\]-]{1,200}");

  /// Any other cause is counted as `Other`, so that clients cannot make the counts grow.
  private static final Set<String> CAUSES =
      Stream.concat(
              Stream.of(ApiException.Kind.values()).map(ApiException.Kind::shape),
              Stream.of("", "Timeout", "ConnectionError", "WrongValue", "StaleValue"))
          .collect(Collectors.toSet());

  private final Reporter reporter;
  private final Catalogue catalogue;
  private final Clock time;
  private final ReentrantLock lock = new ReentrantLock();

  /// The latest reports, so that a retry is not counted again. Guarded by `lock`.
  private final SequencedSet<String> ids = new LinkedHashSet<>();

  ReportObservations(Reporter reporter, Catalogue catalogue, Clock time) {
    this.reporter = reporter;
    this.catalogue = catalogue;
    this.time = time;
  }

  @Override
  public Structure input() {
    return INPUT;
  }

  @Override
  public void needs(Members report, Needs needs) {
    needs.unscoped();
    if (report.has(CANARY)
        || report.need(OBSERVATIONS).stream()
            .anyMatch(each -> each.need(KIND).equals("probe") || each.get(LEADER, 0) != 0)) {
      needs.table(
          "evenkeel:UseInternalTable", InternalTable.CANARY.tableName(), null, Needs.Keys.NONE);
    }
  }

  @Override
  public JsonOut respond(Members report, Permissions permissions) {
    String canary = report.get(CANARY, "");
    String zone = report.get(ZONE, "");
    if (!canary.isEmpty()) {
      reporter
          .paths()
          .add(new CanaryStatus(canary, zone, time.wallMillis(), report.get(STOPPING, false)));
    }
    if (isNew(report.need(ID))) {
      report.need(OBSERVATIONS).stream()
          .filter(each -> each.get(AGE, 0) <= AGE_MAX.toSeconds())
          .forEach(each -> count(each, canary, zone, permissions));
    }
    return JsonOut.start();
  }

  private boolean isNew(String id) {
    lock.lock();
    try {
      if (ids.size() > IDS_KEPT) {
        ids.removeFirst();
      }
      return ids.add(id);
    } finally {
      lock.unlock();
    }
  }

  private void count(Members observation, String canary, String zone, Permissions permissions) {
    Duration age = Duration.ofSeconds(observation.get(AGE, 0));
    long millis = time.wallMillis() - age.toMillis();
    String kind = observation.need(KIND);
    String error = observation.get(ERROR, "");
    int status = observation.get(STATUS, 0);
    String cause = CAUSES.contains(error) ? error : "Other";
    boolean isFailure = !error.isEmpty() && (status == 0 || status >= 500 || kind.equals("probe"));
    long nanos = 1_000 * Math.min(observation.need(MICROS), MICROS_MAX);
    Tally tally = Tally.of(observation.get(COUNT, 1), cause, isFailure, nanos);
    String operation = observation.get(OPERATION, "");
    boolean isForRegion = !canary.isEmpty() || mayReport(permissions, operation, "*");
    if (!kind.equals("probe")) {
      if (!DataOperations.contains(operation)) {
        return;
      }
      Source source =
          kind.equals("attempt")
              ? Source.ATTEMPT
              : canary.isEmpty() ? Source.CLIENT : Source.CANARY;
      boolean isWrite = DataOperations.isWrite(operation);
      if (isForRegion) {
        reporter.add(millis, new Series(Series.REGION, source, isWrite), tally);
      }
      @Nullable Table table = catalogue.find(observation.get(TABLE, ""));
      if (table != null && !table.isInternal() && mayReport(permissions, operation, table.name())) {
        reporter.add(millis, new Series(table.name(), source, isWrite), tally);
      }
    }
    String endpoint = observation.get(ENDPOINT, "");
    if (isForRegion && !kind.equals("call") && URL.matcher(endpoint).matches()) {
      PathCounts.Key key = new PathCounts.Key(canary, zone, endpoint, observation.get(LEADER, 0));
      reporter
          .paths()
          .add(
              age,
              new PathCounts(
                  key, tally.requests(), tally.failures(), isFailure ? cause : "", tally.nanos()));
    }
  }

  /// @param table a name, or `*` for all tables
  private static boolean mayReport(Permissions permissions, String operation, String table) {
    return permissions.allows("dynamodb:DescribeTable", table)
        || (DataOperations.contains(operation)
            && permissions.allows("dynamodb:" + operation, table));
  }
}
