package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import org.jspecify.annotations.Nullable;

/// Builds the response of a Query or Scan.
///
/// @param tableName the table name or ARN as given in the request
/// @param consistent the request's ConsistentRead
/// @param capacity the request's ReturnConsumedCapacity
record PageResponse(
    AdmittedRouter router,
    String tableName,
    SearchRange range,
    Selection selection,
    boolean consistent,
    @Nullable String capacity) {
  /// Extra buffer space, because the JSON is somewhat larger than the item size that AWS counts.
  private static final int OVERHEAD_BYTES = 4096;

  Response of(Page page, ResponseBudget budget) {
    JsonOut out = JsonOut.start((int) (page.bytes() + page.bytes() / 2) + OVERHEAD_BYTES, budget);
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
    if (ConsumedCapacity.isRequested(capacity)) {
      range
          .consumed(tableName, router.billedSize(tableName).of(page, range), consistent)
          .write(out, capacity);
    }
    return Response.ok(out);
  }
}
