package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.KeyArguments;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.PlainJson;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The `NAME=VALUE` of `evenkeel update`.
///
/// A shell argument does not show whether `10117` is a number or a string. An existing attribute
/// therefore keeps its type, unless quotes, brackets or braces state another.
record Assignment(String path, String text) {
  private static final String NAME = "[^.,\\[\\]=`]+";
  static final String PATH = "\\s*(?:`[^`]+`|" + NAME + ")(?:\\[\\d+]|\\." + NAME + ")*\\s*";
  private static final String JSON_NUMBER = "-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?";
  private static final Pattern ASSIGNMENT = Pattern.compile("(" + PATH + ")=(.*)", Pattern.DOTALL);

  static Assignment parse(String assignment) throws CommandException {
    Matcher parts = ASSIGNMENT.matcher(assignment);
    if (!parts.matches()) {
      throw CommandException.usage(
          "invalid assignment '" + assignment + "'; use NAME=VALUE, such as people=231962");
    }
    String path = parts.group(1).strip();
    String text = parts.group(2);
    // These would be stored as strings, and so replace the old value by mistake.
    String quoting = ", or put the string in double quotes";
    if (!looksLikeJson(text) && text.matches("(?s).*,\\s*\\w+=.*")) {
      throw CommandException.usage(
          "ambiguous assignment '" + assignment + "'; repeat the option for each name" + quoting);
    }
    if (text.matches("\\s*" + Pattern.quote(path) + "\\s*[-+]\\s*[\\d.]+\\s*")) {
      throw CommandException.usage(
          "ambiguous assignment '" + assignment + "'; use --add to change a number" + quoting);
    }
    return new Assignment(path, text);
  }

  /// @param current the type of the value that is replaced, if any
  AttributeValue value(TableShape table, AttributeValue.@Nullable Type current)
      throws CommandException, SyntaxException {
    if (looksLikeJson(text)) {
      AttributeValue json = JsonText.parse(text);
      return json instanceof AttributeValue.L(var elements) && isSet(current)
          ? keeping(current, set(current, elements))
          : PlainJson.value(json);
    }
    // Only a name in backticks can be that of an index key and also contain a dot or a bracket.
    String name = path.matches(NAME + "|`[^`]+`") ? path.replace("`", "") : "";
    AttributeValue.Type keyType = table.types().get(name);
    if (keyType != null) {
      return KeyArguments.value(name, keyType, text);
    }
    return switch (current) {
      case null -> inferred();
      case NULL -> inferred();
      case S -> new AttributeValue.S(text);
      case N -> keeping(current, DynamoJson.number(text.strip()));
      case B -> keeping(current, DynamoJson.binary(text));
      default -> keeping(current, inferred());
    };
  }

  private static boolean isSet(AttributeValue.@Nullable Type type) {
    return type == AttributeValue.Type.SS
        || type == AttributeValue.Type.NS
        || type == AttributeValue.Type.BS;
  }

  private static @Nullable AttributeValue set(
      AttributeValue.@Nullable Type type, List<AttributeValue> elements) {
    List<AttributeValue> texts =
        elements.stream()
            .map(each ->
                each instanceof AttributeValue.N ? new AttributeValue.S(JsonText.text(each)) : each)
            .toList();
    return DynamoJson.value(JsonText.object(String.valueOf(type), new AttributeValue.L(texts)));
  }

  private AttributeValue keeping(
      AttributeValue.@Nullable Type current, @Nullable AttributeValue value)
      throws CommandException, SyntaxException {
    if (value == null || value.type() != current) {
      throw CommandException.usage(
          "'"
              + path
              + "' has type "
              + current
              + ", but got '"
              + text
              + "'; to change the type, pass --set '"
              + path
              + "="
              + JsonText.text(DynamoJson.of(inferred()))
              + "'");
    }
    return value;
  }

  private AttributeValue inferred() throws SyntaxException {
    try {
      return PlainJson.value(JsonText.parse(text));
    } catch (SyntaxException error) {
      if (text.strip().matches(JSON_NUMBER)) {
        // A number that is too precise must not be stored as a string.
        throw error;
      }
      return new AttributeValue.S(text);
    }
  }

  private static boolean looksLikeJson(String text) {
    return text.matches("(?s)\\s*[\"{\\[].*");
  }
}
