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
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Items as lines of DynamoDB JSON: `{"Item":{"Id":{"N":"103"}}}`.
final class JsonLines {
  private static final String NOT_AN_ITEM = "expected an object whose only member is \"Item\"";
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

  /// @throws ApiException if the record is malformed
  static List<BinaryItem> parse(String record) {
    List<BinaryItem> items = new ArrayList<>(1);
    try (JsonParser parser = Json.parser(record.getBytes(UTF_8))) {
      while (parser.nextToken() != null) {
        if (parser.currentToken() != JsonToken.START_OBJECT
            || !"Item".equals(parser.nextName())
            || parser.nextToken() != JsonToken.START_OBJECT) {
          throw ApiException.validation(NOT_AN_ITEM);
        }
        items.add(ItemJsonReader.read(parser));
        if (parser.nextToken() != JsonToken.END_OBJECT) {
          throw ApiException.validation(NOT_AN_ITEM);
        }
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
}
