package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Table;
import java.io.IOException;
import java.io.InputStream;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Converts items to and from the text formats of exports and imports. Thread-safe.
public interface ItemFormats {
  /// Receives the records of one object.
  interface Sink {
    /// @param line where the record starts, counted from 1
    void accept(long line, BinaryItem item) throws IOException;

    /// Receives an item whose record also has a condition or its placeholders.
    default void accept(long line, BinaryItem item, Transfer.Filter condition) throws IOException {
      reject(line, "only a bulk put accepts a condition; the only member must be \"Item\"");
    }

    void reject(long line, String reason) throws IOException;
  }

  /// The rest of an object cannot be read because of its content.
  final class MalformedException extends IOException {
    private static final long serialVersionUID = 1L;

    public MalformedException(String reason) {
      super(reason);
    }
  }

  /// One record of an incremental export.
  ///
  /// @param micros the time of the item's last write
  record Change(
      BinaryItem key, long micros, @Nullable BinaryItem before, @Nullable BinaryItem after) {}

  /// A record that a bulk put has not written.
  ///
  /// @param source the ARN of its object
  /// @param index its position in the object, from 0
  /// @param error null if its condition was false
  /// @param item null if the record cannot be parsed
  /// @param before the item for which the condition was false, if there was one
  record Failure(
      String source,
      long index,
      @Nullable String error,
      @Nullable BinaryItem item,
      @Nullable BinaryItem before) {}

  /// Returns a line of a bulk put's report, with its line break.
  byte[] line(Failure failure);

  /// Returns a line of a full export, with its line break.
  byte[] line(Transfer.Format format, BinaryItem item);

  byte[] line(Transfer.Format format, Change change);

  /// Returns a line of a manifest, with its line break. Values are strings, longs or null.
  byte[] manifestLine(SequencedMap<String, @Nullable Object> members);

  /// Reads an uncompressed object. Anything that is malformed, including a [MalformedException]
  /// from the stream, goes to the sink.
  void read(Transfer.Import source, Table table, InputStream object, Sink sink) throws IOException;
}
