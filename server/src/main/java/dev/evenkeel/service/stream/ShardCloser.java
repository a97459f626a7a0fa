package dev.evenkeel.service.stream;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Closes a table's open shards at once, wherever its partitions are led. Meant for tests, which
/// cannot wait for the [ShardRollover].
public record ShardCloser(StreamReader reader, RequestRouter router) {
  /// Returns the number of shards that were open. Later writes go to their children. Blocks.
  ///
  /// @throws ApiException if the table has no enabled stream, or a partition is unavailable
  public int close(Table table) {
    @Nullable StreamSettings settings = table.derivedState().streams().current();
    if (settings == null) {
      throw ApiException.validation("Table " + table.name() + " has no enabled stream");
    }
    TableStream stream = new TableStream(table, settings);
    int count = 0;
    for (long group : table.schema().partitioning().groups()) {
      @Nullable StreamSpan span = stream.span(reader.advertised(group));
      if (span == null) {
        throw ApiException.validation(
            "The stream of table " + table.name() + " is still being enabled");
      }
      if (span.end() == null) {
        close(stream.closing(group, span.lastShard()));
        count++;
      }
    }
    return count;
  }

  private void close(Request.CloseShard request) {
    WriteOutcome outcome = send(request);
    if (outcome instanceof WriteOutcome.ConditionFailed) {
      // Another request to close the shard was in flight, and has been decided by now.
      outcome = send(request);
    }
    if (outcome instanceof WriteOutcome.Rejected(var error)) {
      throw error;
    }
    if (!(outcome instanceof WriteOutcome.Applied)) {
      throw ApiException.internal(
          "the shard of partition " + request.group() + " cannot be closed right now");
    }
  }

  private WriteOutcome send(Request.CloseShard request) {
    CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
    router.change(request, outcome::complete);
    return outcome.join();
  }
}
