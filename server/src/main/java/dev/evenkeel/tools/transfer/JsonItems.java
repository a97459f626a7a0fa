package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SizeLimits;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.data.text.TextCursor;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.JsonSplitter.Chunk;
import dev.evenkeel.tools.transfer.JsonSplitter.Layout;
import dev.evenkeel.tools.transfer.ReadingOptions.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The items of a JSON file: JSON Lines, arrays, concatenated objects, or Scan responses.
///
/// A response is recognised only at its end and may be larger than the heap. A second cursor
/// therefore follows the first and reads the `Items` array of each response.
final class JsonItems implements ItemSource {
  private static final String ITEM = "Item";
  private static final String AMBIGUOUS =
      "this object could be an item or a Scan response; pass --format plain or --format dynamodb";

  private final Layout layout;
  private final TableShape table;
  private final ReadingOptions options;
  private final TextCursor text;
  private final TextCursor responseText;
  private final JsonSplitter records;
  private final TypeConversions conversions = new TypeConversions();

  /// The remaining items of the current response.
  private @Nullable JsonSplitter response;

  JsonItems(ItemFile file, Layout layout, TableShape table, ReadingOptions options)
      throws IOException {
    this.layout = layout;
    this.table = table;
    this.options = options;
    this.text = new TextCursor(file.reader());
    this.responseText = new TextCursor(file.uncountedReader());
    this.records = new JsonSplitter(text, layout);
  }

  @Override
  public @Nullable Entry next() throws IOException, SyntaxException {
    while (true) {
      Chunk chunk = response == null ? null : response.next();
      if (chunk != null) {
        return entry(chunk);
      }
      response = null;
      chunk = records.next();
      if (chunk == null) {
        return null;
      }
      JsonSplitter.Response found = chunk.response();
      boolean hasKey = found != null && found.members().containsAll(table.keys());
      if (found == null || (hasKey && options.format() == Format.PLAIN)) {
        return entry(chunk);
      }
      if (hasKey && options.format() == Format.AUTO) {
        return Entry.rejected(chunk.line(), source(chunk), AMBIGUOUS);
      }
      while (responseText.offset() < found.itemsOffset()) {
        if (responseText.take() == TextCursor.END) {
          throw new IOException("the file was truncated during the import");
        }
      }
      response = new JsonSplitter(responseText, Layout.ARRAY);
    }
  }

  private static List<String> source(Chunk chunk) {
    return chunk.text() == null ? List.of() : List.of(chunk.text());
  }

  private Entry entry(Chunk chunk) {
    if (chunk.text() == null) {
      return Entry.rejected(chunk.line(), List.of(), SizeLimits.TOO_LARGE);
    }
    try {
      if (!(JsonText.parse(chunk.text(), chunk.line()) instanceof AttributeValue.M json)) {
        throw new SyntaxException("expected a JSON object");
      }
      return Entry.of(chunk.line(), source(chunk), item(unwrapped(json), chunk.line()));
    } catch (SyntaxException error) {
      String reason = error.reason().replace("(line " + chunk.line() + ", ", "(");
      return Entry.rejected(chunk.line(), source(chunk), reason);
    }
  }

  /// Removes the `{"Item":{…}}` wrapper of S3 exports and GetItem responses.
  private AttributeValue.M unwrapped(AttributeValue.M json) {
    if (json.values().size() == 1 && json.values().get(ITEM) instanceof AttributeValue.M inner) {
      boolean isKey = table.keys().contains(ITEM) && DynamoJson.value(inner) != null;
      return isKey ? json : inner;
    }
    return json;
  }

  private AttributeValue.M item(AttributeValue.M json, long line) throws SyntaxException {
    if (options.format() == Format.PLAIN) {
      return json;
    }
    if (options.format() == Format.DYNAMODB
        || json.values().values().stream().allMatch(PlainJson::hasTypeDescriptor)) {
      return typed(json);
    }
    AttributeValue.M item = PlainJson.item(json);
    if (!item.equals(json)) {
      item.values()
          .forEach(
              (name, value) -> conversions.compare(line, name, json.values().get(name), value));
    }
    return item;
  }

  private static AttributeValue.M typed(AttributeValue.M json) throws SyntaxException {
    AttributeValue.M item = DynamoJson.item(json);
    if (item != null) {
      return item;
    }
    List<String> invalid =
        json.values().entrySet().stream()
            .filter(member -> DynamoJson.value(member.getValue()) == null)
            .map(Map.Entry::getKey)
            .toList();
    throw new SyntaxException("invalid DynamoDB JSON in attribute '" + invalid.getFirst() + "'");
  }

  @Override
  public String note() {
    return layout == Layout.LINES ? "JSON Lines" : "JSON";
  }

  @Override
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(conversions.warnings());
    if (!options.kinds().isEmpty() || options.decimal() != null) {
      warnings.add("--types and --decimal apply only to CSV files and were ignored");
    }
    return warnings;
  }

  @Override
  public void close() throws IOException {
    try (responseText) {
      text.close();
    }
  }
}
