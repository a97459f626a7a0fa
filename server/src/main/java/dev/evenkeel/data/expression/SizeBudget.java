package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Numbers;
import java.nio.charset.StandardCharsets;

/// Tracks how many more bytes an update may write. All new values end up in one item, so the update
/// is rejected as soon as they alone exceed the item size limit.
final class SizeBudget {
  private static final long CONTAINER_BYTES = 3;

  private long remaining = Limits.ITEM_BYTES_MAX;

  /// @throws ApiException a ValidationException if the value exceeds the remaining budget
  void take(AttributeValue value) {
    remaining -= size(value);
    if (remaining < 0) {
      throw ApiException.updateTooLarge();
    }
  }

  /// Returns the total size of the literals in an operand, whether or not they end up being
  /// written.
  static long literals(Operand operand) {
    return switch (operand) {
      case Operand.Literal(AttributeValue value) -> size(value);
      case Operand.Call call -> call.arguments().stream().mapToLong(SizeBudget::literals).sum();
      case Path _, Operand.Placeholder _ -> 0;
    };
  }

  /// Returns the total size of the names in a bound path.
  static long names(Path path) {
    long bytes = 0;
    for (Path.Element element : path.elements()) {
      bytes += element instanceof Path.Element.Name(String name) ? utf8(name) : 0;
    }
    return bytes;
  }

  private static long utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  /// Returns the value's size as DynamoDB calculates it.
  private static long size(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(var text) -> utf8(text);
      case AttributeValue.B(var blob) -> blob.length();
      case AttributeValue.N(var number) -> Numbers.size(number);
      case AttributeValue.Bool _, AttributeValue.Null _ -> 1;
      case AttributeValue.SS(var texts) -> {
        long size = 0;
        for (String text : texts) {
          size += utf8(text);
        }
        yield size;
      }
      case AttributeValue.NS(var numbers) -> numbers.stream().mapToLong(Numbers::size).sum();
      case AttributeValue.BS(var blobs) -> {
        long size = 0;
        for (AttributeValue.Bytes blob : blobs) {
          size += blob.length();
        }
        yield size;
      }
      case AttributeValue.L(var values) -> {
        long size = CONTAINER_BYTES + values.size();
        for (AttributeValue each : values) {
          size += size(each);
        }
        yield size;
      }
      case AttributeValue.M(var values) -> {
        long size = CONTAINER_BYTES + values.size();
        for (var member : values.entrySet()) {
          size += utf8(member.getKey()) + size(member.getValue());
        }
        yield size;
      }
    };
  }
}
