package dev.evenkeel.transfer;

import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Numbers;

/// Encodes an item's key as a string that is unique to that key.
final class KeyText {
  private KeyText() {}

  /// @throws TextFault if the item's key does not match the table's key schema
  static String of(AttributeValue.M item, TableShape table) throws TextFault {
    StringBuilder text = new StringBuilder();
    for (String name : table.keys()) {
      AttributeValue value = item.values().get(name);
      if (value == null) {
        throw new TextFault("key attribute '" + name + "' is missing");
      }
      if (value.type() != table.types().get(name)) {
        throw new TextFault(
            "key attribute '" + name + "' has type " + value.type() + ", but the table requires " + table.types().get(name));
      }
      String part =
          switch (value) {
            case AttributeValue.S(var letters) -> letters;
            case AttributeValue.N(var number) -> Numbers.text(number);
            default -> value.toString();
          };
      text.append(part.length()).append(':').append(part);
    }
    return text.toString();
  }
}
