package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.PlainJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Parses a key from command-line arguments: either its values in order (`PT Porto`) or JSON.
public final class KeyArguments {
  private KeyArguments() {}

  /// @throws CommandException if the arguments do not match the table's key schema
  public static AttributeValue.M key(TableShape table, List<String> arguments)
      throws CommandException, SyntaxException {
    List<String> names = table.keys();
    String first = arguments.getFirst().strip();
    if (arguments.size() == 1 && first.startsWith("{")) {
      return parse(table, names.size(), first);
    }
    if (arguments.size() != names.size()) {
      throw CommandException.usage(
          "the key of " + describeKey(table) + "; pass one value for each attribute");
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
  /// @param required the number of leading key attributes that are required
  public static AttributeValue.M parse(TableShape table, int required, String json)
      throws CommandException, SyntaxException {
    // A key attribute is never a map, so each one may be in DynamoDB JSON.
    Map<String, AttributeValue> members =
        new LinkedHashMap<>(((AttributeValue.M) JsonText.parse(json)).values());
    members.replaceAll((_, value) -> PlainJson.value(value));
    AttributeValue.M key = AttributeValue.M.of(members);
    List<String> names = table.keys();
    for (String name : key.values().keySet()) {
      if (!names.contains(name)) {
        throw CommandException.usage(
            "'" + name + "' is not a key attribute: the key of " + describeKey(table));
      }
    }
    for (int at = 0; at < names.size(); at++) {
      String name = names.get(at);
      AttributeValue value = key.values().get(name);
      if (value == null && at < required) {
        throw CommandException.usage("'" + name + "' is missing: the key of " + describeKey(table));
      }
      if (value != null && value.type() != table.types().get(name)) {
        throw CommandException.usage(
            "'" + name + "' must be " + typeName(table.types().get(name)) + " in " + table.name());
      }
    }
    return key;
  }

  private static String describeKey(TableShape table) {
    return table.name() + " is " + String.join(" and ", table.keys());
  }

  /// Converts a string to a value of the given type.
  public static AttributeValue value(String name, AttributeValue.@Nullable Type type, String text)
      throws CommandException {
    AttributeValue value =
        type == AttributeValue.Type.N
            ? DynamoJson.number(text)
            : type == AttributeValue.Type.B ? DynamoJson.binary(text) : new AttributeValue.S(text);
    if (value == null) {
      throw CommandException.usage(
          "'" + name + "' must be " + typeName(type) + ", but got '" + text + "'");
    }
    return value;
  }

  private static String typeName(AttributeValue.@Nullable Type type) {
    return type == AttributeValue.Type.N
        ? "a number"
        : type == AttributeValue.Type.B ? "Base64-encoded binary" : "a string";
  }
}
