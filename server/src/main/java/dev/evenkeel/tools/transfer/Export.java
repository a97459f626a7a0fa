package dev.evenkeel.tools.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.file.DurableFiles;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.ItemPage;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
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
import java.util.function.UnaryOperator;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Exports a table to a file with a parallel scan.
///
/// Pages are written to a temporary file, which is renamed when it is complete. A [ResumePoint]
/// records each segment's position and the file's length at that point. A resumed export truncates
/// the file to that length and continues. A gzip file may have several members, so each page is
/// compressed by the thread that has read it.
public final class Export {
  /// The extension of a compressed file.
  public static final String GZIP = ".gz";

  private static final int SEGMENTS = 4;
  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(1);
  private static final String BYTES = "bytes";
  private static final String ITEMS = "items";
  private static final String COLUMNS = "columns";
  private static final AttributeValue DONE = AttributeValue.Null.INSTANCE;

  private final DynamoClient client;
  private final TableShape table;
  private final Duration retryTimeout;
  private final Form form;
  private final boolean isConsistent;
  private final TransferProgress progress;

  /// Used only for [Form#CSV].
  private final CsvExport csv;

  /// Whether the pages are compressed. Set before the scan starts.
  private boolean compressesPages;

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
    this.csv = new CsvExport(table);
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
      CsvSpool.convert(items, csv, UnaryOperator.identity(), out);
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
    boolean isGzip = file.toString().toLowerCase(Locale.ROOT).endsWith(GZIP);
    compressesPages = isGzip && form != Form.CSV;
    ResumePoint resumePoint =
        new ResumePoint(
            file, client, table, "pages as " + form + (isConsistent ? "" : ", eventual"));
    Map<String, AttributeValue> before =
        resumes && Files.exists(part) ? resumePoint.read() : Map.of();
    if (before.isEmpty() || Files.size(part) < Responses.number(before.get(BYTES))) {
      // The saved state must not outlive the pages that it describes.
      resumePoint.remove();
      before = Map.of();
    }
    csv.restore(before.get(COLUMNS));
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
    if (form == Form.CSV) {
      complete = file.resolveSibling(file.getFileName() + ".rows");
      try (OutputStream out = Files.newOutputStream(complete)) {
        CsvSpool.convert(part, csv, isGzip ? Export::gzip : UnaryOperator.identity(), out);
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
    if (bytes == 0) {
      // Even a gzip file without items needs a member.
      append(out, encoded((form == Form.ARRAY ? "[" : "").getBytes(US_ASCII)));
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
      append(out, encoded("\n]\n".getBytes(US_ASCII)));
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

  private byte[] encoded(byte[] text) {
    return compressesPages ? gzip(text) : text;
  }

  /// The default level would take longer than the rest of the export.
  private static byte[] gzip(byte[] text) {
    ByteArrayOutputStream member = new ByteArrayOutputStream(text.length / 2);
    try (OutputStream out =
        new GZIPOutputStream(member, 1 << 16) {
          {
            def.setLevel(Deflater.BEST_SPEED);
          }
        }) {
      out.write(text);
    } catch (IOException e) {
      throw new IllegalStateException("cannot write to memory", e);
    }
    return member.toByteArray();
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
        if (form == Form.ARRAY && progress.items().get() > 0 && page.items > 0) {
          append(out, encoded(new byte[] {','}));
        }
        append(out, page.text);
        progress.items().addAndGet(page.items);
        positions.put(segment, position);
        if (System.nanoTime() - lastCheckpointNanos > CHECKPOINT_INTERVAL.toNanos()) {
          checkpoint.save();
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /// @param text the items as they go into the file, but without a comma before the first
  /// @param next the segment's position after them
  @SuppressWarnings("ArrayRecordComponent")
  private record Page(byte[] text, int items, AttributeValue next) {}

  private Page readPage(DynamoClient segmentClient, Map<String, AttributeValue> request)
      throws ClientException, InterruptedException {
    byte[] response = segmentClient.callRaw("Scan", JsonText.bytes(AttributeValue.M.of(request)));
    ByteArrayOutputStream text = new ByteArrayOutputStream(response.length);
    ItemPage page;
    try (JsonRows rows = new JsonRows(form, text)) {
      page =
          ItemPage.read(
              response,
              (item, from, to) -> {
                if (form == Form.CSV) {
                  csv.observe(item.values());
                  CsvSpool.addLine(response, from, to, text);
                } else {
                  rows.add(item);
                }
              });
    }
    return new Page(
        encoded(text.toByteArray()), page.count(), Objects.requireNonNullElse(page.next(), DONE));
  }

  private interface Checkpoint {
    void save() throws IOException;
  }

  private void checkpoint(Path part, ResumePoint resumePoint) throws IOException {
    DurableFiles.sync(part);
    Map<String, AttributeValue> state = new LinkedHashMap<>(positions);
    state.put(BYTES, AttributeValue.N.of(bytes));
    state.put(ITEMS, AttributeValue.N.of(progress.items().get()));
    state.put(COLUMNS, csv.save());
    resumePoint.save(state);
    lastCheckpointNanos = System.nanoTime();
  }
}
