package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.RawJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.zip.GZIPOutputStream;
import tools.jackson.core.JsonGenerator;

/// Exports a table to a file with a parallel scan.
///
/// Pages are written to a temporary file, which is renamed when it is complete. A [ResumePoint]
/// records each segment's position and the file's length at that point. A resumed export truncates
/// the file to that length and continues.
public final class Export {
  /// The extension of a compressed file.
  public static final String GZIP = ".gz";

  private static final int SEGMENTS = 4;
  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(1);
  private static final String BYTES = "bytes";
  private static final String ITEMS = "items";
  private static final AttributeValue DONE = AttributeValue.Null.INSTANCE;

  private final DynamoClient client;
  private final TableShape table;
  private final Duration retryTimeout;
  private final Form form;
  private final boolean isConsistent;
  private final TransferProgress progress;

  /// Guards the fields below.
  private final ReentrantLock lock = new ReentrantLock();

  /// Each segment's position: the last evaluated key, [#DONE], or absent before its first page.
  private final Map<String, AttributeValue> positions = new LinkedHashMap<>();

  private long lastCheckpointNanos = System.nanoTime();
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

  public Export(
      DynamoClient client,
      TableShape table,
      Form form,
      boolean isConsistent,
      Duration retryTimeout,
      TransferProgress progress) {
    this.client = client;
    this.table = table;
    this.form = form;
    this.isConsistent = isConsistent;
    this.retryTimeout = retryTimeout;
    this.progress = progress;
    progress.totalBytes().set(0);
  }

  /// Writes the table to a stream. This kind of export cannot be resumed.
  public void run(OutputStream out) throws IOException, ClientException, InterruptedException {
    if (form != Form.CSV) {
      scan(out, () -> {});
      return;
    }
    Path items = Files.createTempFile("evenkeel-export", ".jsonl");
    try {
      try (OutputStream spool = Files.newOutputStream(items)) {
        scan(spool, () -> {});
      }
      CsvExport.write(items, table, out);
    } finally {
      Files.delete(items);
    }
  }

  /// Writes the table to a file. A name that ends in `.gz` selects gzip compression.
  ///
  /// @param resumes whether to keep the pages of an interrupted run, whose items may be outdated
  /// @param onResume called with the number of items already exported, if the export resumes
  public void run(Path file, boolean resumes, LongConsumer onResume)
      throws IOException, ClientException, InterruptedException {
    try (ExportLock _ = ExportLock.acquire(file)) {
      write(file, resumes, onResume);
    }
  }

  private void write(Path file, boolean resumes, LongConsumer onResume)
      throws IOException, ClientException, InterruptedException {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    ResumePoint resumePoint =
        new ResumePoint(file, client, table, form + (isConsistent ? "" : ", eventual"));
    Map<String, AttributeValue> before =
        resumes && Files.exists(part) ? resumePoint.read() : Map.of();
    if (before.isEmpty() || Files.size(part) < Responses.number(before.get(BYTES))) {
      // The saved state must not outlive the pages that it describes.
      resumePoint.remove();
      before = Map.of();
    }
    positions.putAll(before);
    positions.keySet().retainAll(segments());
    bytes = Responses.number(before.get(BYTES));
    progress.items().set(Responses.number(before.get(ITEMS)));
    if (bytes > 0) {
      onResume.accept(progress.items().get());
    }
    try (FileChannel channel =
        FileChannel.open(part, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.truncate(bytes).position(bytes);
      scan(Channels.newOutputStream(channel), () -> checkpoint(part, resumePoint));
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
    DurableFiles.publish(complete, file);
    resumePoint.remove();
    Files.deleteIfExists(part);
  }

  private static List<String> segments() {
    List<String> names = new ArrayList<>();
    for (int segment = 0; segment < SEGMENTS; segment++) {
      names.add(Integer.toString(segment));
    }
    return names;
  }

  private void scan(OutputStream out, Checkpoint checkpoint)
      throws IOException, ClientException, InterruptedException {
    if (form == Form.ARRAY && bytes == 0) {
      append(out, "[".getBytes(US_ASCII));
    }
    ExecutorService workers = Executors.newFixedThreadPool(SEGMENTS);
    try {
      List<Future<?>> running = new ArrayList<>();
      for (String segment : segments()) {
        running.add(
            workers.submit(() -> {
              read(segment, out, checkpoint);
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
        checkpoint.save();
      } finally {
        lock.unlock();
      }
    }
    table.requireNotRecreated(client.withRetryTimeout(retryTimeout));
    if (form == Form.ARRAY) {
      append(out, "\n]\n".getBytes(US_ASCII));
    }
  }

  private static void await(Future<?> each)
      throws IOException, ClientException, InterruptedException {
    try {
      each.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case ClientException failure -> throw failure;
        case IOException failure -> throw failure;
        case null, default -> throw new IllegalStateException("a segment failed", e.getCause());
      }
    }
  }

  private void append(OutputStream out, byte[] text) throws IOException {
    out.write(text);
    bytes += text.length;
    progress.bytes().set(bytes);
  }

  private void read(String segment, OutputStream out, Checkpoint checkpoint)
      throws IOException, ClientException, InterruptedException {
    DynamoClient segmentClient = client.withRetryTimeout(retryTimeout);
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("TableName", new AttributeValue.S(table.name()));
    request.put("ConsistentRead", new AttributeValue.Bool(isConsistent));
    request.put("Segment", AttributeValue.N.of(segment));
    request.put("TotalSegments", AttributeValue.N.of(SEGMENTS));
    AttributeValue position = positions.get(segment);
    while (!DONE.equals(position)) {
      if (position != null) {
        request.put("ExclusiveStartKey", position);
      }
      Page page = readPage(segmentClient, request);
      position = page.next;
      lock.lockInterruptibly();
      try {
        byte[] text = page.text();
        // The first item of an array has no comma before it.
        boolean isFirst = form == Form.ARRAY && progress.items().get() == 0 && text.length > 0;
        append(out, isFirst ? Arrays.copyOfRange(text, 1, text.length) : text);
        progress.items().addAndGet(page.items.size());
        positions.put(segment, position);
        if (System.nanoTime() - lastCheckpointNanos > CHECKPOINT_INTERVAL.toNanos()) {
          checkpoint.save();
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /// @param items the formatted items
  /// @param next the segment's position after them
  private record Page(List<byte[]> items, AttributeValue next) {
    byte[] text() {
      ByteBuffer text = ByteBuffer.allocate(items.stream().mapToInt(each -> each.length).sum());
      items.forEach(text::put);
      return text.array();
    }
  }

  private Page readPage(DynamoClient segmentClient, Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    byte[] body = JsonText.bytes(AttributeValue.M.of(request));
    try {
      Map<String, RawJson> response = new RawJson(segmentClient.callRaw("Scan", body)).members();
      List<byte[]> items = new ArrayList<>();
      for (RawJson item : RawJson.require(response, "Items").elements()) {
        items.add(item.convert(json -> format(List.of(json), form)));
      }
      return new Page(
          items, Objects.requireNonNullElse(RawJson.optional(response, "LastEvaluatedKey"), DONE));
    } catch (RawJson.InvalidException e) {
      throw new ClientException(ClientException.UNREACHABLE, String.valueOf(e.getMessage()));
    }
  }

  private interface Checkpoint {
    void save() throws IOException;
  }

  private void checkpoint(Path part, ResumePoint resumePoint) throws IOException {
    DurableFiles.sync(part);
    Map<String, AttributeValue> state = new LinkedHashMap<>(positions);
    state.put(BYTES, AttributeValue.N.of(bytes));
    state.put(ITEMS, AttributeValue.N.of(progress.items().get()));
    resumePoint.save(state);
    lastCheckpointNanos = System.nanoTime();
  }

  /// Formats items that are in DynamoDB JSON. In an array, a comma precedes each one.
  static byte[] format(List<AttributeValue> items, Form form) throws ClientException {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    for (AttributeValue json : items) {
      if (form == Form.ARRAY) {
        page.write(',');
        page.write('\n');
      }
      try (JsonGenerator out = JsonText.generator(page)) {
        switch (form) {
          case TYPED -> JsonText.write(AttributeValue.M.of(Map.of("Item", json)), out);
          case CSV -> JsonText.write(json, out);
          default -> JsonText.write(ScanResponse.unambiguous(Responses.item(json)), out);
        }
      }
      if (form != Form.ARRAY) {
        page.write('\n');
      }
    }
    return page.toByteArray();
  }
}
