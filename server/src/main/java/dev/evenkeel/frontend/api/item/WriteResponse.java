package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds the response to a single-item write from its outcome.
///
/// @param tableName the table name or ARN as given in the request
/// @param partition the item's partition key
/// @param attributes the attributes selected by the request's ReturnValues
/// @param capacity the request's ReturnConsumedCapacity
/// @param metrics the request's ReturnItemCollectionMetrics
/// @param onFailure the request's ReturnValuesOnConditionCheckFailure
public record WriteResponse(
    String tableName,
    TableSchema table,
    AttributeValue partition,
    Attributes attributes,
    @Nullable String capacity,
    @Nullable String metrics,
    @Nullable String onFailure) {

  private static final int OVERHEAD_BYTES = 256;

  /// Selects the attributes to return to the client.
  @FunctionalInterface
  public interface Attributes {
    Attributes NONE = applied -> null;
    Attributes ALL_OLD = WriteOutcome.Applied::before;
    Attributes ALL_NEW = WriteOutcome.Applied::after;

    /// Selects the old values of the updated attributes.
    static Attributes updatedOld(Update update) {
      return applied -> updated(update, applied.before());
    }

    /// Selects the new values of the updated attributes.
    static Attributes updatedNew(Update update) {
      return applied -> updated(update, applied.after());
    }

    private static @Nullable BinaryItem updated(Update update, @Nullable BinaryItem image) {
      return image == null ? null : BinaryItem.of(update.updated(image));
    }

    @Nullable BinaryItem of(WriteOutcome.Applied applied);
  }

  /// Parses the ReturnValues of a put or delete.
  ///
  /// @throws ApiException a ValidationException for a value that is valid only for updates
  static Attributes oldOrNone(String returnValues) {
    return switch (returnValues) {
      case "NONE" -> Attributes.NONE;
      case "ALL_OLD" -> Attributes.ALL_OLD;
      default -> throw ApiException.validation("ReturnValues can only be ALL_OLD or NONE");
    };
  }

  /// Returns the size of the item that the response may be built from.
  int itemBytes(WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Applied applied && !attributes.equals(Attributes.NONE)) {
      return Math.max(BinaryItem.weightOf(applied.before()), BinaryItem.weightOf(applied.after()));
    }
    return onFailure != null && outcome instanceof WriteOutcome.ConditionFailed(var item)
        ? BinaryItem.weightOf(item)
        : 0;
  }

  /// @throws ApiException for any outcome other than `Applied`
  Response of(WriteOutcome outcome) {
    return response(applied(outcome, onFailure));
  }

  /// @param onFailure the request's ReturnValuesOnConditionCheckFailure
  /// @throws ApiException for any outcome other than `Applied`
  public static WriteOutcome.Applied applied(WriteOutcome outcome, @Nullable String onFailure) {
    return switch (outcome) {
      case WriteOutcome.Applied applied -> applied;
      case WriteOutcome.ConditionFailed(var item) -> throw conditionFailed(item, onFailure);
      default -> throw WriteFailures.error(outcome);
    };
  }

  private static ApiException conditionFailed(
      @Nullable BinaryItem item, @Nullable String onFailure) {
    boolean returned = item != null && "ALL_OLD".equals(onFailure);
    return ApiException.with(
        ApiException.Kind.CONDITIONAL_CHECK_FAILED,
        "The conditional request failed",
        returned ? Map.of("Item", item) : Map.of());
  }

  private Response response(WriteOutcome.Applied applied) {
    BinaryItem returned = attributes.of(applied);
    JsonOut out =
        JsonOut.start(returned == null ? OVERHEAD_BYTES : 2 * returned.size() + OVERHEAD_BYTES);
    if (returned != null && returned.count() > 0) {
      out.name("Attributes");
      out.item(returned);
    }
    if (ConsumedCapacity.isRequested(capacity)) {
      consumed(tableName, table, applied).write(out, capacity);
    }
    if ("SIZE".equals(metrics)) {
      ItemCollectionMetrics collection =
          ItemCollectionMetrics.of(table, partition, applied.collectionBytes());
      if (collection.isKnown()) {
        out.object("ItemCollectionMetrics");
        collection.members(out);
        out.end();
      }
    }
    return Response.ok(out);
  }

  /// Returns the capacity consumed by a write.
  public static ConsumedCapacity consumed(
      String tableName, TableSchema table, WriteOutcome.Applied applied) {
    return consumed(tableName, table, WriteOutcome.Effect.of(applied));
  }

  /// Returns the capacity consumed by one write of a batch.
  public static ConsumedCapacity consumed(
      String tableName, TableSchema table, WriteOutcome.Effect effect) {
    return new ConsumedCapacity(tableName)
        .table(effect.itemHalves())
        .indexes(table, effect.indexHalves());
  }
}
