package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.BulkProgress;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.platform.environment.Bucket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records the progress of one attempt at a bulk put, and reports the records that it does not
/// write. Not thread-safe. Methods block.
final class BulkCheckpoints {
  private static final long INTERVAL_MILLIS = 1_000;

  private final Share share;
  private final Transfer.Output output;
  private final Bucket reports;
  private final List<Bucket.Entry> objects;
  private TransferState saved;
  private long savedMillis;

  /// The bulk put was stopped, or another attempt has taken it over.
  static final class DeposedException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /// @param reports the output bucket
  BulkCheckpoints(Share share, Bucket reports, List<Bucket.Entry> objects, TransferState start) {
    this.share = share;
    this.output = ((Transfer.BulkPut) share.transfer().spec()).output();
    this.reports = reports;
    this.objects = objects;
    this.saved = start;
    this.savedMillis = nowMillis();
  }

  /// Stores a checkpoint if one is due. A partition skips a failed record once a later one is
  /// written, so failures are always stored before this returns.
  ///
  /// @param open the first record that is neither written nor failed
  void advance(BulkRecord.Place open, List<BulkRecord.Failure> failures) throws IOException {
    if (!failures.isEmpty() || nowMillis() - savedMillis >= INTERVAL_MILLIS) {
      save(open, failures);
    }
  }

  void save(BulkRecord.Place open, List<BulkRecord.Failure> failures) throws IOException {
    List<BulkRecord.Failure> errors =
        failures.stream().filter(each -> each.error() != null).toList();
    if (output.hasErrors()) {
      report("errors", errors);
    }
    if (output.hasConditionFailures()) {
      report(
          "condition-check-failures",
          failures.stream().filter(each -> each.error() == null).toList());
    }
    List<Long> failed =
        Stream.concat(
                saved.bulk().failed().stream(),
                failures.stream().map(each -> each.place().number()))
            .filter(number -> number >= open.number())
            .sorted()
            .toList();
    BulkProgress progress = saved.bulk().at(open.object(), open.index(), failed);
    TransferState.Counts counts =
        new TransferState.Counts(
            open.number(), open.bytes(), saved.counts().errors() + errors.size(), "");
    TransferState before = saved;
    @Nullable TransferState next =
        share
            .archive()
            .transfers()
            .change(
                share.transfer().id(),
                state ->
                    isOwn(state, before.counts(), before.bulk())
                        ? state.with(counts, progress)
                        : state);
    if (next == null || !isOwn(next, counts, progress)) {
      throw new DeposedException();
    }
    saved = next;
    savedMillis = nowMillis();
  }

  private boolean isOwn(TransferState state, TransferState.Counts counts, BulkProgress progress) {
    TransferState.@Nullable Claim claim = state.claim(0);
    return state.isOpen(TransferState.Stage.PUT, 0)
        && claim != null
        && claim.node() == share.archive().node()
        && state.counts().equals(counts)
        && state.bulk().equals(progress);
  }

  /// The name has the attempt's nonce, so that a deposed attempt cannot replace another's report.
  private void report(String kind, List<BulkRecord.Failure> failures) throws IOException {
    if (failures.isEmpty()) {
      return;
    }
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new FastGzip(compressed)) {
      for (BulkRecord.Failure each : failures) {
        String source =
            "arn:aws:s3:::"
                + share.transfer().spec().bucket()
                + "/"
                + objects.get(each.place().object()).key();
        out.write(
            share
                .formats()
                .line(
                    new ItemFormats.Failure(
                        source, each.place().index(), each.error(), each.item(), each.before())));
      }
    }
    String prefix = output.prefix();
    reports.put(
        String.format(
            Locale.ROOT,
            "%sAWSDynamoDB/BulkOperation/%s:%s-0/output/%s/output-%012d-%016x.json.gz",
            prefix.isEmpty() || prefix.endsWith("/") ? prefix : prefix + "/",
            share.transfer().tableArn().split(":", -1)[4],
            share.transfer().id(),
            kind,
            failures.getFirst().place().number(),
            share.nonce()),
        compressed.toByteArray());
  }

  private long nowMillis() {
    return share.archive().environment().clock().monotonicMillis();
  }
}
