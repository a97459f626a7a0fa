package dev.evenkeel.tools.migrate;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/// A JSON value that is still text. Items pass from the source to the target in this form, because
/// a decoded page can need a hundred times as much memory.
final class RawJson {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).build())
          .build();

  private final byte[] text;
  private final int offset;
  private final int length;

  RawJson(byte[] text) {
    this(text, 0, text.length);
  }

  private RawJson(byte[] text, int offset, int length) {
    this.text = text;
    this.offset = offset;
    this.length = length;
  }

  static RawJson of(AttributeValue json) {
    return new RawJson(JsonText.bytes(json));
  }

  int length() {
    return length;
  }

  void writeTo(OutputStream out) throws IOException {
    out.write(text, offset, length);
  }

  /// Returns the members of an object, except those that are null.
  Map<String, RawJson> members() throws MigrationException {
    Map<String, RawJson> members = new HashMap<>();
    split(JsonToken.START_OBJECT, members::put);
    return members;
  }

  List<RawJson> elements() throws MigrationException {
    List<RawJson> elements = new ArrayList<>();
    split(JsonToken.START_ARRAY, (_, element) -> elements.add(element));
    return elements;
  }

  private void split(JsonToken start, BiConsumer<String, RawJson> parts) throws MigrationException {
    try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), text, offset, length)) {
      if (json.nextToken() != start) {
        throw invalid("expected " + start.asString());
      }
      for (JsonToken token = json.nextValue(); !token.isStructEnd(); token = json.nextValue()) {
        String name = Objects.requireNonNullElse(json.currentName(), "");
        int from = (int) json.currentTokenLocation().getByteOffset();
        json.skipChildren().finishToken();
        int to = (int) json.currentLocation().getByteOffset();
        if (token != JsonToken.VALUE_NULL) {
          parts.accept(name, new RawJson(text, offset + from, to - from));
        }
      }
    } catch (JacksonException e) {
      throw invalid(e.getOriginalMessage());
    }
  }

  AttributeValue parse() throws MigrationException {
    try {
      return JsonText.parse(Arrays.copyOfRange(text, offset, offset + length));
    } catch (SyntaxException e) {
      throw invalid(e.reason());
    }
  }

  /// Decodes an item or a key from DynamoDB JSON.
  AttributeValue.M item() throws MigrationException {
    try {
      return Responses.item(parse());
    } catch (ClientException e) {
      throw invalid(e.reason());
    }
  }

  static RawJson require(Map<String, RawJson> members, String name) throws MigrationException {
    RawJson member = members.get(name);
    if (member == null) {
      throw invalid("member '" + name + "' is missing");
    }
    return member;
  }

  /// Returns null if the member is missing.
  static @Nullable AttributeValue optional(Map<String, RawJson> members, String name)
      throws MigrationException {
    RawJson member = members.get(name);
    return member == null ? null : member.parse();
  }

  private static MigrationException invalid(String reason) {
    return new MigrationException("a server returned an invalid response: " + reason);
  }
}
