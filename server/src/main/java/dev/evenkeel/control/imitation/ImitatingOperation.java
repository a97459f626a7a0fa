package dev.evenkeel.control.imitation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.ForwardingOperation;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.RequestTrace;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Makes an operation as slow and as strict as on AWS. It rejects a request that comes too early,
/// and shows a change that has already completed as still in progress.
record ImitatingOperation(
    Operation operation,
    Transitions transitions,
    TableResolver tables,
    BackupStore backups,
    Environment environment)
    implements ForwardingOperation {
  private static final Duration EXPORT_PERIOD_MIN = Duration.ofMinutes(15);

  /// Ends an iterator whose page is empty on purpose. No other iterator has this character.
  private static final String EMPTY_PAGE = "~";

  @Override
  public void run(Members request, Reply reply) {
    switch (id()) {
      case "CreateBackup" -> requireOlderTable(request, reply);
      case "UpdateContinuousBackups" ->
          requireOlderTable(request, editing(reply, this::showNewRecovery));
      case "PutResourcePolicy", "DeleteResourcePolicy" -> changePolicy(request, reply);
      case "DeleteBackup", "RestoreTableFromBackup" ->
          environment
              .tasks()
              .fork(name(), RequestTrace.continued(() -> requireAvailable(request, reply)));
      case "ExportTableToPointInTime" -> requireLongPeriod(request, reply);
      case "UpdateContributorInsights" -> changeInsights(request, reply);
      case "GetRecords" -> insertEmptyPages(request, reply);
      case "DescribeContinuousBackups" ->
          operation.run(
              request,
              editing(
                  reply,
                  each -> {
                    showNewTable(request, each);
                    showNewRecovery(each);
                  }));
      case "DescribeBackup", "ListBackups" ->
          operation.run(request, editing(reply, this::showNewBackup));
      case "DescribeContributorInsights", "ListContributorInsights" ->
          operation.run(request, editing(reply, this::showInsights));
      default -> operation.run(request, reply);
    }
  }

  private void requireOlderTable(Members request, Reply reply) {
    @Nullable Table table = table(request, "TableName");
    if (table != null && transitions.isNew(table)) {
      throw table.visibleStatus() == Table.Status.CREATING
          ? ApiException.of(ApiException.Kind.TABLE_NOT_FOUND, "Table not found: " + table.name())
          : ApiException.of(
              ApiException.Kind.CONTINUOUS_BACKUPS_UNAVAILABLE,
              "Backups are being enabled for the table: " + table.name() + ". Please retry later");
    }
    operation.run(request, reply);
  }

  private void showNewTable(Members request, Map<String, Object> object) {
    @Nullable Table table = table(request, "TableName");
    if (table != null && transitions.isNew(table)) {
      object.replace("ContinuousBackupsStatus", "DISABLED");
    }
  }

  /// AWS's latest restorable time lags, so at first it equals the earliest.
  private void showNewRecovery(Map<String, Object> object) {
    if (object.get("EarliestRestorableDateTime") instanceof BigDecimal seconds
        && transitions.isRecent(seconds.movePointRight(3).longValue())) {
      object.replace("LatestRestorableDateTime", seconds);
    }
  }

  private void changePolicy(Members request, Reply reply) {
    Arns.TableOrStream target =
        tables.arns().resource(Objects.requireNonNull(request.text("ResourceArn")));
    @Nullable Table table = tables.find(target.table());
    if (table == null || target.stream() != null) {
      operation.run(request, reply);
      return;
    }
    transitions.checkPolicySettled(table);
    operation.run(
        request,
        reply.onSuccess(response -> {
          @Nullable Table after = tables.find(table.name());
          if (after != null && !Objects.equals(after.policy(), table.policy())) {
            transitions.onPolicyChange(table);
          }
          return response;
        }));
  }

  /// Blocks. The operation rejects the deletion of a system backup, for which no wait would help.
  private void requireAvailable(Members request, Reply reply) {
    String arn = Objects.requireNonNull(request.text("BackupArn"));
    try {
      @Nullable Backup backup = backups.find(arn.substring(arn.lastIndexOf('/') + 1));
      if (backup != null
          && backup.arn().equals(arn)
          && !(backup.type() == Backup.Type.SYSTEM && name().equals("DeleteBackup"))
          && transitions.isCreating(backup)) {
        throw ApiException.of(ApiException.Kind.BACKUP_IN_USE, "Backup is being created: " + arn);
      }
      operation.run(request, reply);
    } catch (Throwable cause) {
      reply.fail(cause);
    }
  }

  private void showNewBackup(Map<String, Object> object) {
    if (object.get("BackupCreationDateTime") instanceof BigDecimal seconds
        && transitions.isRecent(seconds.movePointRight(3).longValue())) {
      object.replace("BackupStatus", "AVAILABLE", "CREATING");
    }
  }

  /// The operation reports a missing table, and one without point-in-time recovery.
  private void requireLongPeriod(Members request, Reply reply) {
    @Nullable Table table = table(request, "TableArn");
    if ("INCREMENTAL_EXPORT".equals(request.text("ExportType"))
        && request.find("IncrementalExportSpecification") instanceof Members period
        && period.find("ExportFromTime") instanceof Long from
        && table != null
        && table.settings().recovery() != null) {
      long to =
          period.find("ExportToTime") instanceof Long end ? end : environment.clock().wallMillis();
      if (to - from < EXPORT_PERIOD_MIN.toMillis()) {
        throw ApiException.of(
            ApiException.Kind.INVALID_EXPORT_TIME,
            "Difference between export period from time and export period to time is less than 15 minutes");
      }
    }
    operation.run(request, reply);
  }

  private void changeInsights(Members request, Reply reply) {
    boolean enables = "ENABLE".equals(request.text("ContributorInsightsAction"));
    Table table = tables.named(Objects.requireNonNull(request.text("TableName")));
    @Nullable Long id = target(table, request.text("IndexName"));
    if (id != null && (enables || table.settings().insights().containsKey(id))) {
      transitions.beginInsightsChange(id, enables);
    }
    operation.run(request, reply);
  }

  private void showInsights(Map<String, Object> object) {
    @Nullable Table table =
        object.get("TableName") instanceof String name ? tables.find(name) : null;
    @Nullable Long id = table == null ? null : target(table, (String) object.get("IndexName"));
    if (id != null && transitions.isChangingInsights(id)) {
      object.replace("ContributorInsightsStatus", "ENABLED", "ENABLING");
      object.replace("ContributorInsightsStatus", "DISABLED", "DISABLING");
    }
  }

  /// Returns the ID of the table or of its index, or null if it has no such index.
  private static @Nullable Long target(Table table, @Nullable String index) {
    if (index == null) {
      return table.id();
    }
    @Nullable TableIndex found = table.derivedState().index(index);
    return found == null ? null : found.id();
  }

  /// An empty page follows each page with records.
  private void insertEmptyPages(Members request, Reply reply) {
    String given = Objects.requireNonNull(request.text("ShardIterator"));
    if (!given.endsWith(EMPTY_PAGE)) {
      // The pattern matches the end of the last record, and the iterator that follows it.
      operation.run(
          request,
          rewriting(
              reply,
              page ->
                  page.replaceFirst(
                      "(\\}\\],\"NextShardIterator\":\"[^\"]*)(\"\\})$",
                      "$1" + EMPTY_PAGE + "$2")));
      return;
    }
    // The read only reports an invalid limit, and an iterator that is invalid, expired or trimmed.
    String iterator = given.substring(0, given.length() - EMPTY_PAGE.length());
    JsonOut read = JsonOut.start().string("ShardIterator", iterator);
    read.number("Limit", request.find("Limit") instanceof Integer limit ? limit : 1);
    JsonOut empty =
        JsonOut.start().array("Records").endArray().string("NextShardIterator", iterator);
    operation.run(input().read(Response.ok(read).body()), reply.onSuccess(_ -> Response.ok(empty)));
  }

  private @Nullable Table table(Members request, String member) {
    return tables.find(Objects.requireNonNull(request.text(member)));
  }

  private static Reply rewriting(Reply reply, UnaryOperator<String> edit) {
    return reply.onSuccess(response -> {
      byte[] body = edit.apply(new String(response.body(), UTF_8)).getBytes(UTF_8);
      return new Response(response.status(), body, body.length, "");
    });
  }

  /// @param edit receives each JSON object of a successful response
  private static Reply editing(Reply reply, Consumer<Map<String, Object>> edit) {
    return rewriting(reply, text -> JsonTree.write(visit(JsonTree.read(text), edit)));
  }

  @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
  private static @Nullable Object visit(@Nullable Object tree, Consumer<Map<String, Object>> edit) {
    if (tree instanceof Map<?, ?> object) {
      edit.accept((Map<String, Object>) object);
      object.values().forEach(each -> visit(each, edit));
    } else if (tree instanceof List<?> array) {
      array.forEach(each -> visit(each, edit));
    }
    return tree;
  }
}
