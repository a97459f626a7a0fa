package dev.evenkeel.transfer;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Imports a file into a table.
///
/// Every few seconds, it waits for all pending requests and saves its position in a [Bookmark]. A
/// resumed import rewrites the last few seconds of items in the same order, which is harmless.
public final class Import {
  private static final Duration BETWEEN_MARKS = Duration.ofSeconds(2);
  private static final String ITEMS = "items";
  private static final String REFUSED = "refused";
  private static final String REFUSED_BYTES = "refusedBytes";

  private final DynamoClient client;
  private final TableShape table;
  private final Duration patience;
  private final Listener listener;
  private final Duration betweenMarks;
  private final RepeatedKeys keys = new RepeatedKeys();
  private long entries;
  private long repeated;

  /// Receives events during an import.
  public interface Listener {
    /// Reports the detected file format.
    void begins(String note);

    /// Reports that the import resumes an earlier run.
    ///
    /// @param items the number of items already processed
    void goesOn(long items);

    /// Reports a rejected entry. May be called from any thread.
    void refused(long line, String reason);

    /// Reports input that was changed or left out without being rejected.
    void warn(String warning);
  }

  /// The result of an import.
  ///
  /// @param items the number of items read, including rejected ones
  /// @param refused the number of rejected items
  /// @param repeated a lower bound on the number of items that replaced an earlier one with the
  ///     same key
  /// @param refusals the file of rejected items, or null if there are none
  public record Outcome(long items, long refused, long repeated, @Nullable Path refusals) {}

  /// @param patience how long to retry after throttling or a lost connection
  public Import(DynamoClient client, TableShape table, Duration patience, Listener listener) {
    this(client, table, patience, listener, BETWEEN_MARKS);
  }

  Import(
      DynamoClient client,
      TableShape table,
      Duration patience,
      Listener listener,
      Duration betweenMarks) {
    this.betweenMarks = betweenMarks;
    this.client = client;
    this.table = table;
    this.patience = patience;
    this.listener = listener;
  }

  /// @param isResumable whether the file persists and its directory is writable
  /// @throws TextFault if the file cannot be parsed as items
  /// @throws CallFailure if a request fails permanently; items already written remain in the table
  public Outcome run(Path file, ReadingOptions options, boolean isResumable, Tally tally)
      throws IOException, TextFault, CallFailure, InterruptedException {
    ItemFile opened = new ItemFile(file, options, tally.bytes());
    tally.bytesAll().set(Files.size(file));
    Bookmark bookmark = new Bookmark(file, job(file, options));
    Map<String, AttributeValue> before = isResumable ? bookmark.read() : Map.of();
    try (ItemSource source = opened.items(table, options);
        Refusals refusals =
            new Refusals(
                source,
                refused(file, source.ending()),
                listener,
                Answers.number(before.get(REFUSED)),
                Answers.number(before.get(REFUSED_BYTES)));
        BatchWriter writer =
            new BatchWriter(client, table.name(), patience, tally, refusals::add)) {
      listener.begins(source.note() + opened.encodingNote());
      skip(source, Answers.number(before.get(ITEMS)));
      long mark = System.nanoTime();
      for (Entry entry = next(source, writer); entry != null; entry = next(source, writer)) {
        entries++;
        take(entry, writer, refusals);
        if (isResumable && System.nanoTime() - mark >= betweenMarks.toNanos()) {
          writer.drain();
          bookmark.keep(state(refusals));
          mark = System.nanoTime();
        }
      }
      writer.drain();
      bookmark.remove();
      source.warnings().forEach(listener::warn);
      return new Outcome(
          entries, refusals.count(), repeated, refusals.count() == 0 ? null : refusals.file());
    }
  }

  /// If the rest of the file is unreadable, finishes the pending writes and reports how far it got.
  private @Nullable Entry next(ItemSource source, BatchWriter writer)
      throws IOException, TextFault, CallFailure, InterruptedException {
    try {
      return source.next();
    } catch (TextFault fault) {
      writer.drain();
      source.warnings().forEach(listener::warn);
      throw new TextFault(
          fault.reason()
              + "; the import stopped after "
              + entries
              + (entries == 1 ? " item" : " items"));
    }
  }

  private void skip(ItemSource source, long done) throws IOException, TextFault {
    while (entries < done && source.next() != null) {
      entries++;
    }
    if (done > 0) {
      listener.goesOn(entries);
    }
  }

  private void take(Entry entry, BatchWriter writer, Refusals refusals)
      throws CallFailure, InterruptedException {
    if (entry.item() == null) {
      refusals.add(entry, entry.problem());
      return;
    }
    long bytes = SizeLimits.bytesMin(entry.item());
    if (bytes > Limits.ITEM_BYTES_MAX) {
      refusals.add(entry, SizeLimits.TOO_LARGE);
      return;
    }
    try {
      String key = KeyText.of(entry.item(), table);
      repeated += keys.isRepeated(key) ? 1 : 0;
      writer.add(entry, key, bytes);
    } catch (TextFault fault) {
      refusals.add(entry, fault.reason());
    }
  }

  private Map<String, AttributeValue> state(Refusals refusals) {
    return Map.of(
        ITEMS, AttributeValue.N.of(entries),
        REFUSED, AttributeValue.N.of(refusals.count()),
        REFUSED_BYTES, AttributeValue.N.of(refusals.bytes()));
  }

  /// Identifies the import for resuming. A modified file or different options make it a different
  /// job.
  private String job(Path file, ReadingOptions options) throws IOException {
    return "import into "
        + table.name()
        + " at "
        + client.target().endpoint()
        + ", "
        + Files.size(file)
        + " bytes of "
        + Files.getLastModifiedTime(file)
        + ", "
        + options;
  }

  /// `places.csv` → `places.refused.csv`. Never the name of the input, which is still being read.
  private static Path refused(Path file, String ending) {
    String name = String.valueOf(file.getFileName()).replaceFirst("(?i)\\.gz$", "");
    int dot = name.lastIndexOf('.');
    return file.resolveSibling((dot <= 0 ? name : name.substring(0, dot)) + ".refused." + ending);
  }
}
