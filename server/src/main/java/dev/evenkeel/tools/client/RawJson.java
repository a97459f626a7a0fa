package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.text.JsonParsers;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/// A JSON value that is still text. Bulk transfers keep pages of items in this form, because a
/// decoded page can need a hundred times as much memory.
public final class RawJson {

  /// The process decodes this much text at a time, or a single larger value.
  private static final int DECODED_BYTES_MAX = 1 << 20;

  private static final Semaphore DECODED_BYTES = new Semaphore(DECODED_BYTES_MAX, true);

  private final byte[] text;
  private final int offset;
  private final int length;

  public RawJson(byte[] text) {
    this(text, 0, text.length);
  }

  private RawJson(byte[] text, int offset, int length) {
    this.text = text;
    this.offset = offset;
    this.length = length;
  }

  public static RawJson of(AttributeValue json) {
    return new RawJson(JsonText.bytes(json));
  }

  public int length() {
    return length;
  }

  public void writeTo(OutputStream out) throws IOException {
    out.write(text, offset, length);
  }

  /// Returns the members of an object, except those that are null.
  public Map<String, RawJson> members() throws InvalidException {
    Map<String, RawJson> members = new HashMap<>();
    split(JsonToken.START_OBJECT, members::put);
    return members;
  }

  public List<RawJson> elements() throws InvalidException {
    List<RawJson> elements = new ArrayList<>();
    split(JsonToken.START_ARRAY, (_, element) -> elements.add(element));
    return elements;
  }

  private void split(JsonToken start, BiConsumer<String, RawJson> parts) throws InvalidException {
    try (JsonParser json =
        JsonParsers.OF_ITEMS.open(ObjectReadContext.empty(), text, offset, length)) {
      if (json.nextToken() != start) {
        throw new InvalidException("expected " + start.asString());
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
      throw new InvalidException(e.getOriginalMessage());
    }
  }

  public AttributeValue parse() throws InvalidException {
    try {
      return JsonText.parse(Arrays.copyOfRange(text, offset, offset + length));
    } catch (SyntaxException e) {
      throw new InvalidException(e.reason());
    }
  }

  /// Decodes an item or a key from DynamoDB JSON.
  public AttributeValue.M item() throws InvalidException {
    return convert(Responses::item);
  }

  /// Converts a decoded value to a smaller form.
  @FunctionalInterface
  public interface Conversion<T> {
    T apply(AttributeValue json) throws ClientException;
  }

  /// Decodes and converts the value. Waits while other threads hold large decoded values.
  public <T> T convert(Conversion<T> conversion) throws InvalidException {
    int permits = Math.min(length, DECODED_BYTES_MAX);
    DECODED_BYTES.acquireUninterruptibly(permits);
    try {
      return conversion.apply(parse());
    } catch (ClientException e) {
      throw new InvalidException(e.reason());
    } finally {
      DECODED_BYTES.release(permits);
    }
  }

  public static RawJson require(Map<String, RawJson> members, String name) throws InvalidException {
    RawJson member = members.get(name);
    if (member == null) {
      throw new InvalidException("member '" + name + "' is missing");
    }
    return member;
  }

  /// Returns null if the member is missing.
  public static @Nullable AttributeValue optional(Map<String, RawJson> members, String name)
      throws InvalidException {
    RawJson member = members.get(name);
    return member == null ? null : member.parse();
  }

  /// The text is not what the caller expects.
  public static final class InvalidException extends IOException {
    private static final long serialVersionUID = 1L;

    private InvalidException(String reason) {
      super("a server returned an invalid response: " + reason);
    }
  }
}
