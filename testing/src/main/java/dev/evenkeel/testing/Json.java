package dev.evenkeel.testing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An object in one of the server's responses. This module has no dependencies, so that it cannot
/// conflict with those of the application.
record Json(Map<String, Object> members) {
  /// @param text an object without nulls or whitespace, as the server writes it
  static Json parse(String text) {
    return (Json) new Parser(text).value();
  }

  static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      boolean isPlain = each >= ' ' && each <= '~' && each != '"' && each != '\\';
      json.append(isPlain ? String.valueOf(each) : String.format("\\u%04x", (int) each));
    }
    return json.append('"').toString();
  }

  static String strings(Stream<String> texts) {
    return texts.map(Json::quoted).collect(Collectors.joining(",", "[", "]"));
  }

  /// @param members the JSON of each member
  static String object(Map<String, String> members) {
    return members.entrySet().stream()
        .map(member -> quoted(member.getKey()) + ":" + member.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }

  @Nullable String optionalText(String name) {
    return (String) members.get(name);
  }

  String text(String name) {
    return Objects.requireNonNull(optionalText(name), name);
  }

  double number(String name) {
    return (Double) Objects.requireNonNull(members.get(name), name);
  }

  boolean isTrue(String name) {
    return Boolean.TRUE.equals(members.get(name));
  }

  <T> List<T> list(String name, Class<T> type) {
    return ((List<?>) members.getOrDefault(name, List.of())).stream().map(type::cast).toList();
  }

  private static final class Parser {
    private final String text;
    private int at;

    Parser(String text) {
      this.text = text;
    }

    Object value() {
      if (skips('{')) {
        Map<String, Object> members = new HashMap<>();
        for (; !skips('}'); skips(',')) {
          String name = (String) value();
          skips(':');
          members.put(name, value());
        }
        return new Json(members);
      }
      if (skips('[')) {
        List<Object> elements = new ArrayList<>();
        for (; !skips(']'); skips(',')) {
          elements.add(value());
        }
        return elements;
      }
      return skips('"') ? string() : literal();
    }

    private String string() {
      StringBuilder string = new StringBuilder();
      while (!skips('"')) {
        if (!skips('\\')) {
          string.append(text.charAt(at++));
        } else if (skips('u')) {
          string.append((char) Integer.parseInt(text, at, at + 4, 16));
          at += 4;
        } else {
          string.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(text.charAt(at++))));
        }
      }
      return string.toString();
    }

    private Object literal() {
      int start = at;
      while (",]}".indexOf(text.charAt(at)) < 0) {
        at++;
      }
      String literal = text.substring(start, at);
      if (literal.equals("true") || literal.equals("false")) {
        return Boolean.valueOf(literal);
      }
      return Double.valueOf(literal);
    }

    private boolean skips(char expected) {
      boolean isNext = text.charAt(at) == expected;
      at += isNext ? 1 : 0;
      return isNext;
    }
  }
}
