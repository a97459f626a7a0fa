package dev.evenkeel.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.model.AttributeValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/// Exports a table to a file with a parallel scan.
///
/// Pages are written to a temporary file, which is renamed when it is complete. A [Bookmark]
/// records each segment's position and the file's length at that point. An interrupted export
/// truncates the file to that length and resumes.
public final class Export {
  /// The extension of a compressed file.
  public static final String GZIP = ".gz";

  private static final int SEGMENTS = 4;
  private static final Duration BETWEEN_MARKS = Duration.ofSeconds(1);
  private static final String BYTES = "bytes";
  private static final String ITEMS = "items";
  private static final AttributeValue DONE = AttributeValue.Null.INSTANCE;

  private final DynamoClient client;
  private final TableShape table;
  private final Duration patience;
  private final Form form;
  private final Tally tally;

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  /// Each segment's position: the last evaluated key, [#DONE], or absent before its first page.
  private final Map<String, AttributeValue> places = new LinkedHashMap<>();

  private long marked = System.nanoTime();
  private long bytes;

  /// The output formats.
  public enum Form {
    /// Plain JSON, one item per line.
    LINES,
    /// A plain JSON array.
    ARRAY,
    /// DynamoDB JSON, one item per line, as in AWS's exports to S3.
    TYPED,
    /// CSV for spreadsheets.
    CSV
  }

  public Export(DynamoClient client, TableShape table, Form form, Duration patience, Tally tally) {
    this.client = client;
    this.table = table;
    this.form = form;
    this.patience = patience;
    this.tally = tally;
    tally.bytesAll().set(0);
  }

  /// Writes the table to a stream. This kind of export cannot be resumed.
  public void run(OutputStream out) throws IOException, CallFailure, InterruptedException {
    if (form != Form.CSV) {
      scan(out, null);
      return;
    }
    Path items = Files.createTempFile("evenkeel-export", ".jsonl");
    try {
      try (OutputStream kept = Files.newOutputStream(items)) {
        scan(kept, null);
      }
      CsvExport.write(items, table, out);
    } finally {
      Files.delete(items);
    }
  }

  /// Writes the table to a file, resuming an interrupted run of the same export. A name that ends
  /// in `.gz` selects gzip compression.
  ///
  /// @param goesOn called with the number of items already exported, if the export resumes
  public void run(Path file, LongConsumer goesOn)
      throws IOException, CallFailure, InterruptedException {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    String job = form + " of " + table.name() + " at " + client.target().endpoint();
    Bookmark bookmark = new Bookmark(file, job);
    Map<String, AttributeValue> before = Files.exists(part) ? bookmark.read() : Map.of();
    places.putAll(before);
    places.keySet().retainAll(segments());
    bytes = Answers.number(before.get(BYTES));
    tally.items().set(Answers.number(before.get(ITEMS)));
    if (bytes > 0) {
      goesOn.accept(tally.items().get());
    }
    try (FileChannel channel =
        FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.truncate(bytes).position(bytes);
      scan(Channels.newOutputStream(channel), bookmark);
    }
    Path complete = part;
    boolean isGzip = file.toString().toLowerCase(Locale.ROOT).endsWith(GZIP);
    if (form == Form.CSV || isGzip) {
      complete = file.resolveSibling(file.getFileName() + ".rows");
      try (OutputStream raw = Files.newOutputStream(complete);
          OutputStream out = isGzip ? new GZIPOutputStream(raw, 1 << 16) : raw) {
        if (form == Form.CSV) {
          CsvExport.write(part, table, out);
        } else {
          Files.copy(part, out);
        }
      }
    }
    Files.move(complete, file, StandardCopyOption.REPLACE_EXISTING);
    bookmark.remove();
    Files.deleteIfExists(part);
  }

  private static List<String> segments() {
    List<String> names = new ArrayList<>();
    for (int segment = 0; segment < SEGMENTS; segment++) {
      names.add(Integer.toString(segment));
    }
    return names;
  }

  private void scan(OutputStream out, @Nullable Bookmark bookmark)
      throws IOException, CallFailure, InterruptedException {
    if (form == Form.ARRAY && bytes == 0) {
      append(out, "[".getBytes(US_ASCII));
    }
    ExecutorService workers = Executors.newFixedThreadPool(SEGMENTS);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (String segment : segments()) {
        running.add(
            workers.submit(() -> {
              read(segment, out, bookmark);
              return null;
            }));
      }
      for (Future<?> each : running) {
        await(each);
      }
    } finally {
      workers.shutdownNow();
      lock.lock();
      try {
        if (bookmark != null) {
          keep(bookmark);
        }
      } finally {
        lock.unlock();
      }
    }
    if (form == Form.ARRAY) {
      append(out, "\n]\n".getBytes(US_ASCII));
    }
  }

  private static void await(Future<?> each) throws IOException, CallFailure, InterruptedException {
    try {
      each.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case CallFailure failure -> throw failure;
        case IOException failure -> throw failure;
        case null, default -> throw new IllegalStateException("a segment failed", e.getCause());
      }
    }
  }

  private void append(OutputStream out, byte[] text) throws IOException {
    out.write(text);
    bytes += text.length;
    tally.bytes().set(bytes);
  }

  private void read(String segment, OutputStream out, @Nullable Bookmark bookmark)
      throws IOException, CallFailure, InterruptedException {
    DynamoClient own = client.another(patience);
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("TableName", new AttributeValue.S(table.name()));
    request.put("ConsistentRead", new AttributeValue.Bool(true));
    request.put("Segment", AttributeValue.N.of(segment));
    request.put("TotalSegments", AttributeValue.N.of(SEGMENTS));
    AttributeValue place = places.get(segment);
    while (!DONE.equals(place)) {
      if (place != null) {
        request.put("ExclusiveStartKey", place);
      }
      Map<String, AttributeValue> answer = own.call("Scan", request);
      List<AttributeValue> items = Answers.elements(answer.get("Items"));
      byte[] page = page(items);
      place = answer.getOrDefault("LastEvaluatedKey", DONE);
      lock.lockInterruptibly();
      try {
        // The first item of an array has no comma before it.
        boolean isFirst = form == Form.ARRAY && tally.items().get() == 0 && page.length > 0;
        append(out, isFirst ? Arrays.copyOfRange(page, 1, page.length) : page);
        tally.items().addAndGet(items.size());
        places.put(segment, place);
        if (bookmark != null && System.nanoTime() - marked > BETWEEN_MARKS.toNanos()) {
          keep(bookmark);
        }
      } finally {
        lock.unlock();
      }
    }
  }

  private void keep(Bookmark bookmark) throws IOException {
    Map<String, AttributeValue> state = new LinkedHashMap<>(places);
    state.put(BYTES, AttributeValue.N.of(bytes));
    state.put(ITEMS, AttributeValue.N.of(tally.items().get()));
    bookmark.keep(state);
    marked = System.nanoTime();
  }

  private byte[] page(List<AttributeValue> items) throws CallFailure {
    ByteArrayOutputStream page = new ByteArrayOutputStream(1 << 20);
    for (AttributeValue json : items) {
      if (form == Form.ARRAY) {
        page.write(',');
        page.write('\n');
      }
      try (JsonGenerator out = JsonText.generator(page)) {
        switch (form) {
          case TYPED -> JsonText.write(AttributeValue.M.of(Map.of("Item", json)), out);
          case CSV -> JsonText.write(json, out);
          default -> JsonText.write(ScanResponse.unambiguous(Answers.item(json)), out);
        }
      }
      if (form != Form.ARRAY) {
        page.write('\n');
      }
    }
    return page.toByteArray();
  }
}
