package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.ServiceArn;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.table.ImportedTables;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.frontend.api.wire.ValidationMessages;
import dev.evenkeel.platform.environment.Bucket;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Starts loading the objects under a prefix into a new table.
final class ImportTable implements Operation.Blocking {
  private static final Structure.Builder SOURCE_SHAPE = Structure.of("S3BucketSource");

  private static final Member<String> OWNER =
      SOURCE_SHAPE.optional("S3BucketOwner", Shape.string());

  private static final Member<String> BUCKET =
      SOURCE_SHAPE.required("S3Bucket", TransferRequests.BUCKET);
  private static final Member<String> PREFIX =
      SOURCE_SHAPE.optional("S3KeyPrefix", TransferRequests.PREFIX);

  private static final Structure.Builder CSV_SHAPE = Structure.of("CsvOptions");
  private static final Member<String> DELIMITER =
      CSV_SHAPE.optional("Delimiter", Shape.string(1, 1));
  private static final Member<List<String>> HEADER =
      CSV_SHAPE.optional("HeaderList", Shape.list(Shape.string(1, 65_536), 1, 255));
  private static final Structure.Builder OPTIONS_SHAPE = Structure.of("InputFormatOptions");
  private static final Member<Members> CSV = OPTIONS_SHAPE.optional("Csv", CSV_SHAPE.build());

  private static final Structure.Builder INPUT = Structure.of("ImportTableInput");
  private static final Member<String> TOKEN = INPUT.optional("ClientToken", Shape.string());
  private static final Member<Members> SOURCE =
      INPUT.required("S3BucketSource", SOURCE_SHAPE.build());
  private static final Member<String> FORMAT =
      INPUT.required("InputFormat", Shape.enumeration("DYNAMODB_JSON", "ION", "CSV"));
  private static final Member<Members> OPTIONS =
      INPUT.optional("InputFormatOptions", OPTIONS_SHAPE.build());
  private static final Member<String> COMPRESSION =
      INPUT.optional("InputCompressionType", Shape.enumeration("ZSTD", "NONE", "GZIP"));
  private static final Member<Members> TABLE =
      INPUT.required("TableCreationParameters", ImportedTables.PARAMETERS);
  private static final Structure SHAPE = INPUT.build();

  private static final String DELIMITERS = ",;:|\t ";

  /// The table gets at least one partition for this many bytes of objects, which may be compressed.
  private static final long BYTES_PER_PARTITION = 512 << 20;

  private final ImportedTables tables;
  private final TransferRequests requests;

  ImportTable(ImportedTables tables, TransferRequests requests) {
    this.tables = tables;
    this.requests = requests;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(TABLE).text("TableName"));
    needs.objects(request.need(SOURCE).need(BUCKET), request.need(SOURCE).get(PREFIX, ""));
  }

  @Override
  public Response run(Members request) {
    TransferRequests.checkToken(request.get(TOKEN));
    Transfer.Import spec = spec(request);
    Map<String, @Nullable Object> members = request.toTree();
    members.put(COMPRESSION.name(), spec.compression().name());
    Map<String, @Nullable Object> source = request.need(SOURCE).toTree();
    source.putIfAbsent(OWNER.name(), ServiceArn.ACCOUNT);
    // A repeated request is compared as the client sent it.
    String given = JsonTree.write(members);
    members.put(SOURCE.name(), source);
    String echo = JsonTree.write(members);
    return Response.ok(
        TransferJson.describe(
            requests.startOnce(
                "import",
                request.get(TOKEN),
                given,
                ticket -> start(request, spec, echo, ticket))));
  }

  private static Transfer.Import spec(Members request) {
    Transfer.Format format = Transfer.Format.valueOf(request.need(FORMAT));
    @Nullable Members csv = request.has(OPTIONS) ? request.need(OPTIONS).get(CSV) : null;
    if (csv != null && format != Transfer.Format.CSV) {
      throw ApiException.validation(
          "Unsupported InputFormatOptions for the given input format: " + format);
    }
    String delimiter = csv == null ? "," : csv.get(DELIMITER, ",");
    if (!DELIMITERS.contains(delimiter)) {
      throw ValidationMessages.ofConstraint(
          delimiter,
          "inputFormatOptions.csv.delimiter",
          "Member must satisfy regular expression pattern: [,;:|\\t ]");
    }
    List<String> header = csv == null ? List.of() : csv.get(HEADER, List.of());
    if (new HashSet<>(header).size() < header.size()) {
      throw ApiException.validation("HeaderList contains a column twice");
    }
    Members source = request.need(SOURCE);
    return new Transfer.Import(
        source.need(BUCKET),
        source.get(PREFIX, ""),
        format,
        Transfer.Compression.valueOf(request.get(COMPRESSION, "NONE")),
        delimiter.charAt(0),
        header);
  }

  private Transfer start(
      Members request, Transfer.Import spec, String echo, TransferRequests.Ticket ticket) {
    Table empty =
        tables.of(
            request.need(TABLE),
            partitions(requests.bucket(spec.bucket(), "s3BucketSource.s3Bucket"), spec));
    Table table = empty.withRestoreState(RestoreState.ofImport(ticket.id(), ticket.millis()));
    Transfer transfer =
        requests.add(
            ticket,
            table,
            echo,
            spec,
            List.of(Backup.ofImport(ticket.id(), empty, ticket.millis())));
    try {
      tables.add(table);
    } catch (ApiException e) {
      if (e.kind() == ApiException.Kind.RESOURCE_IN_USE) {
        requests.transfers().remove(transfer.id());
      }
      throw e;
    }
    return transfer;
  }

  private static int partitions(Bucket bucket, Transfer.Import spec) {
    try {
      long bytes =
          bucket.list(spec.prefix(), Limits.IMPORT_OBJECTS_MAX).stream()
              .mapToLong(Bucket.Entry::bytes)
              .sum();
      return Math.clamp(Math.ceilDiv(bytes, BYTES_PER_PARTITION), 1, Partitioning.COUNT_MAX);
    } catch (IOException _) {
      // The import lists the objects again, and reports the failure.
      return 1;
    }
  }
}
