package dev.evenkeel.tools.migrate;

import static dev.evenkeel.tools.client.JsonText.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Writes to the target in parallel batches. Thread-safe.
final class ItemWriter {
  static final Rejections FAIL =
      (key, reason) -> {
        throw new MigrationException(
            "cannot write the item "
                + JsonText.text(DynamoJson.ofItem(key))
                + ": "
                + reason
                + "; correct it in the source, and run the command again");
      };

  private static final int ITEMS_MAX = 25;

  /// A batch is sent once it reaches this size, which bounds the memory of the requests in flight.
  private static final int BATCH_BYTES = 512 << 10;

  private static final int REQUESTS_MAX = 16;

  private final RemoteTable table;
  private final TableShape shape;
  private final Workers.Task guard;
  private final Semaphore requests = new Semaphore(REQUESTS_MAX, true);

  /// Receives each item that the target rejects, on any thread.
  interface Rejections {
    void accept(AttributeValue.M key, String reason) throws MigrationException;
  }

  /// @param json the item to put, or the key to delete
  record Write(RawJson json, boolean isDelete) {
    static Write put(RawJson item) {
      return new Write(item, false);
    }

    /// @param item null to delete the key
    static Write of(AttributeValue.M key, @Nullable RawJson item) {
      return item == null ? new Write(RawJson.of(DynamoJson.ofItem(key)), true) : put(item);
    }
  }

  /// @param guard runs before each attempt, and fails if the table may no longer be written
  ItemWriter(RemoteTable table, TableShape shape, Workers.Task guard) {
    this.table = table;
    this.shape = shape;
    this.guard = guard;
  }

  /// Returns once the target has acknowledged all writes, which must have distinct keys.
  void write(List<Write> writes, Rejections rejections) throws IOException, InterruptedException {
    List<Workers.Task> batches = new ArrayList<>();
    int from = 0;
    long bytes = 0;
    for (int to = 1; to <= writes.size(); to++) {
      bytes += writes.get(to - 1).json.length();
      if (to - from == ITEMS_MAX || bytes >= BATCH_BYTES || to == writes.size()) {
        List<Write> batch = writes.subList(from, to);
        batches.add(() -> writeInTurn(batch, rejections));
        from = to;
        bytes = 0;
      }
    }
    Workers.runAll(batches);
  }

  private void writeInTurn(List<Write> batch, Rejections rejections)
      throws IOException, InterruptedException {
    requests.acquire();
    try {
      writeBatch(batch, rejections);
    } finally {
      requests.release();
    }
  }

  private void writeBatch(List<Write> batch, Rejections rejections)
      throws IOException, InterruptedException {
    try {
      send(request(batch));
    } catch (MigrationException e) {
      if (!e.hasCode("ValidationException") && !e.hasCode("SerializationException")) {
        throw e;
      }
      if (batch.size() == 1) {
        Map<String, AttributeValue> key =
            new LinkedHashMap<>(batch.getFirst().json.item().values());
        key.keySet().retainAll(shape.keys());
        rejections.accept(AttributeValue.M.of(key), String.valueOf(e.getMessage()));
        return;
      }
      // One invalid item fails the whole request, and the error does not name it.
      for (Write write : batch) {
        writeBatch(List.of(write), rejections);
      }
    }
  }

  private void send(byte[] request) throws IOException, InterruptedException {
    byte[] remaining = request;
    for (int retries = 0; ; retries++) {
      byte[] bound = shape.bind(remaining, table.endpoint().target());
      RawJson response = table.endpoint().send(Endpoint.WRITE, bound, guard);
      AttributeValue unprocessed = RawJson.optional(response.members(), "UnprocessedItems");
      if (unprocessed == null
          || Responses.elements(Responses.members(unprocessed).get(table.name())).isEmpty()) {
        return;
      }
      remaining = JsonText.bytes(object("RequestItems", unprocessed));
      table.endpoint().pause(retries, table + " is throttling writes");
    }
  }

  private byte[] request(List<Write> batch) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream(32 << 10);
    String before = "{\"RequestItems\":{\"" + table.name() + "\":[";
    for (Write write : batch) {
      String kind = write.isDelete ? "{\"DeleteRequest\":{\"Key\":" : "{\"PutRequest\":{\"Item\":";
      out.write((before + kind).getBytes(UTF_8));
      write.json.writeTo(out);
      before = "}},";
    }
    out.write("}}]}}".getBytes(UTF_8));
    return out.toByteArray();
  }
}
