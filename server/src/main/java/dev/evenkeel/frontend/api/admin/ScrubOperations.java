package dev.evenkeel.frontend.api.admin;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.catalogue.ScrubRun;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.admin.ScrubReport;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Permissions;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.platform.environment.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The admin operations that request a scrub run and report on it. A request replaces one that is
/// still running.
///
/// @param time the region clock
public record ScrubOperations(ScrubStore store, Catalogue catalogue, Zones zones, Clock time) {
  private static final Structure.Builder START_BUILDER = Structure.of("StartScrubInput");
  private static final Member<String> TABLE =
      START_BUILDER.optional("TableName", Shape.string(1, 1_024));
  private static final Structure START_INPUT = START_BUILDER.build();

  private static final Structure.Builder REPAIR_BUILDER = Structure.of("RepairPartitionInput");
  private static final Member<String> PARTITION =
      REPAIR_BUILDER.required("Partition", Shape.string(1, 20));
  private static final Member<String> FROM = REPAIR_BUILDER.required("From", Shape.string(1, 20));
  private static final Structure REPAIR_INPUT = REPAIR_BUILDER.build();

  private static final Structure DESCRIBE_INPUT = Structure.of("DescribeScrubInput").build();

  List<JsonOperation> all() {
    return List.of(
        new JsonOperation("StartScrub", START_INPUT, this::start),
        new JsonOperation("RepairPartition", REPAIR_INPUT, this::repair),
        new JsonOperation(
            "DescribeScrub", DESCRIBE_INPUT, (_, permissions) -> describe(permissions)));
  }

  private JsonOut start(Members request) {
    @Nullable String name = request.get(TABLE);
    ScrubRun.Scope all = ScrubRun.Scope.all(true);
    if (name == null) {
      return request(all);
    }
    Table table = catalogue.named(name);
    if (!table.servesItems()) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_IN_USE,
          "Table " + table.name() + " is " + table.status() + ", so it cannot be scrubbed");
    }
    return request(new ScrubRun.Scope(table.id(), 0, all.task()));
  }

  private JsonOut repair(Members request) {
    String partition = request.need(PARTITION);
    ScrubFinding finding =
        store.findings().read().stream()
            .filter(each ->
                each.state() == ScrubFinding.State.OPEN
                    && each.group() != 0
                    && Long.toString(each.group()).equals(partition))
            .findFirst()
            .orElseThrow(() ->
                ApiException.validation(
                    "Partition "
                        + partition
                        + " has no open finding; see 'evenkeel scrub --status'"));
    return request(
        new ScrubRun.Scope(
            finding.table(),
            finding.group(),
            new ScrubMessage.CheckReplicas(true, source(request.need(FROM)))));
  }

  private int source(String from) {
    if (from.equals("archive")) {
      return ScrubMessage.CheckReplicas.ARCHIVE;
    }
    return zones.zones().keySet().stream()
        .filter(node -> node.toString().equals(from))
        .findFirst()
        .orElseThrow(() ->
            ApiException.validation(
                "The source must be 'archive' or one of the nodes "
                    + zones.zones().keySet()
                    + ": "
                    + from));
  }

  private JsonOut request(ScrubRun.Scope scope) {
    return JsonOut.start()
        .number(
            "request",
            store.request().update(last -> last.successor(scope, time.wallMillis())).number());
  }

  /// Reads the runs first, so that the response has all findings of a run that has ended.
  private JsonOut describe(Permissions permissions) {
    ScrubRun request = store.request().read();
    ScrubRun cycle = store.cycle().read();
    store.files().read();
    store.verified().read();
    return JsonOut.of(
        new ScrubReport(
            time(store.oldestVerifiedMillis(zones.zones().keySet())),
            describe(cycle, null, null),
            describe(request, null, unverifiedFiles(request)),
            store.findings().read().stream()
                .map(finding ->
                    describe(
                        finding,
                        null,
                        permissions.allowsKeysOf(tableName(finding)) ? finding.keys() : List.of(),
                        isPartOf(request, finding)))
                .toList()));
  }

  private @Nullable String tableName(ScrubFinding finding) {
    return catalogue.tables().stream()
        .filter(table -> table.id() == finding.table())
        .map(Table::name)
        .findFirst()
        .orElse(null);
  }

  /// Whether the finding is in the request's scope, and was made during it or is still unresolved.
  private static boolean isPartOf(ScrubRun request, ScrubFinding finding) {
    ScrubRun.Scope scope = request.scope();
    boolean isInScope =
        scope.isAll()
            || (finding.table() == scope.table()
                && (scope.group() == 0 || scope.group() == finding.group()));
    return isInScope && (!finding.isResolved() || finding.millis() >= request.startedMillis());
  }

  private List<String> unverifiedFiles(ScrubRun request) {
    List<String> reasons = new ArrayList<>();
    for (int node :
        request.scope().isAll() && request.number() > 0
            ? zones.zones().keySet()
            : Set.<Integer>of()) {
      ScrubStore.@Nullable FilePass pass = store.filePass(node);
      if (pass == null || pass.request() < request.number()) {
        reasons.add("node " + node + " has not read its files");
      } else if (!pass.problem().isEmpty()) {
        reasons.add("node " + node + ": " + pass.problem());
      }
    }
    return reasons;
  }

  public static ScrubReport.Run describe(
      ScrubRun run, @Nullable String table, @Nullable List<String> unverifiedFiles) {
    ScrubRun.Counts counts = run.counts();
    return new ScrubReport.Run(
        run.number(),
        run.isRunning(),
        time(run.startedMillis()),
        run.total(),
        counts.equal(),
        counts.singleCopy(),
        counts.different(),
        run.notCompared(),
        counts.withArchive(),
        JsonOut.singleLine(run.reason()),
        table,
        unverifiedFiles);
  }

  public static ScrubReport.Finding describe(
      ScrubFinding finding,
      @Nullable String table,
      @Nullable List<String> keys,
      @Nullable Boolean isInRequest) {
    return new ScrubReport.Finding(
        finding.kind().label(),
        finding.state().label(),
        finding.group(),
        finding.node(),
        time(finding.millis()),
        JsonOut.singleLine(finding.message()),
        table,
        keys,
        isInRequest);
  }

  /// Formats a time to the second, or returns an empty string for 0.
  public static String time(long millis) {
    return millis == 0
        ? ""
        : Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
