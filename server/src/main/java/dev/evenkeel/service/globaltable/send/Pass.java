package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.Damage;
import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.partition.VersionScan;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Compares a whole partition with a peer, on its own virtual thread. It ends when the pass is
/// complete or has been restarted. Unlike an owed pass, a verification has a rate limit.
final class Pass implements Runnable {
  private static final Bytes END = new Bytes(new byte[0]);

  private final Sender sender;
  private final SendContext context;
  private final TombstoneCollector collector;
  private final LinkState.Pass started;
  private final BooleanSupplier isStopped;

  /// The position before which every page has been compared.
  private Bytes compared;

  /// The damage that has not been saved yet.
  private final List<Damage> damage = new ArrayList<>();

  private int failures;

  /// Why the latest attempt failed, or null if a page has been completed since.
  private volatile @Nullable Exception failure;

  /// @param next the position after the page
  /// @param damage completes exceptionally if the comparison has failed
  private record Page(Bytes next, CompletableFuture<List<Damage>> damage) {}

  Pass(Sender sender, LinkState.Pass started, BooleanSupplier isStopped) {
    this.sender = sender;
    this.context = sender.context();
    this.collector = new TombstoneCollector(sender, started.isOwed());
    this.started = started;
    this.isStopped = isStopped;
    this.compared = started.from();
  }

  boolean isOf(LinkState.Pass saved) {
    return saved.round() == started.round();
  }

  /// Returns why the pass is not advancing, or null. Thread-safe.
  @Nullable Exception failure() {
    return failure;
  }

  private boolean isCurrent() {
    @Nullable LinkState saved = sender.saved();
    return !isStopped.getAsBoolean()
        && saved != null
        && isOf(saved.pass())
        && saved.pass().isRunning();
  }

  @Override
  public void run() {
    PeerLimits limits = sender.outbox().limits();
    Semaphore turn = started.isOwed() ? limits.owedPasses() : limits.verifications();
    try {
      while (isCurrent()) {
        turn.acquire();
        try {
          walk();
        } catch (IOException | ApiException e) {
          failure = e;
          // Keeping the turn during the delay bounds the work for a peer that is unreachable.
          context.tasks().pause(SendContext.BACKOFF.delay(failures++));
        } finally {
          turn.release();
        }
      }
      failure = null;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void walk() throws IOException, InterruptedException {
    Deque<Page> inFlight = new ArrayDeque<>();
    @Nullable Bytes unread = compared;
    long savedAt = context.now();
    while (isCurrent()) {
      int window = started.isOwed() && failures == 0 ? PeerLimits.PAGES : 1;
      if (unread != null
          && inFlight.size() < window
          && (inFlight.isEmpty() || !inFlight.getFirst().damage.isDone())) {
        inFlight.add(startPage(unread));
        unread = inFlight.getLast().next.length() == 0 ? null : inFlight.getLast().next;
        continue;
      }
      Page page = inFlight.removeFirst();
      List<Damage> found = await(page);
      damage.addAll(found);
      failures = 0;
      boolean isLast = page.next.length() == 0;
      if (isLast
          || !found.isEmpty()
          || context.now() - savedAt >= context.options().saveInterval().toNanos()) {
        List<Damage> unsaved = List.copyOf(damage);
        sender.save(link -> link.compared(started.round(), page.next, unsaved));
        damage.clear();
        savedAt = context.now();
      }
      failure = null;
      if (isLast) {
        return;
      }
      compared = page.next;
    }
  }

  private Page startPage(Bytes from) throws IOException, InterruptedException {
    Semaphore pages = sender.outbox().limits().pages();
    VersionScan.Result read;
    pages.acquire();
    try {
      read = sender.read(from, END, context.options().pageEntries());
    } catch (IOException e) {
      pages.release();
      throw e;
    }
    CompletableFuture<List<Damage>> found = new CompletableFuture<>();
    context.tasks().fork("global-page", () -> compare(read, found));
    Pace pace =
        started.isOwed()
            ? context.scheduler().pace(Work.GLOBAL_TABLE)
            : sender.outbox().limits().verificationPace();
    pace.charge(read.items().stream().mapToLong(VersionedItem::bytes).sum());
    return new Page(read.page().next(), found);
  }

  private void compare(VersionScan.Result read, CompletableFuture<List<Damage>> found) {
    try {
      List<Damage> damaged = PageComparison.of(sender, read).run();
      collector.collect(read);
      found.complete(damaged);
    } catch (IOException | ApiException e) {
      found.completeExceptionally(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      found.completeExceptionally(e);
    } finally {
      sender.outbox().limits().pages().release();
    }
  }

  private static List<Damage> await(Page page) throws IOException {
    try {
      return page.damage.join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      if (cause instanceof ApiException rejection) {
        throw rejection;
      }
      throw new IOException("cannot compare a page: " + cause.getMessage(), cause);
    }
  }
}
