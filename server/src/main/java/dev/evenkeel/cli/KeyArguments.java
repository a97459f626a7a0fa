package dev.evenkeel.cli;

import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.transfer.PlainForm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Parses a key from command-line arguments: either its values in order (`PT Porto`) or JSON.
final class KeyArguments {
  private KeyArguments() {}

  /// @throws Refusal if the arguments do not match the table's key schema
  static AttributeValue.M key(TableShape table, List<String> arguments) throws Refusal, TextFault {
    List<String> names = table.keys();
    String first = arguments.getFirst().strip();
    if (arguments.size() == 1 && first.startsWith("{")) {
      return parse(table, names.size(), first);
    }
    if (arguments.size() != names.size()) {
      throw Refusal.misuse("the key of " + described(table) + "; pass one value for each attribute");
    }
    SequencedMap<String, AttributeValue> key = new LinkedHashMap<>();
    for (int at = 0; at < names.size(); at++) {
      String name = names.get(at);
      key.put(name, value(name, table.types().get(name), arguments.get(at)));
    }
    return new AttributeValue.M(key);
  }

  /// Parses a key from JSON. Trailing key attributes may be omitted.
  ///
  /// @param needed the number of leading key attributes that are required
  static AttributeValue.M parse(TableShape table, int needed, String json)
      throws Refusal, TextFault {
    AttributeValue.M key = PlainForm.item((AttributeValue.M) JsonText.parse(json));
    List<String> names = table.keys();
    for (String name : key.values().keySet()) {
      if (!names.contains(name)) {
        throw Refusal.misuse("'" + name + "' is not a key attribute: the key of " + described(table));
      }
    }
    for (int at = 0; at < names.size(); at++) {
      String name = names.get(at);
      AttributeValue value = key.values().get(name);
      if (value == null && at < needed) {
        throw Refusal.misuse("'" + name + "' is missing: the key of " + described(table));
      }
      if (value != null && value.type() != table.types().get(name)) {
        throw Refusal.misuse(
            "'" + name + "' must be " + word(table.types().get(name)) + " in " + table.name());
      }
    }
    return key;
  }

  private static String described(TableShape table) {
    return table.name() + " is " + String.join(" and ", table.keys());
  }

  /// Converts a string to a value of the given type.
  static AttributeValue value(String name, AttributeValue.@Nullable Type type, String text)
      throws Refusal {
    AttributeValue value =
        type == AttributeValue.Type.N
            ? TypedForm.number(text)
            : type == AttributeValue.Type.B ? TypedForm.binary(text) : new AttributeValue.S(text);
    if (value == null) {
      throw Refusal.misuse("'" + name + "' must be " + word(type) + ", but got '" + text + "'");
    }
    return value;
  }

  private static String word(AttributeValue.@Nullable Type type) {
    return type == AttributeValue.Type.N
        ? "a number"
        : type == AttributeValue.Type.B ? "Base64-encoded binary" : "a string";
  }
}
