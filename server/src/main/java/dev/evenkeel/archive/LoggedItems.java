package dev.evenkeel.archive;

import dev.evenkeel.archive.Pieces.Piece;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.router.RequestRouter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Restores a backup by writing its items through the logs of the table's groups. Used to finish
/// restores started by an earlier version, whose groups started empty and cannot be preloaded.
/// Blocks.
record LoggedItems(ArchiveParts parts, RequestRouter router) {
  /// Number of chunks written concurrently.
  private static final int AT_ONCE = 4;

  /// Limit on in-flight bytes per chunk, because client writes queue behind them in the log.
  private static final int BYTES_AT_ONCE = 192 << 10;

  void write(TableSchema table, List<Piece> pieces) throws IOException {
    SideBySide.run(
        parts.environment().tasks(),
        "restore",
        AT_ONCE,
        pieces.stream().<SideBySide.Job>map(piece -> () -> write(table, piece)).toList());
  }

  private void write(TableSchema table, Piece piece) throws IOException {
    List<ItemWrite> writes = new ArrayList<>();
    long bytes = 0;
    for (ItemWrite put : piece.read(parts.archive().objects(), table)) {
      writes.add(put);
      bytes += put.bytes();
      if (bytes >= BYTES_AT_ONCE || writes.size() == Request.WRITES_MAX) {
        send(writes);
        writes.clear();
        bytes = 0;
      }
    }
    send(writes);
  }

  private void send(List<ItemWrite> writes) throws IOException {
    for (WriteOutcome.Part part : router.load(writes)) {
      if (part instanceof WriteOutcome.Part.NotDone(var outcome)) {
        throw new IOException(
            outcome instanceof WriteOutcome.Unavailable(var why)
                ? why
                : "item write was rejected: " + outcome);
      }
    }
  }
}
