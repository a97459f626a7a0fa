package dev.evenkeel.service.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferState.Counts;
import dev.evenkeel.cluster.catalogue.TransferState.Stage;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Partition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Performs the shares of an export, in the layout of AWS. Methods block.
///
/// Source: [Export
/// output](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/S3DataExport.Output.html)
record ExportStages(Share share, Transfer.Export spec) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  Share.Result start() throws IOException {
    share.bucket().put(ExportLayout.directory(share.transfer()) + "_started", new byte[0]);
    return new Share.Result(Counts.NONE, Stage.WRITE, shares());
  }

  private ExportFilter filter() {
    return new ExportFilter(spec.filter(), share.backup().table().schema().keys());
  }

  private List<Partition> partitions(ExportFilter filter) {
    return share.backup().table().schema().partitioning().all().stream()
        .filter(filter::mayMatch)
        .toList();
  }

  private int shares() {
    return Math.min(partitions(filter()).size(), TransferState.SHARES_MAX);
  }

  /// Exports a run of adjacent partitions.
  Share.Result write() throws IOException {
    ExportFilter filter = filter();
    List<Partition> all = partitions(filter);
    int shares = share.transfer().state().shares();
    Partition first = all.get(all.size() * share.number() / shares);
    Partition last = all.get(all.size() * (share.number() + 1) / shares - 1);
    ArchivedItems items =
        new ArchivedItems(share, new Partition(0, first.table(), first.from(), last.to()));

    try (DataFiles files =
        new DataFiles(share, ExportLayout.dataDirectory(share.transfer(), spec), spec.format())) {
      if (spec.isIncremental()) {
        items.changes(change -> add(change, filter, files));
      } else {
        items.all(item -> {
          @Nullable BinaryItem selected = filter.apply(item);
          if (selected != null) {
            files.add(share.formats().line(spec.format(), selected), selected.size());
          }
        });
      }
      return new Share.Result(files.finish(), Stage.MANIFEST, 1);
    }
  }

  /// An item that enters or leaves the filter appears as an insertion or a deletion.
  private void add(ItemFormats.Change change, ExportFilter filter, DataFiles files)
      throws IOException {
    @Nullable BinaryItem before = filter.apply(change.before());
    @Nullable BinaryItem after = filter.apply(change.after());
    if (!Objects.equals(before, after)) {
      ItemFormats.Change shown =
          new ItemFormats.Change(
              change.key(), change.micros(), spec.hasOldImages() ? before : null, after);
      files.add(
          share.formats().line(spec.format(), shown),
          BinaryItem.sizeOf(shown.before()) + BinaryItem.sizeOf(after));
    }
  }

  /// Writes the summary last, because readers take it as the sign of a complete export.
  void writeManifests(long endMillis) throws IOException {
    ByteArrayOutputStream files = new ByteArrayOutputStream();
    for (int number = 0, shares = shares(); number < shares; number++) {
      share.saved(number).forEach(files::writeBytes);
    }
    String directory = ExportLayout.directory(share.transfer());
    putWithChecksum(directory + "manifest-files", files.toByteArray());
    putWithChecksum(
        directory + "manifest-summary",
        share.formats().manifestLine(summary(directory, endMillis)));
  }

  private void putWithChecksum(String name, byte[] content) throws IOException {
    share.bucket().put(name + ".md5", DataFiles.checksum(content).getBytes(US_ASCII));
    share.bucket().put(name + ".json", content);
  }

  private SequencedMap<String, @Nullable Object> summary(String directory, long endMillis) {
    Transfer transfer = share.transfer();
    SequencedMap<String, @Nullable Object> summary = new LinkedHashMap<>();
    summary.put("version", spec.isIncremental() ? "2023-08-01" : "2020-06-30");
    summary.put("exportArn", transfer.arn());
    summary.put("startTime", TIME.format(Instant.ofEpochMilli(transfer.startMillis())));
    summary.put("endTime", TIME.format(Instant.ofEpochMilli(endMillis)));
    summary.put("tableArn", transfer.tableArn());
    summary.put("tableId", transfer.tableUuid());
    if (spec.isIncremental()) {
      summary.put("exportFromTime", time(spec.fromMicros()));
      summary.put("exportToTime", time(spec.toMicros()));
    } else {
      summary.put("exportTime", time(spec.toMicros()));
    }
    summary.put("s3Bucket", spec.bucket());
    summary.put("s3Prefix", spec.prefix().isEmpty() ? null : spec.prefix());
    summary.put("s3SseAlgorithm", "AES256");
    summary.put("s3SseKmsKeyId", null);
    summary.put("manifestFilesS3Key", directory + "manifest-files.json");
    summary.put("billedSizeBytes", transfer.state().counts().bytes());
    summary.put("itemCount", transfer.state().counts().items());
    summary.put("outputFormat", spec.format().name());
    if (spec.isIncremental()) {
      summary.put("outputView", spec.hasOldImages() ? "NEW_AND_OLD_IMAGES" : "NEW_IMAGE");
    }
    summary.put("exportType", spec.isIncremental() ? "INCREMENTAL_EXPORT" : "FULL_EXPORT");
    return summary;
  }

  private static String time(long micros) {
    return TIME.format(Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
  }
}
