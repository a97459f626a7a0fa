package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.policy.Context;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Starts writing the items under a prefix to an existing table.
record StartBulkPutItems(TableResolver tables, TransferRequests requests)
    implements Operation.Blocking {
  private static final long UNITS_MIN = 1_024;

  private static final Structure.Builder SOURCE_SHAPE = Structure.of("InputS3Configuration");
  private static final Member<String> BUCKET =
      SOURCE_SHAPE.required("S3Bucket", TransferRequests.BUCKET);
  private static final Member<String> FORMAT =
      SOURCE_SHAPE.required("InputFormat", Shape.enumeration("DYNAMODB_JSON", "ION"));
  private static final Member<String> PREFIX =
      SOURCE_SHAPE.optional("S3KeyPrefix", TransferRequests.PREFIX);
  private static final Member<String> COMPRESSION =
      SOURCE_SHAPE.optional("InputCompressionType", Shape.enumeration("ZSTD", "NONE", "GZIP"));

  private static final Structure.Builder OUTPUT_SHAPE = Structure.of("OutputS3Configuration");
  private static final Member<List<String>> TYPES =
      OUTPUT_SHAPE.required(
          "OutputType", Shape.list(Shape.enumeration("CONDITION_CHECK_FAILURE", "ERROR")));
  private static final Member<String> OUTPUT_BUCKET =
      OUTPUT_SHAPE.optional("S3Bucket", TransferRequests.BUCKET);
  private static final Member<String> OUTPUT_PREFIX =
      OUTPUT_SHAPE.optional("S3KeyPrefix", TransferRequests.PREFIX);
  private static final Member<String> ENCRYPTION =
      OUTPUT_SHAPE.optional("S3SseAlgorithm", Shape.enumeration("AES256", "KMS"));
  private static final Member<String> KMS_KEY =
      OUTPUT_SHAPE.optional("S3SseKmsKeyId", Shape.string(1, 2048));

  static {
    SOURCE_SHAPE.optional("S3BucketOwner", Shape.string());
    OUTPUT_SHAPE.optional("S3BucketOwner", Shape.string());
  }

  private static final Structure.Builder INPUT = Structure.of("StartBulkPutItemsInput");
  private static final Member<Members> SOURCE =
      INPUT.required("InputS3Configuration", SOURCE_SHAPE.build());
  private static final Member<Members> OUTPUT =
      INPUT.required("OutputS3Configuration", OUTPUT_SHAPE.build());
  private static final Member<String> TABLE = INPUT.required("TableName", Shape.tableName());
  private static final Member<String> TOKEN = INPUT.optional("ClientToken", Shape.string());
  private static final Member<Long> UNITS =
      INPUT.optional("MaxWriteRequestUnits", Shape.number(UNITS_MIN));
  private static final Member<String> TIER =
      INPUT.optional("PerformanceTier", Shape.enumeration("ACCELERATED", "STANDARD"));
  private static final Structure SHAPE = INPUT.build();

  @Override
  public Structure input() {
    return SHAPE;
  }

  /// AWS has no action with the operation's name.
  @Override
  public void needs(Members request, Needs needs) {
    needs
        .withAction("dynamodb:StartBulkOperation")
        .resource("dynamodb", BulkOperations.ALL, Context.EMPTY);
    needs.withAction("dynamodb:BulkPutItems").table(request.need(TABLE));
    needs.objects(request.need(SOURCE).need(BUCKET), request.need(SOURCE).get(PREFIX, ""));
  }

  @Override
  public Response run(Members request) {
    TransferRequests.checkToken(request.get(TOKEN));
    Transfer.BulkPut spec = spec(request);
    if (requests.archive() == null) {
      throw ApiException.validation(
          "Bulk puts need an archive: start the region's nodes with --archive");
    }
    Map<String, @Nullable Object> members = request.toTree();
    members.put(TIER.name(), request.get(TIER, "STANDARD"));
    String parameters = JsonTree.write(members);
    members.remove(TABLE.name());
    String echo = JsonTree.write(members);
    return Response.ok(
        BulkOperations.describe(
            requests.startOnce(
                "bulk-put",
                request.get(TOKEN),
                parameters,
                ticket -> {
                  requests.bucket(spec.bucket(), "inputS3Configuration.s3Bucket");
                  requests.bucket(spec.output().bucket(), "outputS3Configuration.s3Bucket");
                  Table table = target(request);
                  return requests.add(ticket, table, echo, spec, List.of());
                })));
  }

  private static Transfer.BulkPut spec(Members request) {
    Members source = request.need(SOURCE);
    Members output = request.need(OUTPUT);
    List<String> types = output.need(TYPES);
    if (!output.has(OUTPUT_BUCKET) || types.isEmpty()) {
      throw ApiException.validation(
          "One or more parameter values were invalid: OutputS3Configuration needs an S3Bucket and an OutputType");
    }
    TransferRequests.rejectKms(output.get(ENCRYPTION), output.get(KMS_KEY));
    return new Transfer.BulkPut(
        new Transfer.Import(
            source.need(BUCKET),
            source.get(PREFIX, ""),
            Transfer.Format.valueOf(source.need(FORMAT)),
            Transfer.Compression.valueOf(source.get(COMPRESSION, "NONE")),
            ',',
            List.of()),
        new Transfer.Output(
            output.need(OUTPUT_BUCKET),
            output.get(OUTPUT_PREFIX, ""),
            types.contains("ERROR"),
            types.contains("CONDITION_CHECK_FAILURE")),
        request.get(UNITS, 0L));
  }

  /// If two requests for one table pass these checks together, the partitions reject one of the
  /// bulk puts, or both.
  private Table target(Members request) {
    Table table = tables.named(request.need(TABLE));
    List<TableIndex> indexes = table.derivedState().globalIndexes();
    if (table.global() != null) {
      throw ApiException.validation("Bulk put items is not supported on global tables");
    }
    if (request.get(TIER, "").equals("ACCELERATED")
        && indexes.stream().anyMatch(TableIndex::isVector)) {
      throw ApiException.validation(
          "PerformanceTier ACCELERATED is not supported on a table with a vector index");
    }
    if (!table.servesClients() || table.restoreState() != null) {
      throw inUse("Table is being created, restored or deleted: " + table.name());
    }
    if (indexes.stream().anyMatch(index -> index.status() == TableIndex.Status.CREATING)) {
      throw inUse("Table is creating a secondary index: " + table.name());
    }
    if (requests.transfers().all().stream()
        .anyMatch(each -> each.isBulkPut() && each.isRunning() && each.table() == table.id())) {
      throw inUse("Table has ongoing bulk operations, please wait and try again");
    }
    return table;
  }

  private static ApiException inUse(String message) {
    return ApiException.of(ApiException.Kind.RESOURCE_IN_USE, message);
  }
}
