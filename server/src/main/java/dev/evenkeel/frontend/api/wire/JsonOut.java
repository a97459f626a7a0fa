package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.JsonTree;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Writes the JSON body of one response. Members with null values are omitted.
///
/// ```
/// JsonOut out = JsonOut.start();
/// out.string("TableName", name).object("Key").…end();
/// reply.send(Response.ok(out));
/// ```
///
/// Not thread-safe and not reusable: the response takes ownership of the buffer.
public final class JsonOut {
  private static final int BYTES_TYPICAL = 1024;
  private static final byte[] ITEM_START = "{\"Item\":".getBytes(StandardCharsets.US_ASCII);

  private final ResponseBuffer body;
  private final ItemJsonWriter items;
  private final JsonGenerator generator;

  private JsonOut(int bytes, ResponseBudget budget) {
    body = new ResponseBuffer(bytes, budget);
    items = new ItemJsonWriter(body);
    generator = Json.generator(body);
    generator.writeStartObject();
  }

  /// Starts a response and opens its top-level object.
  public static JsonOut start() {
    return start(BYTES_TYPICAL);
  }

  /// Starts a response with the components of a record of [dev.evenkeel.data.admin].
  public static JsonOut of(Record response) {
    return start().members(response);
  }

  /// Starts a response of about this size and opens its top-level object.
  public static JsonOut start(int bytes) {
    return start(bytes, ResponseBudget.UNBOUNDED);
  }

  /// Starts a potentially large response that reserves its memory from `budget`.
  public static JsonOut start(int bytes, ResponseBudget budget) {
    return new JsonOut(bytes, budget);
  }

  /// Returns the complete body `{"Item":…}`. It uses no generator, whose setup costs nearly as much
  /// as writing a 1 KB item.
  public static ResponseBuffer onlyItem(BinaryItem item, int bytes, ResponseBudget budget) {
    ResponseBuffer body = new ResponseBuffer(bytes, budget);
    body.write(ITEM_START);
    new ItemJsonWriter(body).write(item);
    body.write('}');
    return body;
  }

  /// Returns the underlying generator, for values that need custom serialization.
  public JsonGenerator generator() {
    return generator;
  }

  /// Writes a member name. Its value must be written next.
  public JsonOut name(String name) {
    generator.writeName(name);
    return this;
  }

  public JsonOut string(String name, @Nullable String value) {
    if (value != null) {
      generator.writeName(name);
      generator.writeString(value);
    }
    return this;
  }

  public JsonOut number(String name, long value) {
    generator.writeName(name);
    generator.writeNumber(value);
    return this;
  }

  public JsonOut number(String name, @Nullable Long value) {
    return value == null ? this : number(name, value.longValue());
  }

  public JsonOut decimal(String name, double value) {
    generator.writeName(name);
    generator.writeNumber(value);
    return this;
  }

  /// Writes a number with a fixed count of decimal places.
  public JsonOut decimal(String name, double value, int places) {
    generator.writeName(name);
    generator.writeNumber(JsonRecords.decimal(value, places));
    return this;
  }

  public JsonOut bool(String name, boolean value) {
    generator.writeName(name);
    generator.writeBoolean(value);
    return this;
  }

  /// Writes a timestamp as fractional epoch seconds.
  public JsonOut seconds(String name, long millis) {
    generator.writeName(name);
    generator.writeNumber(BigDecimal.valueOf(millis, 3));
    return this;
  }

  public JsonOut strings(String name, List<String> values) {
    array(name);
    values.forEach(generator::writeString);
    return endArray();
  }

  public JsonOut numbers(String name, List<Long> values) {
    array(name);
    for (long value : values) {
      generator.writeNumber(value);
    }
    return endArray();
  }

  /// Writes a map of attribute values, after a member name or as an array element.
  public JsonOut item(BinaryItem item) {
    separate();
    items.write(item);
    return this;
  }

  /// Writes one attribute value, after a member name or as an array element.
  public JsonOut value(AttributeValue value) {
    separate();
    items.write(value);
    return this;
  }

  /// Flushes the generator, including any separator, so that the next value can be written directly
  /// to the buffer.
  private void separate() {
    generator.writeRawValue("");
    generator.flush();
  }

  /// Opens an object as a member's value.
  public JsonOut object(String name) {
    generator.writeName(name);
    generator.writeStartObject();
    return this;
  }

  /// Opens an object as an array element.
  public JsonOut object() {
    generator.writeStartObject();
    return this;
  }

  /// Closes the current object.
  public JsonOut end() {
    generator.writeEndObject();
    return this;
  }

  /// Opens an array as a member's value.
  public JsonOut array(String name) {
    generator.writeName(name);
    generator.writeStartArray();
    return this;
  }

  /// Closes the current array.
  public JsonOut endArray() {
    generator.writeEndArray();
    return this;
  }

  /// Writes the components of a record into the current object.
  public JsonOut members(Record record) {
    JsonRecords.members(record)
        .forEach((name, value) -> JsonTree.write(value, name(name).generator));
    return this;
  }

  /// Copies the members of a JSON object into the current one.
  public JsonOut members(String object) {
    try (JsonParser parser = Json.parser(object.getBytes(StandardCharsets.UTF_8))) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
        generator.copyCurrentStructure(parser);
      }
    }
    return this;
  }

  /// Closes the top-level object; nothing can be written after it.
  public JsonOut finish() {
    generator.writeEndObject();
    generator.close();
    return this;
  }

  /// Closes the top-level object and returns the JSON text.
  public String toText() {
    return new String(finish().body.copy(), StandardCharsets.UTF_8);
  }

  /// Closes the top-level object and returns it as UTF-8 with a trailing newline.
  public byte[] toLine() {
    finish().body.write('\n');
    return body.copy();
  }

  /// Replaces control characters with spaces, for messages that clients print on one line.
  public static String singleLine(String message) {
    return message.replaceAll("[\\x00-\\x1f]", " ");
  }

  /// Returns the body, which is complete after [#finish].
  public ResponseBuffer body() {
    return body;
  }
}
