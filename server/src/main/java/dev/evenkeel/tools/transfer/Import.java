package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/// Imports a file into a table.
///
/// Every few seconds, it waits for all pending requests and saves its position in a [ResumePoint].
/// A resumed import rewrites the last few seconds of items in the same order, which is harmless.
public final class Import {
  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(2);
  private static final String ITEMS = "items";
  private static final String REFUSED = "refused";
  private static final String REFUSED_BYTES = "refusedBytes";

  private final DynamoClient client;
  private final TableShape table;
  private final Duration retryTimeout;
  private final Listener listener;
  private final Duration checkpointInterval;
  private final RepeatedKeys keys = new RepeatedKeys();
  private long entries;
  private long repeated;

  /// Receives events during an import.
  public interface Listener {
    /// Reports the detected file format.
    void onStart(String note);

    /// Reports that the import resumes an earlier run.
    ///
    /// @param items the number of items already processed
    void onResume(long items);

    /// Reports a rejected entry. May be called from any thread.
    void onRejected(long line, String reason);

    /// Reports input that was not stored letter for letter.
    void warn(String warning);
  }

  /// Where an import begins. The table may have changed since an interruption, so only the user can
  /// decide to resume.
  public enum Start {
    /// At the first item, without recording the progress.
    UNRECORDED,
    /// At the first item.
    BEGINNING,
    /// Where an earlier run of the same import was interrupted, if there was one.
    RESUME_POINT
  }

  /// The result of an import.
  ///
  /// @param items the number of items read, including rejected ones
  /// @param rejected the number of rejected items
  /// @param repeated a lower bound on the number of items that replaced an earlier one with the
  ///   same key
  /// @param rejectFile the file of rejected items, or null if there are none
  public record Outcome(long items, long rejected, long repeated, @Nullable Path rejectFile) {}

  /// @param retryTimeout how long to retry after throttling or a lost connection
  public Import(DynamoClient client, TableShape table, Duration retryTimeout, Listener listener) {
    this(client, table, retryTimeout, listener, CHECKPOINT_INTERVAL);
  }

  Import(
      DynamoClient client,
      TableShape table,
      Duration retryTimeout,
      Listener listener,
      Duration checkpointInterval) {
    this.checkpointInterval = checkpointInterval;
    this.client = client;
    this.table = table;
    this.retryTimeout = retryTimeout;
    this.listener = listener;
  }

  /// @throws SyntaxException before the first write, if the file is malformed or has two readings
  /// @throws ClientException if a request fails permanently; items already written remain in the
  ///   table
  public Outcome run(Path file, ReadingOptions options, Start start, TransferProgress progress)
      throws IOException, SyntaxException, ClientException, InterruptedException {
    boolean isResumable = start != Start.UNRECORDED;
    ItemFile opened = new ItemFile(() -> Files.newInputStream(file), options, progress.bytes());
    progress.totalBytes().set(Files.size(file));
    ResumePoint resumePoint =
        new ResumePoint(file, client, table, isResumable ? job(file, options) : "");
    Map<String, AttributeValue> before =
        start == Start.RESUME_POINT ? resumePoint.read() : Map.of();
    try (ItemSource source = opened.items(table, options);
        RejectFile rejectFile =
            new RejectFile(
                source,
                refused(file, source.rejectFileExtension()),
                listener,
                Responses.number(before.get(REFUSED)),
                Responses.number(before.get(REFUSED_BYTES)));
        BatchWriter writer =
            new BatchWriter(
                BatchWriter.Action.PUT, client, table, retryTimeout, progress, rejectFile::add)) {
      if (isResumable && before.isEmpty()) {
        resumePoint.remove();
      }
      listener.onStart(source.note());
      source.warnings().forEach(listener::warn);
      skip(source, Responses.number(before.get(ITEMS)));
      long lastCheckpointNanos = System.nanoTime();
      for (Entry entry = source.next(); entry != null; entry = source.next()) {
        entries++;
        importEntry(entry, writer, rejectFile);
        if (isResumable
            && System.nanoTime() - lastCheckpointNanos >= checkpointInterval.toNanos()) {
          writer.drain();
          rejectFile.sync();
          resumePoint.save(state(rejectFile));
          lastCheckpointNanos = System.nanoTime();
        }
      }
      writer.drain();
      table.requireNotRecreated(client.withRetryTimeout(retryTimeout));
      resumePoint.remove();
      return new Outcome(
          entries,
          rejectFile.count(),
          repeated,
          rejectFile.count() == 0 ? null : rejectFile.file());
    }
  }

  private void skip(ItemSource source, long done) throws IOException, SyntaxException {
    while (entries < done && source.next() != null) {
      entries++;
    }
    if (done > 0) {
      listener.onResume(entries);
    }
  }

  private void importEntry(Entry entry, BatchWriter writer, RejectFile rejectFile)
      throws ClientException, InterruptedException {
    try {
      Entry.Valid valid = entry.validate(table);
      repeated += keys.isRepeated(valid.key()) ? 1 : 0;
      writer.add(entry, valid.key(), valid.bytes());
    } catch (SyntaxException error) {
      rejectFile.add(entry, error.reason());
    }
  }

  private Map<String, AttributeValue> state(RejectFile rejectFile) {
    return Map.of(
        ITEMS, AttributeValue.N.of(entries),
        REFUSED, AttributeValue.N.of(rejectFile.count()),
        REFUSED_BYTES, AttributeValue.N.of(rejectFile.bytes()));
  }

  /// Identifies the import for resuming. A modified file or different options make it a different
  /// job. The modification time would not suffice, because copies and archives preserve it.
  private static String job(Path file, ReadingOptions options) throws IOException {
    CRC32C checksum = new CRC32C();
    try (InputStream in = new CheckedInputStream(Files.newInputStream(file), checksum)) {
      long bytes = in.transferTo(OutputStream.nullOutputStream());
      return "import of " + bytes + " bytes with checksum " + checksum.getValue() + ", " + options;
    }
  }

  /// `places.csv` → `places.refused.csv`. Never the name of the input, which is still being read.
  private static Path refused(Path file, String extension) {
    String name = String.valueOf(file.getFileName()).replaceFirst("(?i)\\.gz$", "");
    int dot = name.lastIndexOf('.');
    return file.resolveSibling(
        (dot <= 0 ? name : name.substring(0, dot)) + ".refused." + extension);
  }
}
