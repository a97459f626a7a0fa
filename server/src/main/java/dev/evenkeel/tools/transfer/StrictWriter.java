package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes the entries of files in batches, in order, and fails at the first one that is rejected.
final class StrictWriter {
  private static final Duration THROTTLED_PAUSE = Duration.ofMillis(100);

  /// Together with the pause, this allows a minute without progress.
  private static final int ATTEMPTS_MAX = 600;

  private record Put(Entry entry, AttributeValue item) {}

  private final TableShape table;
  private final String expiry;
  private final InitialTables.Server server;

  /// The next batch, by key.
  private final Map<String, Put> batch = new LinkedHashMap<>();

  private final RepeatedKeys keys = new RepeatedKeys();
  private long items;

  /// @param expiry the table's TTL attribute; empty without TTL
  StrictWriter(TableShape table, String expiry, InitialTables.Server server) {
    this.expiry = expiry;
    this.table = table;
    this.server = server;
  }

  /// Writes one file.
  void writeAll(ItemSource source, List<String> warnings)
      throws SyntaxException, IOException, InterruptedException {
    long repeated = 0;
    long firstLine = 0;
    long expired = 0;
    for (Entry entry = source.next(); entry != null; entry = source.next()) {
      expired += hasExpired(entry) ? 1 : 0;
      if (!keys.isRepeated(add(entry))) {
        items++;
      } else if (repeated++ == 0) {
        firstLine = entry.line();
      }
    }
    flush();
    if (expired > 0) {
      warnings.add(
          (expired == 1 ? "1 item has" : expired + " items have")
              + " already expired, and TTL will delete "
              + (expired == 1 ? "it" : "them")
              + "; put later times in '"
              + expiry
              + "'");
    }
    if (repeated > 0) {
      warnings.add(
          "line "
              + firstLine
              + " replaced an earlier item with the same key"
              + (repeated == 1 ? "" : ", and so did " + (repeated - 1) + " more"));
    }
  }

  private boolean hasExpired(Entry entry) {
    if (!(Responses.members(entry.item()).get(expiry) instanceof AttributeValue.N(var seconds))) {
      return false;
    }
    double age = Instant.now().getEpochSecond() - seconds.doubleValue();
    return age >= 0 && age < Limits.EXPIRY_AGE_SECONDS_MAX;
  }

  /// Returns the number of distinct keys that were written.
  long items() {
    return items;
  }

  /// Returns the entry's key.
  ///
  /// @throws SyntaxException with the line of this or an earlier entry
  private String add(Entry entry) throws SyntaxException, InterruptedException {
    Entry.Valid valid;
    try {
      valid = entry.validate(table);
    } catch (SyntaxException e) {
      flush();
      throw rejected(entry, e.reason());
    }
    if (batch.size() == Limits.BATCH_WRITE_REQUESTS_MAX || batch.containsKey(valid.key())) {
      flush();
    }
    batch.put(valid.key(), new Put(entry, DynamoJson.ofItem(valid.item())));
    return valid.key();
  }

  private void flush() throws SyntaxException, InterruptedException {
    if (!batch.isEmpty() && !writesWholeBatch()) {
      for (Put put : batch.values()) {
        write(put);
      }
    }
    batch.clear();
  }

  private boolean writesWholeBatch() throws InterruptedException {
    List<AttributeValue.M> requests =
        batch.values().stream().map(put -> object("PutRequest", object("Item", put.item))).toList();
    try {
      Map<String, AttributeValue> response =
          server.call("BatchWriteItem", object("RequestItems", object(table.name(), requests)));
      return Responses.members(response.get("UnprocessedItems")).isEmpty();
    } catch (ClientException _) {
      // Writing the items one by one finds the cause and its line.
      return false;
    }
  }

  private void write(Put put) throws SyntaxException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        server.call("PutItem", object("TableName", table.name(), "Item", put.item));
        return;
      } catch (ClientException e) {
        if (!e.isThrottled() || attempt == ATTEMPTS_MAX) {
          throw rejected(put.entry, e.reason());
        }
        Thread.sleep(THROTTLED_PAUSE);
      }
    }
  }

  private static SyntaxException rejected(Entry entry, String reason) {
    return new SyntaxException("line " + entry.line() + ": " + entry.extent() + reason);
  }
}
