package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.wire.JsonTree;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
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
  public byte[] manifestLine(SequencedMap<String, @Nullable Object> members) {
    Map<String, @Nullable Object> tree = new LinkedHashMap<>();
    members.forEach((name, value) ->
        tree.put(name, value instanceof Long number ? BigDecimal.valueOf(number) : value));
    return (JsonTree.write(tree) + "\n").getBytes(UTF_8);
  }

  @Override
  public void read(Transfer.Import source, Table table, InputStream object, Sink sink)
      throws IOException {
    InputStream text;
    try {
      text = Utf8Text.of(object);
    } catch (MalformedException e) {
      sink.reject(1, String.valueOf(e.getMessage()));
      return;
    }
    switch (source.format()) {
      case CSV -> new CsvRows(source, table, text).read(sink);
      case DYNAMODB_JSON -> new RecordSplitter(text).read(JsonLines::parse, sink);
      case ION -> new RecordSplitter(text).read(IonLines::parse, sink);
    }
  }
}
