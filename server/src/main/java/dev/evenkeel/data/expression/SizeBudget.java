package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;

/// Tracks how many more bytes an update may write. All new values end up in one item, so the update
/// is rejected as soon as they alone exceed the item size limit.
final class SizeBudget {
  private long remaining = Limits.ITEM_BYTES_MAX;

  /// @throws ApiException a ValidationException if the value exceeds the remaining budget
  void take(AttributeValue value) {
    remaining -= sizeAtLeast(value);
    if (remaining < 0) {
      throw ApiException.updateTooLarge();
    }
  }

  /// Returns the total size of the literals in an operand, whether or not they end up being
  /// written.
  static long literals(Operand operand) {
    return switch (operand) {
      case Operand.Literal(AttributeValue value) -> sizeAtLeast(value);
      case Operand.Call call -> call.arguments().stream().mapToLong(SizeBudget::literals).sum();
      case Path _, Operand.Placeholder _ -> 0;
    };
  }

  /// Returns a lower bound on the value's size as DynamoDB calculates it, without encoding the
  /// value.
  private static long sizeAtLeast(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(var text) -> text.length();
      case AttributeValue.B(var blob) -> blob.length();
      case AttributeValue.N _, AttributeValue.Bool _, AttributeValue.Null _ -> 1;
      case AttributeValue.SS(var texts) -> {
        long size = 0;
        for (String text : texts) {
          size += text.length();
        }
        yield size;
      }
      case AttributeValue.NS(var numbers) -> numbers.size();
      case AttributeValue.BS(var blobs) -> {
        long size = 0;
        for (AttributeValue.Bytes blob : blobs) {
          size += blob.length();
        }
        yield size;
      }
      case AttributeValue.L(var values) -> {
        long size = values.size();
        for (AttributeValue each : values) {
          size += sizeAtLeast(each);
        }
        yield size;
      }
      case AttributeValue.M(var values) -> {
        long size = values.size();
        for (var member : values.entrySet()) {
          size += member.getKey().length() + sizeAtLeast(member.getValue());
        }
        yield size;
      }
    };
  }
}
