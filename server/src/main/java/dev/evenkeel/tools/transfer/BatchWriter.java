package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.StreamConstraintsException;

/// Puts or deletes items in parallel batches of 25. Items with the same key are written in input
/// order, so the last one wins.
final class BatchWriter implements AutoCloseable {
  private static final int ITEMS_MAX = 25;

  /// A batch is sent once it reaches this size.
  private static final int BATCH_BYTES = 512 << 10;

  /// A server needs many requests at once to share its syncs among them.
  private static final int REQUESTS = 32;

  /// Bounds the memory of the requests in flight. It is more than the largest batch.
  private static final int IN_FLIGHT_BYTES = 4 << 20;

  private static final int KEYS_MAX = 50_000;
  private static final Backoff BACKOFF = Backoff.ofMillis(50, 5_000);

  private static final String UNPARSABLE = "SerializationException";

  /// Errors that a single item can cause.
  private static final Set<String> ITEM_ERRORS =
      Set.of("ValidationException", "ItemCollectionSizeLimitExceededException", UNPARSABLE);

  /// What happens to each item, with the names that `BatchWriteItem` has for it.
  enum Action {
    PUT("PutRequest", "Item"),
    /// The entries must contain only key attributes.
    DELETE("DeleteRequest", "Key");

    private final String request;
    private final String member;

    Action(String request, String member) {
      this.request = request;
      this.member = member;
    }
  }

  private final Action action;
  private final TableShape table;
  private final Duration retryTimeout;
  private final BiConsumer<Entry, String> onRejected;
  private final TransferProgress progress;

  /// The idle clients. A request takes one and returns it when it completes.
  private final BlockingQueue<DynamoClient> clients = new ArrayBlockingQueue<>(REQUESTS);

  private final Semaphore freeBytes = new Semaphore(IN_FLIGHT_BYTES);
  private final ExecutorService workers = Executors.newFixedThreadPool(REQUESTS);
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /// The keys added since the last drain.
  private final Set<String> keys = new HashSet<>();

  private List<Entry> batch = new ArrayList<>();
  private long batchBytes;

  /// @param retryTimeout how long to retry a throttled or lost request
  /// @param onRejected called, from any thread, for each item that the server rejects
  BatchWriter(
      Action action,
      DynamoClient client,
      TableShape table,
      Duration retryTimeout,
      TransferProgress progress,
      BiConsumer<Entry, String> onRejected) {
    this.action = action;
    this.table = table;
    this.retryTimeout = retryTimeout;
    this.progress = progress;
    this.onRejected = onRejected;
    for (int i = 0; i < REQUESTS; i++) {
      clients.add(client.withRetryTimeout(retryTimeout));
    }
  }

  /// @param key a string that uniquely identifies the item's key
  /// @param bytes the approximate size of the item
  void add(Entry entry, String key, long bytes) throws ClientException, InterruptedException {
    if (keys.size() == KEYS_MAX || !keys.add(key)) {
      drain();
      keys.add(key);
    }
    batch.add(entry);
    batchBytes += bytes;
    if (batch.size() == ITEMS_MAX || batchBytes >= BATCH_BYTES) {
      send();
    }
  }

  /// Waits until every added item has been written or rejected.
  void drain() throws ClientException, InterruptedException {
    if (!batch.isEmpty()) {
      send();
    }
    List<DynamoClient> idle = new ArrayList<>();
    while (idle.size() < REQUESTS) {
      idle.add(clients.take());
    }
    clients.addAll(idle);
    keys.clear();
    throwIfFailed();
  }

  private void throwIfFailed() throws ClientException {
    Throwable found = failure.get();
    if (found instanceof ClientException call) {
      throw call;
    }
    if (found instanceof UncheckedIOException ioFailure) {
      throw ioFailure;
    }
    if (found != null) {
      throw new IllegalStateException("a batch failed", found);
    }
  }

  private void send() throws ClientException, InterruptedException {
    List<Entry> sent = batch;
    int bytes = (int) batchBytes;
    batch = new ArrayList<>();
    batchBytes = 0;
    freeBytes.acquire(bytes);
    DynamoClient client = clients.take();
    throwIfFailed();
    workers.execute(() -> {
      try {
        write(client, sent);
      } catch (InterruptedException | ClientException | RuntimeException | Error e) {
        failure.compareAndSet(null, e);
      } finally {
        freeBytes.release(bytes);
        clients.add(client);
      }
    });
  }

  /// Writes a batch. One invalid item fails the whole request, so the batch is bisected to isolate
  /// it.
  private void write(DynamoClient client, List<Entry> entries)
      throws ClientException, InterruptedException {
    try {
      writeAll(client, request(entries));
      progress.items().addAndGet(entries.size());
    } catch (ClientException rejection) {
      if (!ITEM_ERRORS.contains(rejection.code())) {
        throw rejection;
      }
      boolean isUnparsable = rejection.reason().equals(UNPARSABLE);
      isolate(
          client,
          entries,
          isUnparsable ? "invalid Unicode or nesting too deep" : rejection.reason());
    } catch (StreamConstraintsException _) {
      isolate(client, entries, "the item is nested too deeply");
    }
  }

  private void isolate(DynamoClient client, List<Entry> entries, String reason)
      throws ClientException, InterruptedException {
    if (entries.size() == 1) {
      onRejected.accept(entries.getFirst(), reason);
      return;
    }
    int half = entries.size() / 2;
    write(client, entries.subList(0, half));
    write(client, entries.subList(half, entries.size()));
  }

  private void writeAll(DynamoClient client, byte[] request)
      throws ClientException, InterruptedException {
    byte[] remaining = request;
    long deadline = System.nanoTime() + retryTimeout.toNanos();
    int before = Integer.MAX_VALUE;
    for (int retries = 0; ; retries++) {
      Map<String, AttributeValue> response =
          client.call("BatchWriteItem", table.bind(remaining, client.target()));
      AttributeValue unprocessed =
          response.getOrDefault("UnprocessedItems", AttributeValue.Null.INSTANCE);
      int count = Responses.elements(Responses.members(unprocessed).get(table.name())).size();
      if (count == 0) {
        return;
      }
      if (count < before) {
        deadline = System.nanoTime() + retryTimeout.toNanos();
        before = count;
      } else if (System.nanoTime() - deadline > 0) {
        throw new ClientException(
            "ThrottlingException", "the table is still throttling writes; retry later");
      }
      remaining = JsonText.bytes(AttributeValue.M.of(Map.of("RequestItems", unprocessed)));
      Thread.sleep(BACKOFF.delay(retries));
    }
  }

  private byte[] request(List<Entry> entries) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (JsonGenerator out = JsonText.generator(body)) {
      out.writeStartObject();
      out.writeName("RequestItems");
      out.writeStartObject();
      out.writeName(table.name());
      out.writeStartArray();
      for (Entry entry : entries) {
        if (entry.item() != null) {
          out.writeStartObject();
          out.writeName(action.request);
          out.writeStartObject();
          out.writeName(action.member);
          DynamoJson.writeItem(entry.item(), out);
          out.writeEndObject();
          out.writeEndObject();
        }
      }
      out.writeEndArray();
      out.writeEndObject();
      out.writeEndObject();
    }
    return body.toByteArray();
  }

  /// Abandons any items that have not been written yet.
  @Override
  public void close() {
    workers.shutdownNow();
  }
}
