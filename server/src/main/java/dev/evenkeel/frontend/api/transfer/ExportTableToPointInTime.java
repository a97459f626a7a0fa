package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.backup.BackupOperations;
import dev.evenkeel.frontend.api.backup.RestorableTimes;
import dev.evenkeel.frontend.api.item.ItemShapes;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import dev.evenkeel.service.transfer.ExportFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Starts an export of a table's items at one time, or of its changes between two times.
final class ExportTableToPointInTime implements Operation.Blocking {
  private static final Structure.Builder PERIOD = Structure.of("IncrementalExportSpecification");
  private static final Member<Long> FROM = PERIOD.optional("ExportFromTime", Shape.timestamp());
  private static final Member<Long> TO = PERIOD.optional("ExportToTime", Shape.timestamp());
  private static final Member<String> VIEW =
      PERIOD.optional("ExportViewType", Shape.enumeration("NEW_IMAGE", "NEW_AND_OLD_IMAGES"));

  private static final Structure.Builder SELECTION = Structure.of("FilterSpecification");
  private static final Member<String> CONDITION =
      SELECTION.optional("FilterExpression", Shape.string());
  private static final Member<String> PROJECTION =
      SELECTION.optional("ProjectionExpression", Shape.string());
  private static final Member<String> KEY_CONDITION =
      SELECTION.optional("KeyConditionExpression", Shape.string());
  private static final Member<SequencedMap<String, String>> NAMES =
      SELECTION.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Member<BinaryItem> VALUES =
      SELECTION.optional("ExpressionAttributeValues", ItemShapes.VALUES);

  private static final Structure.Builder INPUT = Structure.of("ExportTableToPointInTimeInput");
  private static final Member<String> TABLE = INPUT.required("TableArn", Shape.tableName());
  private static final Member<Long> TIME = INPUT.optional("ExportTime", Shape.timestamp());
  private static final Member<String> TOKEN = INPUT.optional("ClientToken", Shape.string());
  private static final Member<String> BUCKET = INPUT.required("S3Bucket", TransferRequests.BUCKET);
  private static final Member<String> OWNER = INPUT.optional("S3BucketOwner", Shape.string());
  private static final Member<String> PREFIX = INPUT.optional("S3Prefix", TransferRequests.PREFIX);
  private static final Member<String> ENCRYPTION =
      INPUT.optional("S3SseAlgorithm", Shape.enumeration("AES256", "KMS"));
  private static final Member<String> KMS_KEY =
      INPUT.optional("S3SseKmsKeyId", Shape.string(1, 2048));
  private static final Member<String> FORMAT =
      INPUT.optional("ExportFormat", Shape.enumeration("ION", "DYNAMODB_JSON"));
  private static final Member<String> TYPE =
      INPUT.optional("ExportType", Shape.enumeration("FULL_EXPORT", "INCREMENTAL_EXPORT"));
  private static final Member<Members> INCREMENTAL =
      INPUT.optional("IncrementalExportSpecification", PERIOD.build());
  private static final Member<Members> FILTER =
      INPUT.optional("FilterSpecification", SELECTION.build());
  private static final Structure SHAPE = INPUT.build();

  private static final String INVALID_TIME = "Export Time is invalid";
  private static final int PREFIX_CHARS_MIN = 3;
  private static final int NAME_CHARS_MAX = 255;
  private static final Duration PERIOD_MAX = Duration.ofHours(24);

  private final TableResolver tables;
  private final TransferRequests requests;

  ExportTableToPointInTime(TableResolver tables, TransferRequests requests) {
    this.tables = tables;
    this.requests = requests;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(TABLE));
  }

  @Override
  public Response run(Members request) {
    if (!request.need(TABLE).startsWith("arn:")) {
      throw ApiException.validation(
          "One or more parameter values were invalid: tableArn is not a valid ARN");
    }
    checkMembers(request);
    checkType(request);
    TransferRequests.rejectKms(request.get(ENCRYPTION), request.get(KMS_KEY));
    String echo = echo(request);
    Transfer export =
        requests.startOnce(
            "export",
            request.get(TOKEN),
            echo + JsonTree.write(request.toTree()),
            ticket -> start(request, echo, ticket));
    return Response.ok(TransferJson.describe(export));
  }

  /// AWS makes these checks before it looks up the table.
  private static void checkMembers(Members request) {
    TransferRequests.checkToken(request.get(TOKEN));
    TransferRequests.checkBucketName(request.need(BUCKET), BUCKET.name());
    @Nullable String prefix = request.get(PREFIX);
    if (prefix != null && prefix.length() < PREFIX_CHARS_MIN) {
      throw invalidRequest(
          ValidationMessages.ofConstraint(
                  prefix,
                  PREFIX.name(),
                  "Member must have length greater than or equal to " + PREFIX_CHARS_MIN)
              .getMessage());
    }
    @Nullable Members filter = request.get(FILTER);
    if (filter != null
        && filter.get(NAMES, new TreeMap<>()).values().stream()
            .anyMatch(name -> name.length() > NAME_CHARS_MAX)) {
      throw invalidRequest("The expression attribute map contains a key that is too long");
    }
  }

  private static ApiException invalidRequest(@Nullable String problem) {
    return ApiException.validation("Invalid Request: " + problem);
  }

  private static void checkType(Members request) {
    if (!request.get(TYPE, "").equals("INCREMENTAL_EXPORT")) {
      if (request.has(INCREMENTAL)) {
        throw ApiException.validation(
            "Invalid Request: When Export Type is Full Export , Incremental Export Specification should not be provided");
      }
    } else if (!request.has(INCREMENTAL)
        || !request.need(INCREMENTAL).has(FROM)
        || request.has(TIME)) {
      throw ApiException.validation(
          "Invalid Request: An incremental export needs an IncrementalExportSpecification with ExportFromTime, and no ExportTime");
    }
  }

  private Transfer start(Members request, String echo, TransferRequests.Ticket ticket) {
    @Nullable Table table = tables.find(request.need(TABLE));
    if (table == null || table.status() == Table.Status.DELETING) {
      throw notFound(request);
    }
    // A time in whole seconds may precede the creation of the table by less than a second.
    if (request.get(TIME, Long.MAX_VALUE) < table.identity().createdMillis() - 1_000) {
      throw ApiException.of(ApiException.Kind.INVALID_EXPORT_TIME, INVALID_TIME);
    }
    TableSettings.@Nullable Recovery recovery = table.settings().recovery();
    if (recovery == null || table.restoreState() != null) {
      throw ApiException.of(
          ApiException.Kind.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
          "Point in time recovery is not enabled for table '" + table.name() + "'");
    }
    BackupOperations.Archive archive = requests.requireArchive();
    RestorableTimes times = RestorableTimes.of(table, recovery, archive);
    @Nullable Members period = request.get(INCREMENTAL);
    Backup.Moment end = select(table, period == null ? request.get(TIME) : period.get(TO), times);
    long from = period == null ? 0 : select(table, period.need(FROM), times).micros();
    Transfer.Export spec = spec(request, from, end.micros(), times);
    var _ = new ExportFilter(spec.filter(), table.schema().keys());
    requests.bucket(spec.bucket(), "s3Bucket");
    List<Backup> backups =
        new ArrayList<>(List.of(Backup.asOf(end, ticket.id(), table, ticket.millis())));
    if (spec.isIncremental()) {
      backups.add(
          Backup.asOf(
              archive.at(spec.fromMicros()), Transfer.baseId(ticket.id()), table, ticket.millis()));
    }
    Transfer export = requests.add(ticket, table, echo, spec, backups);
    // A deletion marks the table and then waits for the log that its backups need. Checking in the
    // opposite order ensures that one of the two notices the other.
    tables.catalogue().refresh();
    @Nullable Table current = tables.catalogue().owner(table.id());
    if (current == null || current.status() == Table.Status.DELETING) {
      requests.transfers().remove(export.id());
      throw notFound(request);
    }
    return export;
  }

  private static ApiException notFound(Members request) {
    return ApiException.of(
        ApiException.Kind.TABLE_NOT_FOUND, "Table not found: " + request.need(TABLE));
  }

  private static Transfer.Export spec(Members request, long from, long to, RestorableTimes times) {
    @Nullable Members period = request.get(INCREMENTAL);
    if (period != null && (from >= to || to - from > TimeUnit.MICROSECONDS.convert(PERIOD_MAX))) {
      throw ApiException.of(
          ApiException.Kind.INVALID_EXPORT_TIME,
          "ExportToTime must be after ExportFromTime, by at most 24 hours");
    }
    if (period != null
        && times.window().gaps().stream().anyMatch(gap -> gap.from() < to && gap.to() > from)) {
      throw ApiException.of(
          ApiException.Kind.INVALID_EXPORT_TIME,
          "The archive has no log for a part of that period");
    }
    @Nullable Members filter = request.get(FILTER);
    return new Transfer.Export(
        request.need(BUCKET),
        request.get(PREFIX, ""),
        Transfer.Format.valueOf(request.get(FORMAT, "DYNAMODB_JSON")),
        from,
        to,
        period != null && !period.get(VIEW, "").equals("NEW_IMAGE"),
        filter == null
            ? Transfer.Filter.NONE
            : new Transfer.Filter(
                filter.get(KEY_CONDITION),
                filter.get(CONDITION),
                filter.get(PROJECTION),
                filter.get(NAMES, new TreeMap<>()),
                filter.get(VALUES, BinaryItem.EMPTY)));
  }

  private static Backup.Moment select(
      Table table, @Nullable Long chosenMillis, RestorableTimes times) {
    try {
      return times.select(table, chosenMillis, RestorableTimes.Use.EXPORT);
    } catch (ApiException e) {
      if (e.kind() != ApiException.Kind.INVALID_RESTORE_TIME) {
        throw e;
      }
      if (chosenMillis != null
          && times.isTooEarly(chosenMillis)
          && chosenMillis >= table.identity().createdMillis()) {
        throw ApiException.of(
            ApiException.Kind.INVALID_EXPORT_TIME,
            "Point in Time Recovery is not available for specified export time");
      }
      // AWS gives no reason for any other time outside the recovery period.
      boolean isOutside =
          chosenMillis != null
              && (times.isTooEarly(chosenMillis) || chosenMillis > times.now() / 1_000);
      throw ApiException.of(
          ApiException.Kind.INVALID_EXPORT_TIME,
          INVALID_TIME + (isOutside ? "" : ". " + e.getMessage()));
    }
  }

  private static String echo(Members request) {
    JsonOut out = JsonOut.start();
    for (Member<String> member : List.of(TOKEN, BUCKET, OWNER, PREFIX, TYPE)) {
      out.string(member.name(), request.get(member));
    }
    out.string(ENCRYPTION.name(), "AES256")
        .string(FORMAT.name(), request.get(FORMAT, "DYNAMODB_JSON"));
    @Nullable Members filter = request.get(FILTER);
    if (filter != null) {
      Map<String, @Nullable Object> texts = filter.toTree();
      texts.remove(VALUES.name());
      out.object(FILTER.name()).members(JsonTree.write(texts));
      if (filter.has(VALUES)) {
        out.name(VALUES.name()).item(filter.need(VALUES));
      }
      out.end();
    }
    return out.toText();
  }
}
