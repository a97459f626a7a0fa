package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferState;
import dev.evenkeel.cluster.catalogue.TransferState.Claim;
import dev.evenkeel.cluster.catalogue.TransferState.Stage;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.service.archive.ArchiveContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Claims shares of the running transfers for this process, and keeps the claims while they run.
public final class TransferWorker {
  /// The most shares that one process runs at a time, and the most memory that each needs.
  private static final int SHARES_MAX = 2;

  private static final long SHARE_BYTES = 80L << 20;

  private static final Duration CLAIM = Duration.ofSeconds(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration CLEANUP_INTERVAL = Duration.ofHours(1);
  private static final int RETAINED_MAX = 1_000;

  private final ArchiveContext archive;
  private final ShareRunner runner;
  private final int sharesMax;

  /// Accessed only by the task.
  private final RandomGenerator random;

  private final BackgroundTask task = BackgroundTask.onDemand("transfer-worker", this::runOnce);
  private final BackgroundTask cleaner;

  /// The shares that are running in this process.
  private final List<Attempt> attempts = new CopyOnWriteArrayList<>();

  private record Attempt(String id, Stage stage, int share, AtomicBoolean isCancelled) {
    boolean isOf(Transfer transfer) {
      return id.equals(transfer.id()) && stage == transfer.state().stage();
    }
  }

  public TransferWorker(
      ArchiveContext archive, Bucket.Resolver buckets, ItemFormats formats, BulkContext bulk) {
    this.archive = archive;
    this.sharesMax =
        Math.clamp(archive.environment().memory().jobBytes() / SHARE_BYTES, 1, SHARES_MAX);
    this.runner = new ShareRunner(archive, buckets, formats, bulk);
    this.random = archive.environment().entropy().stream("transfers");
    this.cleaner =
        BackgroundTask.every(
                "transfer-cleaner", archive.retention().interval(CLEANUP_INTERVAL), this::clean)
            .onSystemLeader();
  }

  public void start(TaskRunner tasks) {
    archive.transfers().onChange(archive.catalogue(), task::wake);
    archive
        .catalogue()
        .onChange(() -> {
          if (!archive.transfers().cachedRunning().isEmpty()) {
            task.wake();
          }
        });
    tasks.start(task);
    tasks.start(cleaner);
  }

  private void runOnce() {
    try {
      List<Transfer> running =
          archive.transfers().all().stream().filter(Transfer::isRunning).toList();
      attempts.forEach(attempt -> keep(attempt, running));
      for (Transfer transfer : running) {
        if (hasRoom(transfer) && !task.isStopped() && runner.isReady(transfer)) {
          claimShares(transfer);
        }
      }
      if (!running.isEmpty()) {
        task.wakeAfter(POLL_INTERVAL);
      }
    } catch (IOException | ApiException e) {
      task.deferred("cannot look for exports and imports", e);
      task.wakeAfter(Duration.ofSeconds(1));
    }
  }

  /// A throttled bulk put can write for hours in little memory, so that stage has places of its
  /// own. Its end never waits for a place.
  private boolean hasRoom(Transfer transfer) {
    Stage stage = transfer.state().stage();
    long writing = attempts.stream().filter(each -> each.stage == Stage.PUT).count();
    return switch (stage) {
      case FENCE -> true;
      case PUT -> writing < 2L * sharesMax;
      default -> attempts.size() - writing < sharesMax;
    };
  }

  /// Renews the claim of a share, or cancels the share if it is no longer needed from this process.
  private void keep(Attempt attempt, List<Transfer> running) {
    @Nullable Transfer transfer = running.stream().filter(attempt::isOf).findFirst().orElse(null);
    @Nullable Claim claim = transfer == null ? null : transfer.state().claim(attempt.share);
    if (transfer == null || claim == null || claim.node() != archive.node()) {
      attempt.isCancelled.set(true);
    } else if (runner.lacksTable(transfer)
        && attempt.stage != Stage.LIST
        && attempt.stage != Stage.LOAD
        && attempt.stage != Stage.FENCE) {
      attempt.isCancelled.set(true);
    } else if (claim.untilMillis() - archive.time().wallMillis() < CLAIM.toMillis() / 2) {
      claim(transfer, attempt.share);
    }
  }

  private void claimShares(Transfer transfer) {
    for (int share = 0; share < transfer.state().shares() && hasRoom(transfer); share++) {
      int number = share;
      boolean isRunningHere =
          attempts.stream().anyMatch(each -> each.isOf(transfer) && each.share == number);
      if (!isRunningHere
          && mayClaim(transfer.state(), transfer.state().stage(), share)
          && claim(transfer, share)) {
        Attempt attempt =
            new Attempt(transfer.id(), transfer.state().stage(), share, new AtomicBoolean());
        attempts.add(attempt);
        long nonce = random.nextLong();
        archive
            .environment()
            .tasks()
            .fork("transfer-" + transfer.kind(), () -> run(transfer, attempt, nonce));
      }
    }
  }

  /// A claim that ends too far in the future was made before the clock was set back.
  private boolean mayClaim(TransferState state, Stage stage, int share) {
    @Nullable Claim claim = state.claim(share);
    long left = claim == null ? 0 : claim.untilMillis() - archive.time().wallMillis();
    return state.isOpen(stage, share)
        && (claim == null
            || claim.node() == archive.node()
            || left <= 0
            || left > 3 * CLAIM.toMillis());
  }

  private boolean claim(Transfer transfer, int share) {
    Claim claim = new Claim(share, archive.node(), archive.time().wallMillis() + CLAIM.toMillis());
    Stage stage = transfer.state().stage();
    @Nullable TransferState next =
        archive
            .transfers()
            .change(
                transfer.id(), state -> mayClaim(state, stage, share) ? state.with(claim) : state);
    return next != null && next.stage() == stage && claim.equals(next.claim(share));
  }

  private void run(Transfer transfer, Attempt attempt, long nonce) {
    try {
      runner.run(
          transfer, attempt.share, nonce, () -> attempt.isCancelled.get() || task.isStopped());
    } catch (ApiException _) {
      // The catalogue is unavailable, so the share runs again.
    } finally {
      attempts.remove(attempt);
      task.wake();
    }
  }

  /// Forgets the transfers that ended long ago.
  private void clean() {
    long now = archive.trustedTime().wallMillis();
    try {
      List<Transfer> ended =
          archive.transfers().all().stream().filter(each -> !each.isRunning()).toList();
      for (int i = 0; i < ended.size(); i++) {
        if (i < ended.size() - RETAINED_MAX
            || now - ended.get(i).startMillis() > archive.retention().transfers().toMillis()) {
          archive.objects().deleteAll(ImportErrors.directory(ended.get(i).id()));
          archive.transfers().remove(ended.get(i).id());
        }
      }
      archive.transfers().removeExpiredTokens(now);
    } catch (IOException | ApiException e) {
      cleaner.failed("cannot remove old exports and imports", e);
    }
  }
}
