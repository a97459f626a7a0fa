package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferState.End;
import dev.evenkeel.cluster.catalogue.TransferState.Stage;
import dev.evenkeel.cluster.catalogue.TransferState.Status;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.task.JobMeters;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Bugs;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.Coverage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs a share, and records its result in the transfer. Methods block.
record ShareRunner(
    ArchiveContext archive, Bucket.Resolver buckets, ItemFormats formats, BulkContext bulk) {
  /// A request adds the transfer just before its table.
  private static final Duration TABLE_GRACE = Duration.ofMinutes(1);

  /// The last commits before a time this recent may still be on their way to the archive.
  private static final Duration RECENT = Duration.ofSeconds(10);

  /// A transfer fails once no share has succeeded for this long after a failure.
  private static final Duration FAILING_MAX = Duration.ofHours(1);

  /// A bulk put takes a while in AWS, so a client may expect that it can still cancel a small one.
  private static final Duration BULK_PUT_MIN = Duration.ofSeconds(1);

  private static final long RETRY_MILLIS_MIN = 500;
  private static final long RETRY_MILLIS_MAX = 30_000;
  private static final int PROBLEM_CHARS_MAX = 2_000;

  /// Whether a transfer's stage can be started.
  boolean isReady(Transfer transfer) throws IOException {
    @Nullable Table table = archive.catalogue().owner(transfer.table());
    return switch (transfer.state().stage()) {
      case START -> isArchived(transfer, table);
      case LIST ->
          table != null
              || transfer.isBulkPut()
              || archive.trustedTime().hasLasted(transfer.startMillis(), TABLE_GRACE);
      case LOAD -> table == null || table.status() != Table.Status.CREATING;
      case FENCE ->
          transfer.state().bulk().isCancelled()
              || archive.trustedTime().hasLasted(transfer.startMillis(), BULK_PUT_MIN);
      case WRITE, MANIFEST, READ, MERGE, PUT -> true;
    };
  }

  private boolean isArchived(Transfer transfer, @Nullable Table table) throws IOException {
    long micros = ((Transfer.Export) transfer.spec()).toMicros();
    @Nullable Backup backup = archive.backups().find(transfer.id());
    return table == null
        || backup == null
        || Math.abs(archive.time().wallMicros() - micros) >= TimeUnit.MICROSECONDS.convert(RECENT)
        || new Coverage(archive.archive())
            .hasReached(table.schema().partitioning(), Objects.requireNonNull(backup.moment()));
  }

  /// Whether the table of an import or a bulk put may have been deleted. The cached catalogue may
  /// lag.
  boolean lacksTable(Transfer transfer) {
    @Nullable Table table = archive.catalogue().owner(transfer.table());
    return !transfer.isExport() && (table == null || table.status() == Table.Status.DELETING);
  }

  /// @param nonce see [Share]
  void run(Transfer transfer, int number, long nonce, BooleanSupplier isCancelled) {
    try {
      attempt(transfer, number, nonce, isCancelled);
    } catch (Bucket.RejectedException e) {
      fail(transfer, e.code(), String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException e) {
      if (!isCancelled.getAsBoolean()) {
        archive.telemetry().bugs().reportIfUnexpected("cannot run transfer " + transfer.id(), e);
        retryLater(transfer, number, Bugs.describe(e));
      }
    }
  }

  private void attempt(Transfer transfer, int number, long nonce, BooleanSupplier isCancelled)
      throws IOException {
    archive.catalogue().refresh();
    if (transfer.state().stage() == Stage.FENCE) {
      BulkStages.end(archive, bulk, transfer);
      return;
    }
    if (lacksTable(transfer)) {
      if (transfer.isBulkPut()) {
        fail(transfer, "DynamoDBResourceNotFoundException", "The table was deleted");
      } else {
        end(transfer, new End(Status.CANCELLED, now(), "", ""));
      }
      return;
    }
    if (transfer.state().stage() == Stage.LOAD) {
      // The stage may have started only because a stale catalogue did not have the table yet.
      if (isReady(transfer)) {
        end(transfer, loaded(transfer.state().counts()));
      }
      return;
    }
    Bucket bucket = bucket(transfer.spec().bucket());
    @Nullable Backup backup = transfer.isBulkPut() ? null : archive.backups().find(transfer.id());
    String loss =
        backup == null || !transfer.isExport() || transfer.state().problem() == null
            ? ""
            : loss(transfer, backup);
    if (!loss.isEmpty()) {
      fail(transfer, "InternalServerError", loss);
    } else if (backup != null || transfer.isBulkPut()) {
      try (JobMeters.Meter meter =
          archive.scheduler().meters().open(TransferStore.meter(transfer))) {
        runStage(
            new Share(
                archive, formats, bucket, transfer, backup, number, nonce, isCancelled, meter));
      }
    } else if (transfer.state().stage() == Stage.MERGE) {
      // An earlier attempt has added its part, and the restore has already finished.
      complete(transfer, number, new Share.Result(TransferState.Counts.NONE, Stage.LOAD, 1));
    } else {
      throw new IOException("its temporary backup no longer exists");
    }
  }

  private Bucket bucket(String name) throws IOException {
    @Nullable Bucket bucket = buckets.find(name);
    if (bucket == null) {
      throw new IOException(
          "node " + archive.node() + " does not allow the bucket; check its --buckets");
    }
    return bucket;
  }

  /// An incremental export also needs the state at its start.
  private String loss(Transfer export, Backup backup) throws IOException {
    String loss = archive.readers().loss(backup);
    @Nullable Backup base = archive.backups().find(Transfer.baseId(export.id()));
    return loss.isEmpty() && base != null ? archive.readers().loss(base) : loss;
  }

  private void runStage(Share share) throws IOException {
    Transfer transfer = share.transfer();
    Stage stage = transfer.state().stage();
    share.charge(0);
    switch (transfer.spec()) {
      case Transfer.Export spec when stage == Stage.MANIFEST -> {
        long endMillis = now();
        new ExportStages(share, spec).writeManifests(endMillis);
        end(transfer, new End(Status.COMPLETED, endMillis, "", ""));
      }
      case Transfer.Export spec -> {
        ExportStages stages = new ExportStages(share, spec);
        complete(transfer, share.number(), stage == Stage.START ? stages.start() : stages.write());
      }
      case Transfer.BulkPut _ when stage == Stage.LIST -> new BulkStages(share, bulk).list();
      case Transfer.BulkPut spec -> new BulkStages(share, bulk).put(bucket(spec.output().bucket()));
      case Transfer.Import spec -> {
        ImportStages stages = new ImportStages(share, spec);
        complete(
            transfer,
            share.number(),
            stage == Stage.LIST
                ? stages.list()
                : stage == Stage.READ ? stages.read() : stages.merge());
      }
    }
  }

  private void complete(Transfer transfer, int number, Share.Result result) {
    archive
        .transfers()
        .change(
            transfer.id(),
            state ->
                state.isOpen(transfer.state().stage(), number)
                    ? state.completing(number, result.counts(), result.next(), result.shares())
                    : state);
  }

  private End loaded(TransferState.Counts counts) {
    return counts.errors() == 0
        ? new End(Status.COMPLETED, now(), "", "")
        : new End(
            Status.FAILED,
            now(),
            "ItemValidationError",
            "Some of the items failed validation checks and were not imported. To list them, run 'evenkeel import-errors'. One of them: "
                + counts.firstError());
  }

  private void retryLater(Transfer transfer, int number, String reason) {
    long now = now();
    String shown = reason.substring(0, Math.min(reason.length(), PROBLEM_CHARS_MAX));
    @Nullable TransferState next =
        archive
            .transfers()
            .change(
                transfer.id(),
                state -> {
                  long since =
                      state.problem() == null
                          ? now
                          : now - failingMillis(transfer, now - state.problem().sinceMillis());
                  return !state.isOpen(transfer.state().stage(), number)
                      ? state
                      : state
                          .with(new TransferState.Problem(shown, since))
                          .with(
                              new TransferState.Claim(
                                  number,
                                  0,
                                  now
                                      + Math.clamp(
                                          now - since, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX)));
                });
    if (next != null
        && next.problem() != null
        && archive.trustedTime().hasLasted(next.problem().sinceMillis(), FAILING_MAX)) {
      fail(transfer, "InternalServerError", shown);
    }
  }

  /// A pause restarts the period of failures, so that it neither delays a retry nor fails the
  /// transfer.
  private long failingMillis(Transfer transfer, long elapsedMillis) {
    long startedAt = archive.time().monotonicNanos() - TimeUnit.MILLISECONDS.toNanos(elapsedMillis);
    return archive
        .scheduler()
        .runningTime(transfer.isExport() ? Work.EXPORT : Work.IMPORT, startedAt)
        .toMillis();
  }

  /// Deletes the table of an import first, so that a crash cannot leave it CREATING forever.
  private void fail(Transfer transfer, String code, String message) {
    @Nullable Transfer current = archive.transfers().find(transfer.id());
    if (current == null
        || !current.isRunning()
        || current.state().stage() != transfer.state().stage()) {
      return;
    }
    if (transfer.isBulkPut()) {
      End failure = new End(Status.FAILED, now(), code, message);
      archive.transfers().change(transfer.id(), state -> state.stopping(failure));
      return;
    }
    @Nullable Table table = archive.catalogue().owner(transfer.table());
    if (transfer.isExport()
        || table == null
        || !table.isLoading()
        || archive
            .catalogue()
            .replace(table, table.withRestoreState(null).with(Table.Status.DELETING))) {
      end(transfer, new End(Status.FAILED, now(), code, message));
    }
  }

  /// The archive's cleaner deletes the temporary backups if the process fails before it has.
  private void end(Transfer transfer, End end) {
    archive.transfers().change(transfer.id(), state -> state.with(end));
    for (String id : List.of(transfer.id(), Transfer.baseId(transfer.id()))) {
      archive.backups().change(id, backup -> backup.with(Backup.State.DELETED));
    }
  }

  private long now() {
    return archive.time().wallMillis();
  }
}
