package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.frontend.api.wire.ItemJsonReader;
import dev.evenkeel.frontend.api.wire.Json;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.service.transfer.ItemFormats;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Items as lines of DynamoDB JSON: `{"Item":{"Id":{"N":"103"}}}`.
final class JsonLines {
  private static final String NOT_AN_ITEM =
      "expected an object whose only member is \"Item\", apart from the members of a bulk put's condition";
  private static final int OVERHEAD_BYTES = 64;

  private JsonLines() {}

  static byte[] line(BinaryItem item) {
    return JsonOut.start(2 * item.bytes().length + OVERHEAD_BYTES).name("Item").item(item).toLine();
  }

  static byte[] line(ItemFormats.Change change) {
    JsonOut out =
        JsonOut.start()
            .object("Metadata")
            .name("WriteTimestampMicros")
            .value(AttributeValue.N.of(change.micros()))
            .end()
            .name("Keys")
            .item(change.key());
    if (change.before() != null) {
      out.name("OldImage").item(change.before());
    }
    if (change.after() != null) {
      out.name("NewImage").item(change.after());
    }
    return out.toLine();
  }

  static byte[] line(ItemFormats.Failure failure) {
    JsonOut out =
        JsonOut.start()
            .object("itemLocation")
            .string("inputSourceArn", failure.source())
            .number("itemIndex", failure.index())
            .end()
            .strings(
                "errorMessages",
                List.of(
                    Objects.requireNonNullElse(failure.error(), "The conditional request failed")));
    if (failure.item() != null) {
      out.object("newImage").name("Item").item(failure.item()).end();
    }
    if (failure.before() != null) {
      out.object("oldImage").name("Item").item(failure.before()).end();
    }
    return out.toLine();
  }

  /// @throws ApiException if the record is malformed
  static List<ItemRecord> parse(String record) {
    List<ItemRecord> items = new ArrayList<>(1);
    try (JsonParser parser = Json.parser(record.getBytes(UTF_8))) {
      while (parser.nextToken() != null) {
        items.add(record(parser));
      }
    } catch (JacksonException e) {
      throw ApiException.validation(
          "invalid JSON: " + e.getOriginalMessage().replaceFirst("(?s) \\([^(]*\\[Source.*", ""));
    } catch (ApiException e) {
      throw e.kind() == ApiException.Kind.SERIALIZATION && e.getMessage() != null
          ? ApiException.validation("invalid DynamoDB JSON: " + e.getMessage())
          : e;
    }
    return items;
  }

  private static ItemRecord record(JsonParser parser) {
    require(parser.currentToken() == JsonToken.START_OBJECT);
    @Nullable BinaryItem item = null;
    Map<String, AttributeValue> others = new LinkedHashMap<>();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      boolean isText = name.equals(ItemRecord.EXPRESSION);
      require(parser.nextToken() == (isText ? JsonToken.VALUE_STRING : JsonToken.START_OBJECT));
      if (name.equals(ItemRecord.ITEM)) {
        require(item == null);
        item = ItemJsonReader.read(parser);
      } else {
        require(others.put(name, conditionMember(name, parser)) == null);
      }
    }
    @Nullable ItemRecord record = item == null ? null : ItemRecord.of(item, others);
    if (record == null) {
      throw ApiException.validation(NOT_AN_ITEM);
    }
    return record;
  }

  private static AttributeValue conditionMember(String name, JsonParser parser) {
    if (name.equals(ItemRecord.EXPRESSION)) {
      return new AttributeValue.S(parser.getString());
    }
    if (name.equals(ItemRecord.VALUES)) {
      return new AttributeValue.M(ItemJsonReader.read(parser).toMap());
    }
    require(name.equals(ItemRecord.NAMES));
    SequencedMap<String, AttributeValue> names = new LinkedHashMap<>();
    for (String key = parser.nextName(); key != null; key = parser.nextName()) {
      require(parser.nextToken() == JsonToken.VALUE_STRING);
      names.put(key, new AttributeValue.S(parser.getString()));
    }
    return new AttributeValue.M(names);
  }

  private static void require(boolean isWellFormed) {
    if (!isWellFormed) {
      throw ApiException.validation(NOT_AN_ITEM);
    }
  }
}
