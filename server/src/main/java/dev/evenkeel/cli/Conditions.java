package dev.evenkeel.cli;

import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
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

/// Conditions as people write them, made into DynamoDB's expressions: values stand where they are
/// meant, and names may be any word.
///
/// ```
/// country = "PT" and city begins_with "Po"
///   #n0 = :v0 AND begins_with(#n1, :v1)          names #n0, #n1      values :v0, :v1
/// ```
///
/// Functions and operators are DynamoDB's; `begins_with` and `contains` may also stand between name
/// and value, and `exists` and `missing` behind a name. A value gets the type that its attribute
/// has in a key, and in a key condition it needs no quotation marks. In a filter, an unquoted word
/// in the place of a value is rejected, because it could be a string or another attribute.
final class Conditions {
  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*(?:(?<text>\"(?:[^\"\\\\]|\\\\.)*\"|'(?:[^']|'')*')"
              + "|`(?<name>[^`]+)`(?<rest>[.\\[][^\\s=<>!(),\"'`]+)?"
              + "|(?<sign><>|!=|==|<=|>=|[=<>(),])"
              + "|(?<word>[^\\s=<>!(),\"'`]+))");
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d+)?");

  /// Digits that lose a plus sign or leading zeros as a number, like a postal code.
  private static final Pattern NUMBER_OR_CODE = Pattern.compile("\\+\\d+|0\\d+");

  /// Functions whose result or operand does not have the type of their attribute.
  private static final Set<String> RETYPING = Set.of("size", "attribute_type");

  private static final Set<String> JOINTS = Set.of("and", "or", "not", "between", "in");
  private static final Set<String> INFIXES = Set.of("begins_with", "contains");

  private final Map<String, AttributeValue.Type> types;
  private final Map<String, AttributeValue> names = new LinkedHashMap<>();
  private final Map<String, AttributeValue> values = new LinkedHashMap<>();

  /// @param types of the attributes in keys
  Conditions(Map<String, AttributeValue.Type> types) {
    this.types = types;
  }

  /// Adds what the expressions stand on to a request.
  void addTo(Map<String, AttributeValue> request) {
    if (!names.isEmpty()) {
      request.put("ExpressionAttributeNames", AttributeValue.M.of(names));
    }
    if (!values.isEmpty()) {
      request.put("ExpressionAttributeValues", AttributeValue.M.of(values));
    }
  }

  /// @param isOfKey whether a word behind an operator is a value; otherwise it is rejected
  AttributeValue.S expression(String text, boolean isOfKey) throws Refusal {
    return new AttributeValue.S(new Translation(text, isOfKey).run());
  }

  /// Names of attributes with commas between.
  AttributeValue.S projection(List<String> paths) {
    return new AttributeValue.S(String.join(", ", paths.stream().map(this::path).toList()));
  }

  /// `address.street[0]` with a placeholder for each name.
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

  /// A path whose first name is quoted. `rest` is empty or starts with a dot or a bracket.
  private String quotedPath(String first, String rest) {
    int dot = rest.indexOf('.');
    return name(first)
        + (dot < 0 ? rest : rest.substring(0, dot + 1) + path(rest.substring(dot + 1)));
  }

  private String name(String name) {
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

  /// One expression, from front to end.
  private final class Translation {
    private final String text;
    private final boolean isOfKey;
    private final Matcher token;
    private final StringBuilder out = new StringBuilder();

    /// The attribute that values are compared with, and where it begins in `out`.
    private String subject = "";

    private int subjectAt;

    /// Whether an operator is waiting for its right side.
    private boolean isCompared;

    /// The function whose first argument is next; empty if there is none.
    private String function = "";

    /// The key type that values are converted to; null if the subject has none.
    private AttributeValue.@Nullable Type type;

    /// Whether the comparison began with a value, as in `5 < people`.
    private boolean isReversed;

    /// Closes a function whose name stood between name and value.
    private String closing = "";

    Translation(String text, boolean isOfKey) {
      this.text = text;
      this.isOfKey = isOfKey;
      this.token = TOKEN.matcher(text);
    }

    String run() throws Refusal {
      int end = text.stripTrailing().length();
      int at = 0;
      while (at < end) {
        if (!token.region(at, text.length()).lookingAt()) {
          throw Refusal.misuse(
              "cannot read the condition from here: " + text.substring(at).strip());
        }
        at = token.end();
        take(at);
      }
      return out.toString().strip();
    }

    private void take(int end) throws Refusal {
      String sign = token.group("sign");
      String word = token.group("word");
      String quoted = token.group("text");
      if (quoted != null) {
        value(unquoted(quoted), true);
      } else if (token.group("name") != null) {
        String rest = Objects.requireNonNullElse(token.group("rest"), "");
        attribute(token.group("name") + rest, quotedPath(token.group("name"), rest));
      } else if (sign != null) {
        isCompared |= !"()".contains(sign);
        append(sign.equals("!=") ? "<>" : sign.equals("==") ? "=" : sign);
      } else if (word != null) {
        word(word, text.substring(end).stripLeading().startsWith("("));
      }
    }

    private void word(String word, boolean isCalled) throws Refusal {
      String lower = word.toLowerCase(Locale.ROOT);
      if (JOINTS.contains(lower)) {
        isCompared = lower.equals("between") || lower.equals("in") || isBetween();
        isReversed &= isCompared;
        append(lower.toUpperCase(Locale.ROOT));
      } else if (isCalled) {
        function = lower;
        append(lower);
      } else if (INFIXES.contains(lower) && !subject.isEmpty()) {
        out.insert(subjectAt, lower + "(");
        append(",");
        closing = ")";
        isCompared = true;
      } else if ((lower.equals("exists") || lower.equals("missing")) && !subject.isEmpty()) {
        out.insert(
            subjectAt, lower.equals("exists") ? "attribute_exists(" : "attribute_not_exists(");
        append(")");
      } else {
        operand(word, lower);
      }
    }

    private void operand(String word, String lower) throws Refusal {
      if (NUMBER.matcher(word).matches()) {
        if (type == null && NUMBER_OR_CODE.matcher(word).matches()) {
          throw ambiguous(word, new BigInteger(word) + " for a number");
        }
        value(word, false);
      } else if (isCompared && isOfKey) {
        value(word, true);
      } else if (lower.equals("true") || lower.equals("false")) {
        literal(new AttributeValue.Bool(lower.equals("true")));
      } else if (lower.equals("null")) {
        literal(AttributeValue.Null.INSTANCE);
      } else if (isCompared && function.isEmpty() && !isReversed) {
        throw ambiguous(word, word.replaceFirst("^[^.\\[]+", "`$0`") + " for an attribute");
      } else {
        attribute(word, path(word));
      }
    }

    private static Refusal ambiguous(String word, String alternative) {
      return Refusal.misuse(
          "ambiguous value '"
              + word
              + "' in the filter; write \""
              + word
              + "\" for a string or "
              + alternative);
    }

    /// Whether the last `BETWEEN` still waits for its `AND`.
    private boolean isBetween() {
      int between = out.lastIndexOf("BETWEEN ");
      return between >= 0 && out.indexOf("AND ", between) < 0;
    }

    private void attribute(String words, String path) {
      if (!isCompared) {
        subject = words;
        subjectAt = out.length();
        type = RETYPING.contains(function) ? null : types.get(subject);
      }
      function = "";
      isCompared = false;
      append(path);
    }

    private void value(String content, boolean isText) throws Refusal {
      type = isCompared ? type : null;
      AttributeValue value =
          type != null
              ? KeyArguments.value(subject, type, content)
              : isText ? new AttributeValue.S(content) : TypedForm.number(content);
      if (value == null) {
        throw Refusal.misuse("'" + content + "' is a number that DynamoDB cannot hold");
      }
      literal(value);
    }

    private void literal(AttributeValue value) {
      isReversed |= !isCompared;
      append(placeholder(value) + closing);
      closing = "";
      isCompared = false;
    }

    private String placeholder(AttributeValue value) {
      String placeholder = ":v" + values.size();
      values.put(placeholder, TypedForm.of(value));
      return placeholder;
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
