package dev.evenkeel.node.diagnostics;

import static dev.evenkeel.platform.telemetry.RecentLogs.REDACTED;

import dev.evenkeel.data.text.JsonTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Removes secrets and item data from messages. Evenkeel's own wording has neither, but a message
/// can include the text of an exception.
final class Redactor {
  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i).*(secret|token|password|passphrase|credentials?|key|headers)");

  /// Shorter values would match ordinary words and numbers.
  private static final int SECRET_CHARS_MIN = 8;

  private static final Pattern URL =
      Pattern.compile("(?i)(https?://)(?:[^\\s/?#]*@)?([^\\s/?#]*)\\S*");

  /// Marks the start of text that may be data. Its end is unknown, so the rest is removed.
  private static final Pattern DATA =
      Pattern.compile(
          String.join(
              "|",
              // An exception's message, unless it describes an I/O failure or is Evenkeel's own.
              "(?<![\\w.])(?!java\\.(?:io|nio|net)\\.|javax\\.net\\.|dev\\.evenkeel\\.)"
                  + "[a-z]+\\.[\\w.$]+(?:Exception|Error): ",
              // A record, such as an attribute value or a request.
              "\\w\\[(?=\\w+=)",
              // JSON, or input that a library quotes. Evenkeel uses single quotes.
              "(?=[\"{])",
              // A stored key, which is longer than its 16-byte hash.
              "(?=\\p{XDigit}{33})"));

  /// Longest first, because one secret may contain another.
  private final List<String> secrets;

  /// @param known the secrets other than those in environment variables and system properties
  Redactor(Stream<String> known) {
    this.secrets =
        Stream.of(known, secretsIn(System.getenv()), secretsIn(System.getProperties()))
            .flatMap(each -> each)
            .filter(secret -> secret.length() >= SECRET_CHARS_MIN)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  private static Stream<String> secretsIn(Map<?, ?> values) {
    return values.entrySet().stream()
        .filter(each -> SECRET_NAME.matcher(String.valueOf(each.getKey())).matches())
        .map(each -> String.valueOf(each.getValue()));
  }

  String text(String message) {
    String text = message;
    for (String secret : secrets) {
      text = text.replace(secret, REDACTED);
    }
    Matcher data = DATA.matcher(text);
    return URL.matcher(data.find() ? text.substring(0, data.end()) + REDACTED : text)
        .replaceAll("$1$2");
  }

  /// Redacts every string of a JSON document, and returns the document as one line.
  String json(String document) {
    return JsonTree.write(value(JsonTree.read(document))) + "\n";
  }

  private @Nullable Object value(@Nullable Object value) {
    return switch (value) {
      case String text -> text(text);
      case List<?> elements -> {
        List<@Nullable Object> redacted = new ArrayList<>();
        elements.forEach(element -> redacted.add(value(element)));
        yield redacted;
      }
      case Map<?, ?> members -> {
        Map<String, @Nullable Object> redacted = new LinkedHashMap<>();
        members.forEach((name, member) -> redacted.put(String.valueOf(name), value(member)));
        yield redacted;
      }
      case null, default -> value;
    };
  }
}
