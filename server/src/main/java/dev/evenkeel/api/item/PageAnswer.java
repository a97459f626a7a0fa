package dev.evenkeel.api.item;

import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.AnswerRoom;
import dev.evenkeel.api.wire.JsonOut;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.Page;
import org.jspecify.annotations.Nullable;

/// Builds the response of a Query or Scan.
///
/// @param tableName the table name or ARN as given in the request
/// @param consistent the request's ConsistentRead
/// @param capacity the request's ReturnConsumedCapacity
record PageAnswer(
    String tableName,
    SearchRange range,
    Selection selection,
    boolean consistent,
    @Nullable String capacity) {
  /// Extra buffer space, because the JSON is somewhat larger than the item size that AWS counts.
  private static final int BYTES_BESIDE_ITEMS = 4096;

  Response of(Page page, AnswerRoom room) {
    JsonOut out = JsonOut.start((int) (page.bytes() + page.bytes() / 2) + BYTES_BESIDE_ITEMS, room);
    if (!selection.countOnly()) {
      out.array("Items");
      for (BinaryItem item : page.items()) {
        out.item(selection.apply(item));
      }
      out.endArray();
    }
    out.number("Count", page.items().size()).number("ScannedCount", page.evaluated());
    if (page.last() != null) {
      out.name("LastEvaluatedKey");
      out.item(range.keyOf(page.last()));
    }
    if (ConsumedCapacity.isAsked(capacity)) {
      range.consumed(tableName, page, consistent).write(out, capacity);
    }
    return Response.ok(out);
  }
}
