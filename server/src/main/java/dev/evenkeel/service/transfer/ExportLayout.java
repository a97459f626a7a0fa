package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;

/// The keys of an export's objects.
public final class ExportLayout {
  private ExportLayout() {}

  public static String summary(Transfer export) {
    return directory(export) + "manifest-summary.json";
  }

  static String directory(Transfer export) {
    return root(export) + export.id() + "/";
  }

  /// All incremental exports with one prefix share a directory.
  static String dataDirectory(Transfer export, Transfer.Export spec) {
    return (spec.isIncremental() ? root(export) : directory(export)) + "data/";
  }

  private static String root(Transfer export) {
    String prefix = export.spec().prefix();
    return prefix + (prefix.isEmpty() || prefix.endsWith("/") ? "" : "/") + "AWSDynamoDB/";
  }
}
