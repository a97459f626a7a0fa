package dev.evenkeel.service.globaltable.send;

import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.service.globaltable.peer.PeerClient;
import dev.evenkeel.service.globaltable.peer.PeerMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The way from this process to one replica of a table. Batches that wait for a free request are
/// combined into one. Thread-safe.
final class Outbox {
  private static final System.Logger LOGGER = System.getLogger(Outbox.class.getName());
  private static final int REQUESTS_MAX = 8;

  /// The size at which a request takes no further batch.
  private static final int REQUEST_BYTES = 1 << 20;

  private final SendContext context;
  private final TableSchema table;
  private final GlobalDefinition.Replica peer;
  private final PeerMessage.Link link;
  private final PeerLimits limits;
  private final LatencyHistogram lag;
  private final Counter sent;
  private final Queue<Batch> waiting = new ConcurrentLinkedQueue<>();
  private final Semaphore requests = new Semaphore(REQUESTS_MAX);

  /// The start of the current series of failures on the monotonic clock, or null after a success.
  private volatile @Nullable Long failingSince;

  private final AtomicBoolean isFailureLogged = new AtomicBoolean();

  private record Batch(List<VersionedItem> items, CompletableFuture<Boolean> isAcknowledged) {}

  Outbox(
      SendContext context,
      Table table,
      GlobalTable global,
      GlobalDefinition.Replica peer,
      PeerLimits limits) {
    this.context = context;
    this.table = table.schema();
    this.peer = peer;
    this.link = PeerClient.link(table.name(), global, peer);
    this.limits = limits;
    this.lag =
        context
            .telemetry()
            .latency(
                "global.replication.latency",
                "Time from the commit of a write until another region has acknowledged it.",
                "peer",
                peer.region());
    this.sent =
        context
            .telemetry()
            .counter(
                "global.sent.items",
                "Items and tombstones that another region has acknowledged.",
                "peer",
                peer.region());
  }

  TableSchema table() {
    return table;
  }

  PeerMessage.Link link() {
    return link;
  }

  String region() {
    return peer.region();
  }

  PeerLimits limits() {
    return limits;
  }

  LatencyHistogram lag() {
    return lag;
  }

  PeerMessage call(PeerMessage request) throws IOException, InterruptedException {
    return context.client().call(peer, request, PeerMessage.class);
  }

  /// Sends items once. The result is true if the peer has stored them all, or has newer ones.
  CompletableFuture<Boolean> send(List<VersionedItem> items) {
    if (items.isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    Batch batch = new Batch(items, new CompletableFuture<>());
    waiting.add(batch);
    startRequest();
    return batch.isAcknowledged;
  }

  private void startRequest() {
    if (!waiting.isEmpty() && requests.tryAcquire()) {
      context
          .tasks()
          .fork(
              "global-send",
              () -> {
                sendWaiting();
                requests.release();
                startRequest();
              });
    }
  }

  private void sendWaiting() {
    List<Batch> batches = new ArrayList<>();
    List<VersionedItem> items = new ArrayList<>();
    long bytes = 0;
    while (bytes < REQUEST_BYTES && items.size() < PeerMessage.ITEMS_MAX / 2) {
      @Nullable Batch next = waiting.poll();
      if (next == null) {
        break;
      }
      batches.add(next);
      items.addAll(next.items);
      bytes += next.items.stream().mapToInt(VersionedItem::bytes).sum();
    }
    if (batches.isEmpty()) {
      return;
    }
    startRequest();
    BitSet failed = replicate(items);
    sent.add((long) items.size() - failed.cardinality());
    int from = 0;
    for (Batch batch : batches) {
      batch.isAcknowledged.complete(failed.get(from, from + batch.items.size()).isEmpty());
      from += batch.items.size();
    }
  }

  /// Returns the indexes of the items that were not acknowledged.
  private BitSet replicate(List<VersionedItem> items) {
    BitSet failed = new BitSet();
    try {
      PeerMessage.Replicated response =
          context
              .client()
              .call(peer, new PeerMessage.Replicate(link, items), PeerMessage.Replicated.class);
      response.failed().forEach(index -> failed.set(Math.min(index, items.size() - 1)));
      log(failed.isEmpty() ? null : response.reason());
    } catch (IOException | ApiException e) {
      failed.set(0, items.size());
      log(String.valueOf(e.getMessage()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      failed.set(0, items.size());
    }
    return failed;
  }

  /// Logs failures once they have outlasted an election, and logs the recovery.
  private void log(@Nullable String failure) {
    @Nullable Long since = failingSince;
    if (failure == null) {
      failingSince = null;
      if (isFailureLogged.getAndSet(false)) {
        LOGGER.log(
            System.Logger.Level.INFO,
            "table " + table.name() + " replicates to " + peer.region() + " again");
      }
    } else if (since == null) {
      failingSince = context.now();
    } else if (context.now() - since > Request.DEADLINE.toNanos()
        && !isFailureLogged.getAndSet(true)) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "cannot replicate table "
              + table.name()
              + " to "
              + peer.region()
              + ", will retry: "
              + failure);
    }
  }
}
