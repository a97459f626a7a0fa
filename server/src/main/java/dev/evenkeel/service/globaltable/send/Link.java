package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.model.ApiException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends a partition's writes to one peer, on its own virtual thread. Several batches are in flight
/// at a time. After a failure, the link continues from the last batch that was acknowledged.
final class Link implements Runnable {
  private static final int BATCHES_MAX = 8;
  private static final int RECORDS_MAX = 1_000;

  private final Sender sender;
  private final SendContext context;
  private final RecordReader reader;
  private final Deque<Batch> inFlight = new ArrayDeque<>();

  private volatile CompletableFuture<Void> woken = new CompletableFuture<>();
  private volatile boolean isStopped;

  /// The point up to which the peer has every write; null until the stored state has been read.
  private RecordReader.@Nullable Point acknowledged;

  private volatile @Nullable Pass pass;
  private int failures;

  /// Why the latest step failed in this region, or null if it succeeded.
  private volatile @Nullable Exception failure;

  /// The longest time from a commit to its acknowledgement since the last save, or −1 if there was
  /// no write.
  private long lagMicros = -1;

  /// When the position was last saved, on the monotonic clock.
  private long savedAt;

  /// @param commits the commit time of each write
  private record Batch(
      RecordReader.Point end, List<Long> commits, CompletableFuture<Boolean> isAcknowledged) {}

  Link(Sender sender) {
    this.sender = sender;
    this.context = sender.context();
    this.reader = new RecordReader(sender);
    this.savedAt = context.now();
  }

  Sender sender() {
    return sender;
  }

  /// Returns why the link or its pass is not advancing, or null. Thread-safe.
  @Nullable Exception failure() {
    @Nullable Exception own = failure;
    @Nullable Pass latest = pass;
    return own == null && latest != null ? latest.failure() : own;
  }

  /// Thread-safe.
  void wake() {
    woken.complete(null);
  }

  /// Thread-safe.
  void stop() {
    isStopped = true;
    wake();
  }

  @Override
  public void run() {
    try {
      while (!isStopped) {
        woken = new CompletableFuture<>();
        try {
          boolean isIdle = !isStopped && !step();
          failure = null;
          if (isIdle) {
            woken.join();
          }
        } catch (IOException | ApiException e) {
          failure = e;
          backOff();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void backOff() throws InterruptedException {
    inFlight.clear();
    context.tasks().pause(SendContext.BACKOFF.delay(failures++));
  }

  /// Returns false if there is nothing to do until the next wake-up.
  private boolean step() throws IOException, InterruptedException {
    @Nullable LinkState saved = sender.saved();
    if (saved == null
        || (saved.sent() == null && saved.pass().stage() == LinkState.Stage.WAITING)) {
      return false;
    }
    if (saved.sent() == null) {
      skipBacklog();
      return true;
    }
    if (saved.pass().isRunning() && (pass == null || !pass.isOf(saved.pass()))) {
      pass = new Pass(sender, saved.pass(), () -> isStopped);
      context.tasks().fork("global-pass", pass);
    }
    if (acknowledged == null || acknowledged.position().compareTo(saved.sent()) < 0) {
      inFlight.clear();
      acknowledged = new RecordReader.Point(saved.sent(), saved.sentMicros());
    }
    RecordReader.@Nullable Point reached = retireBatches(acknowledged);
    if (reached == null) {
      // The region's report shows the lag, and the outbox logs the cause.
      backOff();
      return true;
    }
    saveIfDue(saved, reached);
    RecordReader.Point read = inFlight.isEmpty() ? reached : inFlight.getLast().end;
    // After a failure, one small batch probes the peer.
    if (inFlight.size() >= (failures == 0 ? BATCHES_MAX : 1)
        || read.position().compareTo(reader.end().position()) >= 0) {
      return false;
    }
    send(read);
    return true;
  }

  /// Returns the point that the peer has acknowledged, or null if a batch has failed.
  private RecordReader.@Nullable Point retireBatches(RecordReader.Point from) {
    RecordReader.Point reached = from;
    while (!inFlight.isEmpty() && inFlight.getFirst().isAcknowledged.isDone()) {
      Batch batch = inFlight.removeFirst();
      if (!batch.isAcknowledged.join()) {
        return null;
      }
      long now = sender.replica().clocks().wallMicros();
      for (long commit : batch.commits) {
        long lag = Math.max(0, now - commit);
        lagMicros = Math.max(lagMicros, lag);
        sender.outbox().lag().record(TimeUnit.MICROSECONDS.toNanos(lag));
      }
      failures = 0;
      reached = batch.end;
      acknowledged = reached;
    }
    return reached;
  }

  /// Saves the position regularly while there are writes, and once after each mark.
  private void saveIfDue(LinkState saved, RecordReader.Point reached) throws IOException {
    long mark = sender.replica().global().state().markMicros();
    boolean hasPassedMark = saved.sentMicros() < mark && reached.micros() >= mark;
    if (hasPassedMark
        || (lagMicros >= 0
            && context.now() - savedAt >= context.options().saveInterval().toNanos())) {
      long lag = Math.max(0, lagMicros);
      sender.save(link -> link.acknowledged(reached.position(), reached.micros(), lag));
      lagMicros = -1;
      savedAt = context.now();
    }
  }

  private void send(RecordReader.Point from) throws IOException, InterruptedException {
    Semaphore budget = sender.outbox().limits().batchBytes();
    RecordReader.@Nullable Writes writes;
    int held = 0;
    budget.acquire(RecordReader.BYTES_MAX);
    try {
      writes = reader.after(from, failures == 0 ? RECORDS_MAX : 1);
      held =
          writes == null
              ? 0
              : Math.min(
                  RecordReader.BYTES_MAX,
                  writes.items().stream().mapToInt(VersionedItem::bytes).sum());
    } finally {
      budget.release(RecordReader.BYTES_MAX - held);
    }
    if (writes == null) {
      context.hit("global.backlog-dropped");
      skipBacklog();
      return;
    }
    int bytes = held;
    CompletableFuture<Boolean> isAcknowledged = sender.outbox().send(writes.items());
    inFlight.add(new Batch(writes.end(), writes.commits(), isAcknowledged));
    var _ =
        isAcknowledged.thenRun(() -> {
          budget.release(bytes);
          wake();
        });
    if (writes.mayGrow()) {
      context.tasks().pause(context.options().linger());
    }
  }

  /// Continues after the applied entries, and owes a pass for everything before them.
  private void skipBacklog() throws IOException {
    RecordReader.Point end = reader.end();
    sender.save(link -> link.skippedTo(end.position(), end.micros()));
    inFlight.clear();
    acknowledged = null;
  }
}
