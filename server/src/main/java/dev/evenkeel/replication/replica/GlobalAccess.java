package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.VersionsOutcome;
import dev.evenkeel.data.model.Replication;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.partition.VersionScan;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The view of a replica that the replication of a global table needs. Thread-safe.
public final class GlobalAccess {
  /// Bounds the time for which one page occupies the read pool.
  private static final long PAGE_BYTES_MAX = 4 << 20;

  private final StorageReplica replica;
  private final Tasks tasks;

  GlobalAccess(StorageReplica replica, Tasks tasks) {
    this.replica = replica;
    this.tasks = tasks;
  }

  /// Returns the applied replication state.
  public ReplicationState state() {
    return replica.applier().replication();
  }

  /// Reads a page of items and tombstones as the leader. Blocks.
  ///
  /// @throws IOException if this replica does not lead a partition of the requested global table
  public VersionScan.Result read(Request.ReadVersions request, long bytesMax) throws IOException {
    CompletableFuture<VersionScan.Result> result = new CompletableFuture<>();
    CompletableFuture<VersionsOutcome> failure = new CompletableFuture<>();
    read(request, bytesMax, result::complete, failure::complete);
    if (CompletableFuture.anyOf(result, failure).join() instanceof VersionScan.Result page) {
      return page;
    }
    throw new IOException(
        failure.join() instanceof ReadFailed(var reason)
            ? reason
            : "the partition has another leader");
  }

  /// See [Request.ReadVersions].
  void handle(Request.ReadVersions request, Consumer<VersionsOutcome> done) {
    read(
        request,
        PAGE_BYTES_MAX,
        result -> done.accept(new VersionsOutcome.Read(result.page())),
        done);
  }

  private void read(
      Request.ReadVersions request,
      long bytesMax,
      Consumer<VersionScan.Result> done,
      Consumer<VersionsOutcome> failed) {
    replica
        .serial()
        .execute(() -> {
          @Nullable VersionScan scan = open(request, failed);
          if (scan != null) {
            tasks
                .reads()
                .execute(() -> {
                  VersionScan.Result result;
                  try (scan) {
                    result = scan.read(request.entriesMax(), bytesMax);
                  } catch (IOException e) {
                    failed.accept(new ReadFailed(String.valueOf(e.getMessage())));
                    return;
                  }
                  done.accept(result);
                });
          }
        });
  }

  /// Runs on the serial executor, where no entry is applied between the lease check and the
  /// snapshot.
  private @Nullable VersionScan open(
      Request.ReadVersions request, Consumer<VersionsOutcome> failed) {
    @Nullable Replication replication = replica.schema().replication();
    if (!replica.serves() || !replica.state().hasItems()) {
      failed.accept(replica.notLeader());
    } else if (replication == null || replication.id() != request.id()) {
      failed.accept(new ReadFailed("the partition does not belong to the global table"));
    } else {
      try {
        return new VersionScan(
            replica.store(), replica.partition(), request.from(), request.to(), state().floor());
      } catch (IOException e) {
        failed.accept(new ReadFailed(String.valueOf(e.getMessage())));
      }
    }
    return null;
  }
}
