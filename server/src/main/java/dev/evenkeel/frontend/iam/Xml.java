package dev.evenkeel.frontend.iam;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The members of a response structure, in order. A value is a structure, a list, an [Instant], or
/// anything else as text.
final class Xml {
  private final Map<String, Object> members = new LinkedHashMap<>();

  static Xml of(String name, @Nullable Object value) {
    return new Xml().put(name, value);
  }

  /// Omits the member if the value is null.
  Xml put(String name, @Nullable Object value) {
    if (value != null) {
      members.put(name, value);
    }
    return this;
  }

  Xml time(String name, long millis) {
    return put(name, Instant.ofEpochSecond(millis / 1_000));
  }

  /// Adds a policy document, which IAM returns percent-encoded.
  Xml document(String name, String document) {
    return put(name, URLEncoder.encode(document, StandardCharsets.UTF_8).replace("+", "%20"));
  }

  /// Returns the first value of a member at any depth of structures, or null.
  @Nullable Object find(String name) {
    for (Object value : members.values()) {
      @Nullable Object found = value instanceof Xml nested ? nested.find(name) : null;
      if (found != null) {
        return found;
      }
    }
    return members.get(name);
  }

  byte[] toDocument(String root, String namespace) {
    StringBuilder out = new StringBuilder("<" + root + " xmlns=\"" + namespace + "\">");
    write(this, out);
    return out.append("</" + root + ">\n").toString().getBytes(StandardCharsets.UTF_8);
  }

  private static void write(Object value, StringBuilder out) {
    switch (value) {
      case Xml structure -> structure.members.forEach((name, each) -> element(name, each, out));
      case Collection<?> list -> list.forEach(each -> element("member", each, out));
      default -> value.toString().codePoints().forEach(each -> escape(each, out));
    }
  }

  private static void element(String name, Object value, StringBuilder out) {
    out.append('<').append(name).append('>');
    write(value, out);
    out.append("</").append(name).append('>');
  }

  private static void escape(int character, StringBuilder out) {
    switch (character) {
      case '<', '>', '&', '\t', '\n', '\r' -> out.append("&#").append(character).append(';');
      // XML cannot represent these at all.
      case 0xFFFE, 0xFFFF -> out.append('?');
      default -> out.appendCodePoint(character < ' ' ? '?' : character);
    }
  }
}
