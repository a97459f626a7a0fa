package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.data.text.RecordReader;
import dev.evenkeel.data.text.RecordReader.Syntax;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.data.text.TextCursor;
import dev.evenkeel.data.text.TextRecord;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads and writes the formats that AWS uses for exports and imports.
public final class TextFormats implements ItemFormats {
  @Override
  public byte[] line(Transfer.Format format, BinaryItem item) {
    return format == Transfer.Format.ION ? IonLines.line(item) : JsonLines.line(item);
  }

  @Override
  public byte[] line(Transfer.Format format, Change change) {
    return format == Transfer.Format.ION ? IonLines.line(change) : JsonLines.line(change);
  }

  @Override
  public byte[] line(Failure failure) {
    return JsonLines.line(failure);
  }

  @Override
  public byte[] manifestLine(SequencedMap<String, @Nullable Object> members) {
    return (JsonTree.write(members) + "\n").getBytes(UTF_8);
  }

  @Override
  public void read(Transfer.Import source, Table table, InputStream object, Sink sink)
      throws IOException {
    Reader text;
    try {
      PushbackInputStream bytes = new PushbackInputStream(object, BinaryIon.MARKER_BYTES);
      if (source.format() == Transfer.Format.ION && BinaryIon.isAtMarker(bytes)) {
        new BinaryIon(bytes).read(sink);
        return;
      }
      text = Utf8Text.reader(bytes);
    } catch (MalformedException e) {
      sink.reject(1, String.valueOf(e.getMessage()));
      return;
    }
    switch (source.format()) {
      case CSV -> new CsvRows(source, table, text).read(sink);
      case DYNAMODB_JSON -> readRecords(text, Syntax.JSON, JsonLines::parse, sink);
      case ION -> readRecords(text, Syntax.ION, new IonText()::parse, sink);
    }
  }

  private static void readRecords(
      Reader text, Syntax syntax, Function<String, List<ItemRecord>> parser, Sink sink)
      throws IOException {
    TextCursor cursor = new TextCursor(text);
    RecordReader records = new RecordReader(cursor, syntax);
    long line = 1;
    try {
      for (TextRecord record = records.next(); record != null; record = records.next()) {
        line = cursor.line();
        for (ItemRecord item : parse(record, parser, sink)) {
          item.sendTo(sink, record.line());
        }
      }
    } catch (MalformedException | SyntaxException e) {
      sink.reject(line, String.valueOf(e.getMessage()));
    }
  }

  private static List<ItemRecord> parse(
      TextRecord record, Function<String, List<ItemRecord>> parser, Sink sink) throws IOException {
    String problem = record.problem();
    String text = record.text();
    if (text != null) {
      try {
        Utf8Text.requireValid(text);
        // The parser describes an unbalanced record more precisely.
        List<ItemRecord> items = parser.apply(text);
        if (record.isBalanced()) {
          return items;
        }
      } catch (ApiException e) {
        problem = Objects.requireNonNullElse(e.getMessage(), "the text is malformed");
      }
    }
    sink.reject(record.line(), record.extent() + problem);
    return List.of();
  }
}
