package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An export, an import or a bulk put. Times are epoch milliseconds.
///
/// @param id sorts by start time; see `Backup.newId`
/// @param table the table's number
/// @param request the members of the description that never change, as a JSON object
/// @param fingerprint a digest of the request, for comparison with a repeated one
public record Transfer(
    String id,
    long table,
    String tableArn,
    String tableUuid,
    String request,
    String fingerprint,
    Spec spec,
    long startMillis,
    TransferState state) {
  public enum Format {
    DYNAMODB_JSON,
    ION,
    CSV
  }

  public enum Compression {
    NONE,
    GZIP,
    ZSTD
  }

  /// What to transfer.
  public sealed interface Spec {
    String bucket();

    String prefix();
  }

  /// @param fromMicros the start of an incremental export, or 0 for a full one
  public record Export(
      String bucket,
      String prefix,
      Format format,
      long fromMicros,
      long toMicros,
      boolean hasOldImages,
      Filter filter)
      implements Spec {
    public boolean isIncremental() {
      return fromMicros != 0;
    }
  }

  /// The expressions that select an export's items and attributes. Each is null if it is absent.
  public record Filter(
      @Nullable String keyCondition,
      @Nullable String condition,
      @Nullable String projection,
      Map<String, String> names,
      BinaryItem values) {
    public static final Filter NONE = new Filter(null, null, null, Map.of(), BinaryItem.EMPTY);
  }

  /// @param header the CSV columns; empty if each object starts with them
  public record Import(
      String bucket,
      String prefix,
      Format format,
      Compression compression,
      char delimiter,
      List<String> header)
      implements Spec {}

  /// A load into an existing table.
  ///
  /// @param unitsMax the most write units per second, or 0 for no limit
  public record BulkPut(Import input, Output output, long unitsMax) implements Spec {
    @Override
    public String bucket() {
      return input.bucket();
    }

    @Override
    public String prefix() {
      return input.prefix();
    }
  }

  /// Where a bulk put reports the items that it has not written, and which of them.
  public record Output(
      String bucket, String prefix, boolean hasErrors, boolean hasConditionFailures) {}

  public boolean isBulkPut() {
    return spec instanceof BulkPut;
  }

  public boolean isExport() {
    return spec instanceof Export;
  }

  public String kind() {
    return switch (spec) {
      case Export _ -> "export";
      case Import _ -> "import";
      case BulkPut _ -> "bulk-put";
    };
  }

  public String arn() {
    return isBulkPut()
        ? tableArn.substring(0, tableArn.lastIndexOf(':') + 1) + "bulk-operation/" + id
        : tableArn + "/" + kind() + "/" + id;
  }

  public String tableName() {
    return tableArn.substring(tableArn.lastIndexOf('/') + 1);
  }

  public boolean isRunning() {
    return state.end() == null;
  }

  /// Returns the ID of the temporary backup that holds the start of an incremental export.
  public static String baseId(String id) {
    return id + "-base";
  }

  public Transfer with(TransferState next) {
    return new Transfer(
        id, table, tableArn, tableUuid, request, fingerprint, spec, startMillis, next);
  }
}
