package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.KeyArguments;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.transfer.PlainJson;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Translates the CLI's condition syntax into DynamoDB expressions. In this syntax, values are
/// written inline and reserved words are allowed as attribute names.
///
/// ```
/// country = "PT" and city begins_with "Po"
/// #n0 = :v0 AND begins_with(#n1, :v1)          names #n0, #n1      values :v0, :v1
/// ```
///
/// The functions and operators are DynamoDB's. In addition, `begins_with` and `contains` can be
/// used as infix operators, and `exists` and `missing` as postfix operators. A value compared with
/// a key attribute is converted to that attribute's type, and needs no quotes in a key condition.
/// In a filter, an unquoted word in place of a value is rejected, because it could be a string or
/// another attribute.
final class ConditionTranslator {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*(?:(?<text>\"(?:[^\"\\\\]|\\\\.)*\"|'(?:[^']|'')*')"
              + "|`(?<name>[^`]+)`(?<rest>[.\\[][^\\s=<>!(),\"'`]+)?"
              + "|(?<sign><>|!=|==|<=|>=|[=<>(),])"
              + "|(?<word>[^\\s=<>!(),\"'`]+))");
  private static final Pattern QUOTED_PATH = Pattern.compile("`([^`]+)`((?:[.\\[].*)?)");
  private static final Pattern PLACEHOLDER = Pattern.compile("(#n|:v)\\d+");
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d+)?");

  /// Digits that lose a plus sign or leading zeros as a number, like a postal code.
  private static final Pattern NUMBER_OR_CODE = Pattern.compile("\\+\\d+|0\\d+");

  /// Functions whose result or operand does not have the type of their attribute.
  private static final Set<String> RETYPING = Set.of("size", "attribute_type");

  private static final Set<String> KEYWORDS = Set.of("and", "or", "not", "between", "in");
  private static final Set<String> INFIXES = Set.of("begins_with", "contains");

  private final Map<String, AttributeValue.Type> types;
  private final Map<String, AttributeValue> names = new LinkedHashMap<>();
  private final Map<String, AttributeValue> values = new LinkedHashMap<>();

  /// @param types the types of the key attributes
  ConditionTranslator(Map<String, AttributeValue.Type> types) {
    this.types = types;
  }

  /// Adds the expression attribute names and values to a request.
  void addTo(Map<String, AttributeValue> request) {
    if (!names.isEmpty()) {
      request.put("ExpressionAttributeNames", AttributeValue.M.of(names));
    }
    if (!values.isEmpty()) {
      request.put("ExpressionAttributeValues", AttributeValue.M.of(values));
    }
  }

  /// @param isKeyCondition whether this is a key condition, in which an unquoted word after an
  ///   operator is a value rather than an error
  AttributeValue.S expression(String text, boolean isKeyCondition) throws CommandException {
    return new AttributeValue.S(new Translation(text, isKeyCondition).run());
  }

  /// Replaces the placeholders in a server's error message with their names and values.
  String withoutPlaceholders(String message) {
    return PLACEHOLDER
        .matcher(message)
        .replaceAll(found -> Matcher.quoteReplacement(original(found.group())));
  }

  private String original(String placeholder) {
    if (names.get(placeholder) instanceof AttributeValue.S(var name)) {
      return name;
    }
    AttributeValue value = values.get(placeholder);
    return value == null ? placeholder : JsonText.text(PlainJson.value(value));
  }

  /// Builds a projection expression from attribute paths.
  AttributeValue.S projection(List<String> paths) {
    return new AttributeValue.S(String.join(", ", paths.stream().map(this::target).toList()));
  }

  /// Returns the placeholder for a value.
  String placeholder(AttributeValue value) {
    String placeholder = ":v" + values.size();
    values.put(placeholder, DynamoJson.of(value));
    return placeholder;
  }

  /// Translates a path whose first name may be in backticks.
  String target(String words) {
    Matcher quoted = QUOTED_PATH.matcher(words.strip());
    return quoted.matches() ? quotedPath(quoted.group(1), quoted.group(2)) : path(words);
  }

  /// Replaces each name in a path such as `address.street[0]` with a placeholder.
  private String path(String words) {
    StringBuilder path = new StringBuilder();
    for (String part : words.strip().split("\\.", -1)) {
      int bracket = part.indexOf('[') < 0 ? part.length() : part.indexOf('[');
      path.append(path.isEmpty() ? "" : ".")
          .append(name(part.substring(0, bracket)))
          .append(part.substring(bracket));
    }
    return path.toString();
  }

  /// Translates a path whose first name is quoted. `rest` is empty or starts with a dot or a
  /// bracket.
  private String quotedPath(String first, String rest) {
    int dot = rest.indexOf('.');
    return name(first)
        + (dot < 0 ? rest : rest.substring(0, dot + 1) + path(rest.substring(dot + 1)));
  }

  /// Returns the placeholder for an attribute name.
  String name(String name) {
    AttributeValue known = new AttributeValue.S(name);
    for (Map.Entry<String, AttributeValue> each : names.entrySet()) {
      if (each.getValue().equals(known)) {
        return each.getKey();
      }
    }
    String placeholder = "#n" + names.size();
    names.put(placeholder, known);
    return placeholder;
  }

  /// The state of translating one expression from left to right.
  private final class Translation {
    private final String text;
    private final boolean isKeyCondition;
    private final Matcher token;
    private final StringBuilder out = new StringBuilder();

    /// The attribute that values are compared with, and its offset in `out`.
    private String subject = "";

    private int subjectAt;

    /// Whether an operator is waiting for its right operand.
    private boolean expectsOperand;

    /// The function whose first argument is next; empty if there is none.
    private String function = "";

    /// The key type that values are converted to; null if the subject has none.
    private AttributeValue.@Nullable Type type;

    /// Whether the comparison began with a value, as in `5 < people`.
    private boolean isReversed;

    /// The closing parenthesis still owed to a function that was written as an infix operator.
    private String closing = "";

    Translation(String text, boolean isKeyCondition) {
      this.text = text;
      this.isKeyCondition = isKeyCondition;
      this.token = TOKEN.matcher(text);
    }

    String run() throws CommandException {
      int end = text.stripTrailing().length();
      int at = 0;
      while (at < end) {
        if (!token.region(at, text.length()).lookingAt()) {
          throw CommandException.usage("invalid condition near: " + text.substring(at).strip());
        }
        at = token.end();
        translateToken(at);
      }
      return out.toString().strip();
    }

    private void translateToken(int end) throws CommandException {
      String sign = token.group("sign");
      String word = token.group("word");
      String quoted = token.group("text");
      if (quoted != null) {
        value(unquoted(quoted), true);
      } else if (token.group("name") != null) {
        String rest = Objects.requireNonNullElse(token.group("rest"), "");
        attribute(token.group("name") + rest, quotedPath(token.group("name"), rest));
      } else if (sign != null) {
        expectsOperand |= !"()".contains(sign);
        append(sign.equals("!=") ? "<>" : sign.equals("==") ? "=" : sign);
      } else if (word != null) {
        word(word, text.substring(end).stripLeading().startsWith("("));
      }
    }

    private void word(String word, boolean isCalled) throws CommandException {
      String lower = word.toLowerCase(Locale.ROOT);
      if (KEYWORDS.contains(lower)) {
        expectsOperand = lower.equals("between") || lower.equals("in") || isBetween();
        isReversed &= expectsOperand;
        append(lower.toUpperCase(Locale.ROOT));
      } else if (isCalled) {
        function = lower;
        append(lower);
      } else if (INFIXES.contains(lower) && !subject.isEmpty()) {
        out.insert(subjectAt, lower + "(");
        append(",");
        closing = ")";
        expectsOperand = true;
      } else if ((lower.equals("exists") || lower.equals("missing")) && !subject.isEmpty()) {
        out.insert(
            subjectAt, lower.equals("exists") ? "attribute_exists(" : "attribute_not_exists(");
        append(")");
      } else {
        operand(word, lower);
      }
    }

    private void operand(String word, String lower) throws CommandException {
      if (NUMBER.matcher(word).matches()) {
        if (type == null && NUMBER_OR_CODE.matcher(word).matches()) {
          throw ambiguous(word, new BigInteger(word) + " for a number");
        }
        value(word, false);
      } else if (expectsOperand && isKeyCondition) {
        value(word, true);
      } else if (lower.equals("true") || lower.equals("false")) {
        literal(new AttributeValue.Bool(lower.equals("true")));
      } else if (lower.equals("null")) {
        literal(AttributeValue.Null.INSTANCE);
      } else if (expectsOperand && function.isEmpty() && !isReversed) {
        throw ambiguous(word, word.replaceFirst("^[^.\\[]+", "`$0`") + " for an attribute");
      } else {
        attribute(word, path(word));
      }
    }

    private static CommandException ambiguous(String word, String alternative) {
      return CommandException.usage(
          "ambiguous value '"
              + word
              + "' in the filter; write \""
              + word
              + "\" for a string or "
              + alternative);
    }

    /// Whether the last `BETWEEN` is still missing its `AND`.
    private boolean isBetween() {
      int between = out.lastIndexOf("BETWEEN ");
      return between >= 0 && out.indexOf("AND ", between) < 0;
    }

    private void attribute(String words, String path) {
      if (!expectsOperand) {
        subject = words;
        subjectAt = out.length();
        type = RETYPING.contains(function) ? null : types.get(subject);
      }
      function = "";
      expectsOperand = false;
      append(path);
    }

    private void value(String content, boolean isString) throws CommandException {
      type = expectsOperand ? type : null;
      AttributeValue value =
          type != null
              ? KeyArguments.value(subject, type, content)
              : isString ? new AttributeValue.S(content) : DynamoJson.number(content);
      if (value == null) {
        throw CommandException.usage(
            "'" + content + "' exceeds the range or precision of a DynamoDB number");
      }
      literal(value);
    }

    private void literal(AttributeValue value) {
      isReversed |= !expectsOperand;
      append(placeholder(value) + closing);
      closing = "";
      expectsOperand = false;
    }

    private void append(String part) {
      out.append(part).append(' ');
    }

    private static String unquoted(String quoted) {
      String inner = quoted.substring(1, quoted.length() - 1);
      return quoted.startsWith("'") ? inner.replace("''", "'") : inner.replaceAll("\\\\(.)", "$1");
    }
  }
}
