package dev.evenkeel.frontend.api.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.service.transfer.ExportLayout;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes the descriptions and summaries of exports and imports.
final class TransferJson {
  private TransferJson() {}

  static JsonOut describe(Transfer transfer) {
    return describe(transfer, true);
  }

  /// @param showsData whether the failure may include an error that quotes a rejected line
  static JsonOut describe(Transfer transfer, boolean showsData) {
    JsonOut out =
        JsonOut.start()
            .object(transfer.isExport() ? "ExportDescription" : "ImportTableDescription");
    identify(transfer, out)
        .members(transfer.request())
        .string("TableArn", transfer.tableArn())
        .string("TableId", transfer.tableUuid());
    times(transfer, out);
    TransferState.@Nullable End end = transfer.state().end();
    if (end != null && !end.code().isEmpty()) {
      String quoted = transfer.state().counts().firstError();
      out.string("FailureCode", end.code())
          .string(
              "FailureMessage",
              showsData || quoted.isEmpty()
                  ? end.message()
                  : end.message().replace(quoted, "(needs evenkeel:ListImportErrors)"));
    }
    TransferState.Counts counts = transfer.state().counts();
    if (transfer.spec() instanceof Transfer.Export export) {
      exportTimes(export, out);
      if (end != null && end.status() == TransferState.Status.COMPLETED) {
        out.string("ExportManifest", ExportLayout.summary(transfer))
            .number("ItemCount", counts.items())
            .number("BilledSizeBytes", counts.bytes());
      }
    } else {
      boolean isLoaded =
          end != null
              && end.status() != TransferState.Status.CANCELLED
              && transfer.state().stage() == TransferState.Stage.LOAD;
      out.number("ProcessedSizeBytes", counts.bytes())
          .number("ProcessedItemCount", counts.items())
          .number("ErrorCount", counts.errors())
          .number("ImportedItemCount", isLoaded ? counts.items() - counts.errors() : 0);
    }
    return out.end();
  }

  private static void exportTimes(Transfer.Export export, JsonOut out) {
    long toMillis = TimeUnit.MICROSECONDS.toMillis(export.toMicros());
    if (export.isIncremental()) {
      out.object("IncrementalExportSpecification")
          .seconds("ExportFromTime", TimeUnit.MICROSECONDS.toMillis(export.fromMicros()))
          .seconds("ExportToTime", toMillis)
          .string("ExportViewType", export.hasOldImages() ? "NEW_AND_OLD_IMAGES" : "NEW_IMAGE")
          .end();
    } else {
      out.seconds("ExportTime", toMillis);
    }
  }

  static void summarize(Transfer transfer, JsonOut out) {
    identify(transfer, out.object());
    switch (transfer.spec()) {
      case Transfer.Export export ->
          out.string("ExportType", export.isIncremental() ? "INCREMENTAL_EXPORT" : "FULL_EXPORT");
      case Transfer.BulkPut _ -> throw new IllegalArgumentException("not an export or import");
      case Transfer.Import source -> {
        out.string("TableArn", transfer.tableArn()).string("InputFormat", source.format().name());
        out.object("S3BucketSource")
            .string("S3Bucket", source.bucket())
            .string("S3KeyPrefix", source.prefix().isEmpty() ? null : source.prefix())
            .end();
        times(transfer, out);
      }
    }
    out.end();
  }

  private static JsonOut identify(Transfer transfer, JsonOut out) {
    String kind = transfer.isExport() ? "Export" : "Import";
    TransferState.@Nullable End end = transfer.state().end();
    return out.string(kind + "Arn", transfer.arn())
        .string(kind + "Status", end == null ? "IN_PROGRESS" : end.status().name());
  }

  static void times(Transfer transfer, JsonOut out) {
    out.seconds("StartTime", transfer.startMillis());
    if (transfer.state().end() != null) {
      out.seconds("EndTime", Math.max(transfer.startMillis(), transfer.state().end().millis()));
    }
  }
}
