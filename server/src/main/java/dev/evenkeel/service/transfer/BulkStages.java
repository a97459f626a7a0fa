package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.BulkProgress;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferState.Counts;
import dev.evenkeel.cluster.catalogue.TransferState.End;
import dev.evenkeel.cluster.catalogue.TransferState.Stage;
import dev.evenkeel.cluster.message.BulkPosition;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.ChunkedObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Performs the current stage of a bulk put, which is a single share. Methods block.
final class BulkStages {
  private final Share share;
  private final BulkContext context;

  /// The round that is being written while the next one is parsed, and its failure.
  private CompletableFuture<Optional<Exception>> writing =
      CompletableFuture.completedFuture(Optional.empty());

  private BulkRecord.@Nullable Place end;

  BulkStages(Share share, BulkContext context) {
    this.share = share;
    this.context = context;
  }

  /// Finds the table by its ID, which a later table of the same name does not have.
  static Table table(Share share) throws IOException {
    @Nullable Table table = share.archive().catalogue().owner(share.transfer().table());
    if (table == null) {
      throw new IOException("the table was deleted");
    }
    return table;
  }

  /// Stores the list of objects, so that all attempts give a record the same number.
  void list() throws IOException {
    List<Bucket.Entry> objects = share.listInput();
    ChunkedObject.write(
        share.archive().archive().objects(),
        listing(share.nonce()),
        0,
        objects.stream()
            .map(each -> ListedObjects.finish(new WireWriter(each.key().length()), each))
            .toList());
    // The partitions are asked, because a recovery could set a counter in the catalogue back.
    long serial = 1 + fence(context, table(share).schema().partitioning().all(), BulkPosition.NONE);
    BulkProgress listed =
        BulkProgress.listed(
            serial, share.nonce(), objects.stream().mapToLong(Bucket.Entry::bytes).sum());
    change(state ->
        state.isOpen(Stage.LIST, 0)
            ? state.with(Counts.NONE, listed).completing(0, Counts.NONE, Stage.PUT, 1)
            : state);
  }

  private String listing(long nonce) {
    return ImportErrors.directory(share.transfer().id()) + "objects-" + Long.toHexString(nonce);
  }

  /// Writes the records from the checkpoint on.
  ///
  /// @param reports the output bucket
  void put(Bucket reports) throws IOException {
    List<Bucket.Entry> objects = listed();
    @Nullable Transfer current = share.archive().transfers().find(share.transfer().id());
    if (current == null || !current.state().isOpen(Stage.PUT, 0)) {
      return;
    }
    TransferState start = current.state();
    requireUnchanged(objects.subList(start.bulk().object(), objects.size()));
    BulkCheckpoints checkpoints = new BulkCheckpoints(share, reports, objects, start);
    BulkPutWriter writer = new BulkPutWriter(share, context, checkpoints, start.bulk().serial());
    try {
      new BulkReader(share, table(share), start, round -> writeNext(writer, round)).read(objects);
      awaitRound();
      checkpoints.save(Objects.requireNonNull(end), List.of());
      End completed =
          new End(TransferState.Status.COMPLETED, share.archive().time().wallMillis(), "", "");
      change(state -> state.stopping(completed));
    } catch (BulkCheckpoints.DeposedException _) {
      share.archive().telemetry().probes().hit("transfer.bulk-put-deposed");
    } finally {
      var _ = writing.join();
    }
  }

  private List<Bucket.Entry> listed() throws IOException {
    List<Bucket.Entry> objects = new ArrayList<>();
    for (byte[] entry :
        ChunkedObject.read(
            share.archive().objects(), listing(share.transfer().state().bulk().listing()), 0)) {
      objects.add(ListedObjects.read(new WireReader(entry)));
    }
    return objects;
  }

  /// The partitions skip records by number, which must not have moved to other items.
  private void requireUnchanged(List<Bucket.Entry> objects) throws IOException {
    Map<String, Bucket.Entry> present = new HashMap<>();
    share.listInput().forEach(each -> present.put(each.key(), each));
    for (Bucket.Entry object : objects) {
      if (!object.matches(present.get(object.key()))) {
        throw object.changed();
      }
    }
  }

  private void writeNext(BulkPutWriter writer, BulkRecord.Round round) throws IOException {
    awaitRound();
    end = round.end();
    CompletableFuture<Optional<Exception>> result = new CompletableFuture<>();
    writing = result;
    share
        .archive()
        .environment()
        .tasks()
        .fork(
            "transfer-bulk-writer",
            () -> {
              try {
                writer.write(round);
                result.complete(Optional.empty());
              } catch (IOException | RuntimeException e) {
                result.complete(Optional.of(e));
              }
            });
  }

  private void awaitRound() throws IOException {
    switch (writing.join().orElse(null)) {
      case null -> {}
      case IOException e -> throw e;
      case Exception e -> throw (RuntimeException) e;
    }
  }

  /// A worker may be paused with writes in hand, so the end is reported only once every partition
  /// rejects them.
  static void end(ArchiveContext archive, BulkContext context, Transfer transfer)
      throws IOException {
    @Nullable Table table = archive.catalogue().owner(transfer.table());
    if (table != null && table.status() != Table.Status.DELETING) {
      BulkPosition ended = BulkPosition.ended(transfer.state().bulk().serial(), transfer.id());
      fence(context, table.schema().partitioning().all(), ended);
    }
    long now = archive.time().wallMillis();
    archive
        .transfers()
        .change(
            transfer.id(),
            state -> {
              End result = Objects.requireNonNull(state.bulk().result());
              return state.with(new End(result.status(), now, result.code(), result.message()));
            });
  }

  /// Makes partitions reject all further writes of a bulk put.
  ///
  /// @return the highest serial among the partitions that already did
  private static long fence(BulkContext context, List<Partition> partitions, BulkPosition job)
      throws IOException {
    List<CompletableFuture<WriteOutcome>> outcomes =
        partitions.stream()
            .map(
                each -> context.send(new Request.EndBulkPut(each.group(), job.serial(), job.job())))
            .toList();
    long serial = 0;
    for (CompletableFuture<WriteOutcome> each : outcomes) {
      WriteOutcome outcome = each.join();
      long found =
          switch (outcome) {
            case WriteOutcome.Applied _ -> 0;
            case WriteOutcome.ConditionFailed(var position) -> BulkPosition.of(position).serial();
            case NotLeader(_, var children) when !children.isEmpty() ->
                fence(context, children, job);
            default ->
                throw new IOException("cannot reach the table: " + BulkContext.describe(outcome));
          };
      serial = Math.max(serial, found);
    }
    return serial;
  }

  private void change(UnaryOperator<TransferState> change) {
    share.archive().transfers().change(share.transfer().id(), change);
  }
}
