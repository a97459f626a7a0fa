package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An export or an import. Times are epoch milliseconds.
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

  public boolean isExport() {
    return spec instanceof Export;
  }

  /// Returns `export` or `import`.
  public String kind() {
    return isExport() ? "export" : "import";
  }

  public String arn() {
    return tableArn + "/" + kind() + "/" + id;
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
