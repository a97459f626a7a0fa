package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.backup.BackupChunks.Chunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Restores a backup by writing its items through the logs of the table's groups. Used to finish
/// restores started by an earlier version, whose groups started empty and cannot be preloaded.
/// Blocks.
record LogBasedRestore(ArchiveContext context, RequestRouter router) {
  /// Number of chunks written concurrently.
  private static final int CONCURRENCY = 4;

  /// Limit on in-flight bytes per chunk, because client writes queue behind them in the log.
  private static final int IN_FLIGHT_BYTES = 192 << 10;

  void write(TableSchema table, List<Chunk> chunks) throws IOException {
    Parallel.run(
        context.environment().tasks(),
        "restore",
        CONCURRENCY,
        chunks.stream().<Parallel.Job>map(chunk -> () -> write(table, chunk)).toList());
  }

  private void write(TableSchema table, Chunk chunk) throws IOException {
    List<ItemWrite> writes = new ArrayList<>();
    long bytes = 0;
    for (ItemWrite put : chunk.read(context.objects(), table)) {
      writes.add(put);
      bytes += put.bytes();
      if (bytes >= IN_FLIGHT_BYTES || writes.size() == Request.WRITES_MAX) {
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
            outcome instanceof WriteOutcome.Unavailable(var reason)
                ? reason
                : "item write was rejected: " + outcome);
      }
    }
  }
}
