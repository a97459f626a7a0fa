package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.TableShape;

/// Encodes an item's key as a string that is unique to that key.
final class KeyText {
  private KeyText() {}

  /// @throws SyntaxException if the item's key does not match the table's key schema
  static String of(AttributeValue.M item, TableShape table) throws SyntaxException {
    StringBuilder text = new StringBuilder();
    for (String name : table.keys()) {
      AttributeValue value = item.values().get(name);
      if (value == null) {
        throw missing(name);
      }
      if (value.type() != table.types().get(name)) {
        throw new SyntaxException(
            "key attribute '"
                + name
                + "' has type "
                + value.type()
                + ", but the table requires "
                + table.types().get(name));
      }
      String part =
          switch (value) {
            case AttributeValue.S(var string) -> string;
            case AttributeValue.N(var number) -> Numbers.text(number);
            default -> value.toString();
          };
      text.append(part.length()).append(':').append(part);
    }
    return text.toString();
  }

  static SyntaxException missing(String name) {
    return new SyntaxException("key attribute '" + name + "' is missing");
  }
}
