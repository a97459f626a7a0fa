package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.GzipMembers;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.StreamConstraintsException;

/// Reads a file for the console exactly as [Import] does, and returns the items instead of writing
/// them. The whole result is in memory, so its size is limited.
public final class FileParser {
  private static final int FILE_BYTES_MAX = 15 << 20;
  private static final int RESULT_BYTES_MAX = 32 << 20;
  private static final int RECORDS_MAX = 100_000;
  private static final int REJECTIONS_LISTED = 1_000;
  private static final String USE_THE_CLI = "; load it with 'evenkeel import'";

  private final TableShape table;

  /// The last item of each key, as JSON.
  private final Map<String, byte[]> items = new LinkedHashMap<>();

  private final List<AttributeValue> rejections = new ArrayList<>();
  private long records;
  private long rejected;
  private long resultBytes;

  private FileParser(TableShape table) {
    this.table = table;
  }

  /// Returns a JSON object with `items`, `rejections` and a description of the file.
  ///
  /// @param request a line of JSON with `Table`, `Format`, `Decimal`, `Encoding`, `Types`,
  ///   `NoValue`, `SkipUnnamed` and `PartialScan`, followed by the file
  /// @throws SyntaxException if the file cannot be read as a whole
  public static byte[] parse(byte[] request) throws SyntaxException {
    int end = 0;
    while (end < request.length && request[end] != '\n') {
      end++;
    }
    Map<String, AttributeValue> head =
        Responses.members(JsonText.parse(Arrays.copyOf(request, end)));
    TableShape table = TableShape.of(Responses.members(head.get("Table")));
    ReadingOptions options = options(head);
    int start = end + 1;
    try {
      byte[] file = decompressed(() -> new ByteArrayInputStream(request, start, request.length));
      ItemFile opened =
          new ItemFile(() -> new ByteArrayInputStream(file), options, new AtomicLong());
      try (ItemSource source = opened.items(table, options)) {
        FileParser parser = new FileParser(table);
        for (Entry entry = source.next(); entry != null; entry = source.next()) {
          parser.add(entry);
        }
        return parser.result(source, source.note());
      }
    } catch (IOException _) {
      throw new SyntaxException("the file is a truncated or corrupt gzip file");
    }
  }

  private static ReadingOptions options(Map<String, AttributeValue> head) throws SyntaxException {
    String encoding = Responses.text(head.get("Encoding"));
    String decimal = Responses.text(head.get("Decimal"));
    Map<String, String> types = new LinkedHashMap<>();
    Responses.members(head.get("Types"))
        .forEach((name, type) -> types.put(name, Responses.text(type)));
    return new ReadingOptions(
        encoding.isEmpty() ? UTF_8 : ReadingOptions.encoding(encoding),
        decimal.isEmpty() ? null : ReadingOptions.Decimal.valueOf(decimal),
        types,
        ReadingOptions.Format.valueOf(Responses.text(head.get("Format"))),
        Responses.elements(head.get("NoValue")).stream().map(Responses::text).toList(),
        Responses.isTrue(head.get("SkipUnnamed")),
        Responses.isTrue(head.get("PartialScan")));
  }

  private static byte[] decompressed(ItemFile.Content content) throws IOException, SyntaxException {
    try (InputStream in =
        ItemFile.isCompressed(content) ? GzipMembers.ofFile(content.open()) : content.open()) {
      byte[] file = in.readNBytes(FILE_BYTES_MAX + 1);
      if (file.length > FILE_BYTES_MAX) {
        throw new SyntaxException("the file has more than 15 MB of text" + USE_THE_CLI);
      }
      if (ItemFile.isCompressed(() -> new ByteArrayInputStream(file))) {
        throw new SyntaxException("the file has been compressed twice");
      }
      return file;
    }
  }

  private void add(Entry entry) throws SyntaxException {
    if (++records > RECORDS_MAX || resultBytes > RESULT_BYTES_MAX) {
      throw new SyntaxException(
          "the file has more than 100,000 items or 32 MB of DynamoDB JSON" + USE_THE_CLI);
    }
    try {
      Entry.Valid valid = entry.validate(table);
      ByteArrayOutputStream json = new ByteArrayOutputStream();
      try (JsonGenerator out = JsonText.generator(json)) {
        out.writeStartObject().writeNumberProperty("line", entry.line()).writeName("item");
        DynamoJson.writeItem(valid.item(), out);
        out.writeEndObject();
      }
      items.put(valid.key(), json.toByteArray());
      resultBytes += json.size();
    } catch (SyntaxException error) {
      reject(entry, error.reason());
    } catch (StreamConstraintsException _) {
      reject(entry, "the item is nested too deeply");
    }
  }

  private void reject(Entry entry, String reason) {
    if (rejected++ < REJECTIONS_LISTED) {
      rejections.add(
          JsonText.object(
              "line", AttributeValue.N.of(entry.line()), "reason", entry.extent() + reason));
    }
  }

  private byte[] result(ItemSource source, String note) {
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    try (JsonGenerator out = JsonText.generator(json)) {
      out.writeStartObject()
          .writeStringProperty("note", note)
          .writeNumberProperty("rejected", rejected)
          .writeNumberProperty("repeated", records - rejected - items.size())
          .writeName("rejections");
      JsonText.write(new AttributeValue.L(rejections), out);
      out.writeArrayPropertyStart("warnings");
      source.warnings().forEach(out::writeString);
      out.writeEndArray().writeArrayPropertyStart("columns");
      source
          .columnTypes()
          .forEach(
              (name, type) -> JsonText.write(JsonText.object("name", name, "type", type), out));
      out.writeEndArray().writeArrayPropertyStart("items");
      items.values().forEach(item -> out.writeRawValue(new String(item, UTF_8)));
      out.writeEndArray().writeEndObject();
    }
    return json.toByteArray();
  }
}
