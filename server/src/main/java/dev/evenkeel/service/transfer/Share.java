package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.task.JobMeters;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.ChunkedObject;
import dev.evenkeel.service.archive.RegionArchive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// One attempt at one share of a transfer's stage. Methods block.
///
/// @param temporaryBackup null for a bulk put
/// @param nonce a random number that distinguishes this attempt from all others
/// @param isCancelled whether the result is no longer needed
record Share(
    ArchiveContext archive,
    ItemFormats formats,
    Bucket bucket,
    Transfer transfer,
    @Nullable Backup temporaryBackup,
    int number,
    long nonce,
    BooleanSupplier isCancelled,
    JobMeters.Meter meter) {
  /// What a share has counted, and the stage that follows its own.
  record Result(TransferState.Counts counts, TransferState.Stage next, int shares) {}

  /// Reports work to the scheduler, which may pause the share.
  ///
  /// @throws IOException if the share has been cancelled
  void charge(long bytes) throws IOException {
    pace().awaitResume(isCancelled);
    if (isCancelled.getAsBoolean()) {
      throw new IOException("the work was cancelled");
    }
    pace().charge(bytes);
  }

  Backup backup() {
    return Objects.requireNonNull(temporaryBackup);
  }

  /// Returns the objects under the transfer's prefix, sorted by key.
  List<Bucket.Entry> listInput() throws IOException {
    List<Bucket.Entry> objects =
        new ArrayList<>(bucket.list(transfer.spec().prefix(), Limits.IMPORT_OBJECTS_MAX + 1));
    if (objects.size() > Limits.IMPORT_OBJECTS_MAX) {
      throw new Bucket.RejectedException(
          "S3ObjectLimitExceeded",
          (transfer.isBulkPut() ? "A bulk put" : "An import")
              + " can read at most "
              + Limits.IMPORT_OBJECTS_MAX
              + " objects");
    }
    objects.sort(Comparator.comparing(Bucket.Entry::key));
    return objects;
  }

  Pace pace() {
    return archive.scheduler().pace(transfer.isExport() ? Work.EXPORT : Work.IMPORT);
  }

  /// Returns the name of a temporary object or directory in the archive.
  String temporary(String name) {
    return RegionArchive.backupDirectory(backup()) + name;
  }

  ChunkedObject create(String directory) {
    return new ChunkedObject(archive.archive().objects(), directory);
  }

  /// Stores this share's result for the next stage. It replaces the result of another attempt
  /// atomically.
  void save(List<byte[]> records) throws IOException {
    ChunkedObject.write(archive.archive().objects(), temporary("share-" + number), 0, records);
  }

  /// Returns what a share of the previous stage has saved.
  List<byte[]> saved(int share) throws IOException {
    return ChunkedObject.read(archive.objects(), temporary("share-" + share), 0);
  }
}
