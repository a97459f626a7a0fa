package dev.evenkeel.transfer;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.StreamConstraintsException;

/// Writes items in parallel batches of 25. Items with the same key are written in input order, so
/// the last one wins.
final class BatchWriter implements AutoCloseable {
  private static final int ITEMS_MAX = 25;

  /// A batch is sent once it reaches this size, which bounds the memory of the requests in flight.
  private static final int BATCH_BYTES = 512 << 10;

  private static final int REQUESTS = 8;
  private static final int KEYS_MAX = 50_000;
  private static final long WAIT_MILLIS_MIN = 50;
  private static final long WAIT_MILLIS_MAX = 5_000;

  private static final String UNPARSABLE = "SerializationException";

  /// Errors that a single item can cause.
  private static final Set<String> ITEM_ERRORS =
      Set.of("ValidationException", "ItemCollectionSizeLimitExceededException", UNPARSABLE);

  private final String table;
  private final Duration patience;
  private final BiConsumer<Entry, String> refusals;
  private final Tally tally;

  /// The idle clients. A request takes one and returns it when it completes.
  private final BlockingQueue<DynamoClient> clients = new ArrayBlockingQueue<>(REQUESTS);

  private final ExecutorService workers = Executors.newFixedThreadPool(REQUESTS);
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /// The keys added since the last drain.
  private final Set<String> keys = new HashSet<>();

  private List<Entry> batch = new ArrayList<>();
  private long batchBytes;

  /// @param patience how long to retry a throttled or lost request
  /// @param refusals called, from any thread, for each item that the server rejects
  BatchWriter(
      DynamoClient client,
      String table,
      Duration patience,
      Tally tally,
      BiConsumer<Entry, String> refusals) {
    this.table = table;
    this.patience = patience;
    this.tally = tally;
    this.refusals = refusals;
    for (int made = 0; made < REQUESTS; made++) {
      clients.add(client.another(patience));
    }
  }

  /// @param key a string that uniquely identifies the item's key
  /// @param bytes the approximate size of the item
  void add(Entry entry, String key, long bytes) throws CallFailure, InterruptedException {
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
  void drain() throws CallFailure, InterruptedException {
    if (!batch.isEmpty()) {
      send();
    }
    List<DynamoClient> idle = new ArrayList<>();
    while (idle.size() < REQUESTS) {
      idle.add(clients.take());
    }
    clients.addAll(idle);
    keys.clear();
    requireSound();
  }

  private void requireSound() throws CallFailure {
    Throwable found = failure.get();
    if (found instanceof CallFailure call) {
      throw call;
    }
    if (found instanceof UncheckedIOException refusal) {
      throw refusal;
    }
    if (found != null) {
      throw new IllegalStateException("a batch failed", found);
    }
  }

  private void send() throws CallFailure, InterruptedException {
    List<Entry> sent = batch;
    batch = new ArrayList<>();
    batchBytes = 0;
    DynamoClient client = clients.take();
    requireSound();
    workers.execute(() -> {
      try {
        write(client, sent);
      } catch (InterruptedException | CallFailure | RuntimeException e) {
        failure.compareAndSet(null, e);
      } finally {
        clients.add(client);
      }
    });
  }

  /// Writes a batch. One invalid item fails the whole request, so the batch is bisected to isolate
  /// it.
  private void write(DynamoClient client, List<Entry> entries)
      throws CallFailure, InterruptedException {
    try {
      writeAll(client, request(entries));
      tally.items().addAndGet(entries.size());
    } catch (CallFailure refused) {
      if (!ITEM_ERRORS.contains(refused.code())) {
        throw refused;
      }
      boolean isUnparsable = refused.reason().equals(UNPARSABLE);
      isolate(
          client, entries, isUnparsable ? "invalid Unicode or nesting too deep" : refused.reason());
    } catch (StreamConstraintsException _) {
      isolate(client, entries, "the item is nested too deeply");
    }
  }

  private void isolate(DynamoClient client, List<Entry> entries, String reason)
      throws CallFailure, InterruptedException {
    if (entries.size() == 1) {
      refusals.accept(entries.getFirst(), reason);
      return;
    }
    int half = entries.size() / 2;
    write(client, entries.subList(0, half));
    write(client, entries.subList(half, entries.size()));
  }

  private void writeAll(DynamoClient client, byte[] request)
      throws CallFailure, InterruptedException {
    byte[] left = request;
    long end = System.nanoTime() + patience.toNanos();
    int before = Integer.MAX_VALUE;
    for (long wait = WAIT_MILLIS_MIN; ; wait = Math.min(2 * wait, WAIT_MILLIS_MAX)) {
      Map<String, AttributeValue> answer = client.call("BatchWriteItem", left);
      AttributeValue back = answer.getOrDefault("UnprocessedItems", AttributeValue.Null.INSTANCE);
      int count = Answers.elements(Answers.members(back).get(table)).size();
      if (count == 0) {
        return;
      }
      if (count < before) {
        end = System.nanoTime() + patience.toNanos();
        before = count;
      } else if (System.nanoTime() - end > 0) {
        throw new CallFailure("ThrottlingException", "the table is still throttling writes; retry later");
      }
      left = JsonText.bytes(AttributeValue.M.of(Map.of("RequestItems", back)));
      Thread.sleep(wait);
    }
  }

  private byte[] request(List<Entry> entries) {
    ByteArrayOutputStream body = new ByteArrayOutputStream(32 * 1024);
    try (JsonGenerator out = JsonText.generator(body)) {
      out.writeStartObject();
      out.writeName("RequestItems");
      out.writeStartObject();
      out.writeName(table);
      out.writeStartArray();
      for (Entry entry : entries) {
        if (entry.item() != null) {
          out.writeStartObject();
          out.writeName("PutRequest");
          out.writeStartObject();
          out.writeName("Item");
          TypedForm.writeItem(entry.item(), out);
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
