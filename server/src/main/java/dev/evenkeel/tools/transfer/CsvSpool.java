package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.text.JsonParsers;
import dev.evenkeel.tools.client.DynamoJson;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

/// The temporary file of a CSV export, which holds the items until all columns are known. It has
/// one item per line, in DynamoDB JSON.
final class CsvSpool {
  /// The size of the parts that are converted in parallel. An empty cell counts as one byte.
  private static final int PART_BYTES = 256 << 10;

  private static final int THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());

  private CsvSpool() {}

  /// Adds the item in a part of a response. A server may send line breaks between JSON's tokens.
  static void addLine(byte[] response, int from, int to, ByteArrayOutputStream page) {
    String item = new String(response, from, to - from, ISO_8859_1);
    if (item.indexOf('\n') < 0 && item.indexOf('\r') < 0) {
      page.write(response, from, to - from);
    } else {
      page.writeBytes(item.replaceAll("[\n\r]", " ").getBytes(ISO_8859_1));
    }
    page.write('\n');
  }

  /// Writes the header and the rows.
  ///
  /// @param csv has observed all items
  /// @param encoding is applied to each part of the file, on any thread
  static void convert(Path spool, CsvExport csv, UnaryOperator<byte[]> encoding, OutputStream out)
      throws IOException {
    out.write(encoding.apply(csv.header().getBytes(UTF_8)));
    // This character set passes the bytes on unchanged.
    try (BufferedReader lines = Files.newBufferedReader(spool, ISO_8859_1)) {
      Iterator<byte[]> parts =
          Stream.generate(() -> nextPart(lines, csv.columns()))
              .takeWhile(part -> !part.isEmpty())
              .gather(Gatherers.mapConcurrent(THREADS, part -> encoding.apply(rows(part, csv))))
              .iterator();
      while (parts.hasNext()) {
        out.write(parts.next());
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    out.flush();
  }

  private static List<String> nextPart(BufferedReader lines, int columns) {
    List<String> part = new ArrayList<>();
    try {
      for (long bytes = 0;
          bytes < PART_BYTES && lines.readLine() instanceof String line;
          bytes += columns) {
        part.add(line);
        bytes += line.length();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return part;
  }

  private static byte[] rows(List<String> lines, CsvExport csv) {
    StringBuilder rows = new StringBuilder(PART_BYTES);
    try (JsonParser json = JsonParsers.OF_ITEMS.open(String.join("", lines).getBytes(ISO_8859_1))) {
      while (json.nextToken() != null) {
        rows.append(csv.row(DynamoJson.readItem(json).values()));
      }
    } catch (JacksonException e) {
      throw new UncheckedIOException(new IOException("the export's temporary file is corrupt", e));
    }
    return rows.toString().getBytes(UTF_8);
  }
}
