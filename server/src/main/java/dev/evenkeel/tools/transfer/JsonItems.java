package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.RecordReader;
import dev.evenkeel.data.text.RecordReader.Syntax;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.data.text.TextCursor;
import dev.evenkeel.data.text.TextRecord;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.ReadingOptions.Format;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The items of a JSON file: JSON Lines, arrays, concatenated objects, Scan responses or
/// `BatchWriteItem` requests.
///
/// A response is recognised only at its end and may be larger than the heap. A second cursor
/// therefore follows the first and reads the `Items` array of each response.
final class JsonItems implements ItemSource {
  private static final String ITEM = "Item";
  private static final String AMBIGUOUS =
      "this object could be an item or a Scan response; pass --format plain or --format dynamodb";
  private static final String INCREMENTAL =
      "this is a record of an incremental export, which cannot be imported; use a full export";

  private final TableShape table;
  private final ReadingOptions options;
  private final TextCursor text;
  private final TextCursor responseText;
  private final RecordReader records;

  /// The remaining items of the current response.
  private @Nullable RecordReader response;

  /// The remaining entries of the current record. Those of a batch can be far larger than its text,
  /// so they are built on demand.
  private final Queue<Supplier<Entry>> entries = new ArrayDeque<>();

  /// The line of the latest response if it refers to a further page, or else 0.
  private long unfinishedLine;

  private JsonItems(ItemFile file, TableShape table, ReadingOptions options) throws IOException {
    this.table = table;
    this.options = options;
    this.text = new TextCursor(file.reader());
    this.responseText = new TextCursor(file.uncountedReader());
    this.records = new RecordReader(text, Syntax.JSON_FILE);
  }

  /// Opens the file, after a pass that finds whatever would stop an import halfway.
  ///
  /// @throws SyntaxException if the file is malformed as a whole, or has two readings
  static JsonItems open(ItemFile file, TableShape table, ReadingOptions options)
      throws IOException, SyntaxException {
    if (!options.kinds().isEmpty()) {
      throw new SyntaxException(
          "--types applies only to CSV, but the file is JSON; remove the option");
    }
    try (JsonItems first = new JsonItems(file, table, options)) {
      while (first.nextRecord() != null) {
        // An error in a single record only rejects that record, so none is parsed yet.
      }
      if (first.unfinishedLine > 0 && !options.allowsPartialScan()) {
        throw new SyntaxException(
            "line "
                + first.unfinishedLine
                + ": the last page has a LastEvaluatedKey or NextToken, so the scan is incomplete; save all pages, or pass --partial-scan");
      }
    }
    return new JsonItems(file, table, options);
  }

  @Override
  public @Nullable Entry next() throws IOException, SyntaxException {
    if (entries.isEmpty()) {
      TextRecord record = nextRecord();
      if (record == null) {
        return null;
      }
      parse(record);
    }
    return entries.remove().get();
  }

  /// Returns the next record that is not a response, or null at the end of the file.
  private @Nullable TextRecord nextRecord() throws IOException, SyntaxException {
    while (true) {
      TextRecord element = response == null ? null : response.next();
      if (element != null) {
        return element;
      }
      response = null;
      TextRecord record = records.next();
      if (record == null || !opensResponse(record)) {
        return record;
      }
    }
  }

  private boolean opensResponse(TextRecord record) throws IOException, SyntaxException {
    long itemsOffset = ScanResponse.itemsOffset(record);
    boolean hasKey = hasKey(record.members());
    if (itemsOffset < 0 || (hasKey && options.format() == Format.PLAIN)) {
      return false;
    }
    if (hasKey && options.format() == Format.AUTO) {
      throw new SyntaxException("line " + record.line() + ": " + AMBIGUOUS);
    }
    while (responseText.offset() < itemsOffset) {
      if (responseText.take() == TextCursor.END) {
        throw new IOException("the file was truncated during the import");
      }
    }
    response = RecordReader.ofArray(responseText);
    unfinishedLine = ScanResponse.hasNextPage(record) ? record.line() : 0;
    return true;
  }

  private boolean hasKey(Map<String, ?> members) {
    return members.keySet().containsAll(table.keys());
  }

  private void parse(TextRecord record) {
    long line = record.line();
    String source = record.text();
    if (source == null) {
      reject(record, record.problem());
      return;
    }
    try {
      if (!(JsonText.parse(source, line) instanceof AttributeValue.M json)) {
        throw new SyntaxException("expected a JSON object");
      }
      if (!hasKey(json.values())
          && json.values().containsKey("Keys")
          && Responses.members(json.values().get("Metadata")).containsKey("WriteTimestampMicros")) {
        throw new SyntaxException(INCREMENTAL);
      }
      List<WriteRequest> requests = WriteRequest.allOf(json);
      if (requests.isEmpty()) {
        AttributeValue.M item = item(unwrapped(json));
        entries.add(() -> Entry.of(line, List.of(source), item));
      }
      requests.forEach(request -> entries.add(() -> entry(request, line)));
    } catch (SyntaxException error) {
      reject(record, error.reason().replace("(line " + line + ", ", "("));
    }
  }

  private Entry entry(WriteRequest request, long line) {
    List<String> source = List.of(request.text());
    try {
      return Entry.of(line, source, item(request.item(table.name())));
    } catch (SyntaxException error) {
      return Entry.rejected(line, source, error.reason());
    }
  }

  private void reject(TextRecord record, String reason) {
    List<String> source = record.text() == null ? List.of() : List.of(record.text());
    entries.add(() -> Entry.rejected(record.line(), source, reason).withExtent(record.extent()));
  }

  /// Removes the `{"Item":{…}}` wrapper of S3 exports and GetItem responses.
  private AttributeValue.M unwrapped(AttributeValue.M json) {
    if (json.values().size() == 1 && json.values().get(ITEM) instanceof AttributeValue.M inner) {
      boolean isKey = table.keys().contains(ITEM) && DynamoJson.value(inner) != null;
      return isKey ? json : inner;
    }
    return json;
  }

  private AttributeValue.M item(AttributeValue.M json) throws SyntaxException {
    if (options.format() == Format.PLAIN) {
      return json;
    }
    return options.format() == Format.DYNAMODB || PlainJson.isTyped(json)
        ? typed(json)
        : ScanResponse.item(json);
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
    return "JSON";
  }

  @Override
  public void close() throws IOException {
    try (responseText) {
      text.close();
    }
  }
}
