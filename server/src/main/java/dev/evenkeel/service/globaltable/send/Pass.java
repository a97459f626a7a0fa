package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.Damage;
import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.replication.partition.VersionScan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Compares a whole partition with a peer, on its own virtual thread. It ends when the pass is
/// complete or has been restarted. An owed pass runs at full speed, and a verification at a limited
/// rate.
final class Pass implements Runnable {
  private static final Bytes END = new Bytes(new byte[0]);

  private final Sender sender;
  private final SendContext context;
  private final LinkState.Pass started;
  private final BooleanSupplier isStopped;

  /// The position before which every page has been compared.
  private Bytes compared;

  /// The damage that has not been saved yet.
  private final List<Damage> damage = new ArrayList<>();

  private int failures;

  /// @param next the position after the page
  /// @param damage empty if the comparison has failed
  private record Page(Bytes next, CompletableFuture<Optional<List<Damage>>> damage) {}

  Pass(Sender sender, LinkState.Pass started, BooleanSupplier isStopped) {
    this.sender = sender;
    this.context = sender.context();
    this.started = started;
    this.isStopped = isStopped;
    this.compared = started.from();
  }

  boolean isOf(LinkState.Pass saved) {
    return saved.round() == started.round();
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
        } catch (IOException | ApiException _) {
          // Keeping the turn during the delay bounds the work for a peer that is unreachable.
          context.tasks().pause(SendContext.BACKOFF.delay(failures++));
        } finally {
          turn.release();
        }
      }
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
      List<Damage> found =
          page.damage.join().orElseThrow(() -> new IOException("cannot compare a page"));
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
    CompletableFuture<Optional<List<Damage>>> found = new CompletableFuture<>();
    context
        .tasks()
        .fork(
            "global-page",
            () -> {
              Optional<List<Damage>> result = compare(read);
              pages.release();
              found.complete(result);
            });
    if (!started.isOwed()) {
      long bytes = read.items().stream().mapToLong(VersionedItem::bytes).sum();
      context
          .tasks()
          .pause(Duration.ofSeconds(bytes).dividedBy(context.options().verifiedPerSecond()));
    }
    return new Page(read.page().next(), found);
  }

  private Optional<List<Damage>> compare(VersionScan.Result read) {
    try {
      return Optional.of(new PageComparison(sender, read).run());
    } catch (IOException | ApiException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
