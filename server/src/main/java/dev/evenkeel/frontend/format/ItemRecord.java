package dev.evenkeel.frontend.format;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A parsed record of an input object.
///
/// @param condition null if the record has only the item
record ItemRecord(BinaryItem item, Transfer.@Nullable Filter condition) {
  static final String ITEM = "Item";
  static final String EXPRESSION = "ConditionExpression";
  static final String NAMES = "ExpressionAttributeNames";
  static final String VALUES = "ExpressionAttributeValues";

  /// @param others the record's members besides the item
  /// @return null if one of them is unknown or has the wrong type
  static @Nullable ItemRecord of(BinaryItem item, Map<String, AttributeValue> others) {
    if (others.isEmpty()) {
      return new ItemRecord(item, null);
    }
    @Nullable String expression = null;
    Map<String, String> names = new LinkedHashMap<>();
    BinaryItem values = BinaryItem.EMPTY;
    for (Map.Entry<String, AttributeValue> member : others.entrySet()) {
      String name = member.getKey();
      switch (member.getValue()) {
        case AttributeValue.S(var text) when name.equals(EXPRESSION) -> expression = text;
        case AttributeValue.M(var map) when name.equals(VALUES) -> values = BinaryItem.of(map);
        case AttributeValue.M(var map)
            when name.equals(NAMES)
                && map.values().stream().allMatch(AttributeValue.S.class::isInstance) ->
            map.forEach((key, value) -> names.put(key, ((AttributeValue.S) value).value()));
        default -> {
          return null;
        }
      }
    }
    return new ItemRecord(item, new Transfer.Filter(null, expression, null, names, values));
  }

  void sendTo(ItemFormats.Sink sink, long line) throws IOException {
    if (condition == null) {
      sink.accept(line, item);
    } else {
      sink.accept(line, item, condition);
    }
  }
}
