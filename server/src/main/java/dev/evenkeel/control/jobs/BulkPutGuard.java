package dev.evenkeel.control.jobs;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.control.membership.CopyGuard;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import java.time.Duration;
import java.util.stream.Stream;

/// Cancels the running bulk puts in a cluster that was recovered, copied or put back. A copy would
/// write to the original's output bucket, and a recovery may have lost items before the checkpoint.
/// Thread-safe.
public final class BulkPutGuard {
  private static final String HOSTS = "bulk-put-hosts";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final CopyGuard.Context context;
  private final TransferStore transfers;
  private final CopyGuard guard;
  private final BackgroundTask task = BackgroundTask.onDemand("bulk-put-guard", this::runOnce);

  /// Whether the guard has accepted this process. Accessed only by the task.
  private boolean isAccepted;

  public BulkPutGuard(CopyGuard.Context context, TransferStore transfers) {
    this.context = context;
    this.transfers = transfers;
    this.guard = new CopyGuard(context, HOSTS, this::onCopy);
  }

  /// Called only in processes that store replicas.
  public void start(TaskRunner runner) {
    context.region().catalogue().onItemChange(HOSTS::equals, task::wake);
    transfers.onChange(context.region().catalogue(), task::wake);
    runner.start(task);
  }

  /// See [CopyGuard#check]. It must also precede each new bulk put, which a copy that was noticed
  /// later would cancel. Blocks.
  public boolean check() {
    return guard.check();
  }

  private void runOnce() {
    try {
      if (!guard.isInUse()) {
        guard.precedeUse();
      } else if (!isAccepted || running().findAny().isPresent()) {
        task.wakeAfter(POLL_INTERVAL);
        isAccepted = guard.check();
      }
    } catch (ApiException e) {
      task.deferred("cannot check whether bulk puts may continue", e);
      task.wakeAfter(POLL_INTERVAL);
    }
  }

  private Stream<Transfer> running() {
    return transfers.all().stream().filter(each -> each.isBulkPut() && each.isRunning());
  }

  private void onCopy(boolean isRecovered) {
    TransferState.End cancelled =
        new TransferState.End(
            TransferState.Status.CANCELLED,
            context.clock().wallMillis(),
            "ClusterRestored",
            isRecovered
                ? "The cluster was recovered from the loss of a quorum"
                : "The cluster runs on copied data directories");
    running().forEach(each -> transfers.change(each.id(), state -> state.stopping(cancelled)));
  }
}
