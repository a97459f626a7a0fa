package dev.evenkeel.control.trigger;

import dev.evenkeel.data.text.JsonTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Interprets the response of a function that reports batch item failures.
///
/// Source: [Configuring partial batch
/// response](https://docs.aws.amazon.com/lambda/latest/dg/services-ddb-batchfailurereporting.html)
final class PartialResponse {
  private PartialResponse() {}

  /// Returns how many records at the start of the batch have succeeded, or −1 if the response is
  /// invalid.
  static int accepted(List<Event> batch, String body) {
    @Nullable Object response;
    try {
      response = body.isBlank() ? null : JsonTree.read(body);
    } catch (JacksonException _) {
      return -1;
    }
    @Nullable Object failures =
        response instanceof Map<?, ?> members ? members.get("batchItemFailures") : null;
    if (failures == null) {
      return batch.size();
    }
    if (!(failures instanceof List<?> listed)) {
      return -1;
    }
    Map<Object, Integer> indexes = new HashMap<>();
    batch.forEach(event -> indexes.put(event.sequenceNumber, indexes.size()));
    int first = batch.size();
    for (Object failure : listed) {
      @Nullable Object id = failure instanceof Map<?, ?> named ? named.get("itemIdentifier") : null;
      first = Math.min(first, id == null ? -1 : indexes.getOrDefault(id, -1));
    }
    return first;
  }
}
