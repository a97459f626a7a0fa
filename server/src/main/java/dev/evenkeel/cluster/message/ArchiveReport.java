package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import java.io.IOException;

/// The archive status of the partitions that one node is responsible for.
///
/// @param lagSeconds how far the archive lags behind the partitions that the node leads
/// @param verifiedMillis when the archive was last verified against the stored data, in epoch
///   milliseconds
/// @param compared the number of partitions verified; 0 if none has been yet
/// @param problem what the operator must attend to, or an empty string
/// @param isFull whether the archive has recently rejected an object for lack of space
/// @param snapshotsUpTo the latest request for snapshots that the node has fulfilled
public record ArchiveReport(
    long lagSeconds,
    long verifiedMillis,
    int compared,
    String problem,
    boolean isFull,
    long snapshotsUpTo) {
  /// The report of a node that has an archive, but has not started to write it.
  public static final ArchiveReport STARTING = new ArchiveReport(0, 0, 0, "", false, 0);

  private static final int BYTES_TYPICAL = 24;

  byte[] encode() {
    WireWriter out =
        new WireWriter(BYTES_TYPICAL)
            .int64(lagSeconds)
            .int64(verifiedMillis)
            .varint(compared)
            .text(problem);
    return (isFull || snapshotsUpTo > 0 ? out.bool(isFull).int64(snapshotsUpTo) : out).finish();
  }

  /// Ignores trailing bytes, which a later version may add.
  static ArchiveReport decode(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    return new ArchiveReport(
        in.int64(),
        in.int64(),
        in.varint(),
        in.text(),
        in.hasMore() && in.bool(),
        in.hasMore() ? in.int64() : 0);
  }
}
