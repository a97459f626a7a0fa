package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.service.archive.ChunkedObject;
import dev.evenkeel.service.archive.PackedRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Items of one key range in key order, stored in the archive.
///
/// @param range the index of the range
/// @param bytes the size of the items
record Run(int range, String directory, int chunks, long items, long bytes) {
  private static final int BYTES_TYPICAL = 80;

  /// An item with its stored key.
  @SuppressWarnings("ArrayRecordComponent")
  record Keyed(byte[] key, BinaryItem item) implements Comparable<Keyed> {
    static Keyed of(TableSchema table, BinaryItem item) {
      return new Keyed(
          ItemWrite.of(table, item, ItemWrite.Change.Check.INSTANCE).storedKey(), item);
    }

    @Override
    public int compareTo(Keyed other) {
      return Arrays.compareUnsigned(key, other.key);
    }
  }

  /// Supplies items in key order.
  interface Source {
    /// Returns null at the end.
    @Nullable Keyed next() throws IOException;
  }

  /// Writes a run that has the last item of each key. Blocks.
  ///
  /// @param number distinguishes the runs of one attempt
  static Run write(Share share, int range, int number, Source source) throws IOException {
    String directory = share.temporary("run-" + Long.toHexString(share.nonce()) + "-" + number);
    long items = 0;
    long bytes = 0;
    try (ChunkedObject chunks = share.create(directory)) {
      @Nullable Keyed next = source.next();
      while (next != null) {
        share.charge(next.item.bytes().length);
        Keyed current = next;
        next = source.next();
        if (next == null || next.compareTo(current) != 0) {
          chunks.add(current.item.bytes());
          items++;
          bytes += current.item.size();
        }
      }
      return new Run(range, directory, chunks.finish(), items, bytes);
    }
  }

  /// Returns the items of several runs in key order. Equal keys keep the order of their runs. Holds
  /// one chunk of each run in memory.
  static Source merged(Share share, List<Run> runs) throws IOException {
    List<Source> sources = runs.stream().map(run -> run.open(share)).toList();
    List<@Nullable Keyed> heads = new ArrayList<>();
    for (Source source : sources) {
      heads.add(source.next());
    }
    return () -> {
      @Nullable Keyed lowest = null;
      int from = 0;
      for (int i = 0; i < heads.size(); i++) {
        @Nullable Keyed head = heads.get(i);
        if (head != null && (lowest == null || head.compareTo(lowest) < 0)) {
          lowest = head;
          from = i;
        }
      }
      if (lowest != null) {
        heads.set(from, sources.get(from).next());
      }
      return lowest;
    };
  }

  private Source open(Share share) {
    return new Source() {
      private @Nullable PackedRecords chunk;
      private int unread;

      @Override
      public @Nullable Keyed next() throws IOException {
        byte @Nullable [] item = chunk == null ? null : chunk.poll();
        if (item == null && unread < chunks) {
          chunk =
              ChunkedObject.readPacked(
                  share.archive().objects(), directory, unread++, share.pace()::yieldAfter);
          item = chunk.poll();
        }
        return item == null
            ? null
            : Keyed.of(share.backup().table().schema(), BinaryItem.wrap(item));
      }
    };
  }

  byte[] encode() {
    return new WireWriter(BYTES_TYPICAL)
        .varint(range)
        .text(directory)
        .varint(chunks)
        .int64(items)
        .int64(bytes)
        .finish();
  }

  static Run decode(byte[] encoded) throws IOException {
    WireReader in = new WireReader(encoded);
    return new Run(in.varint(), in.text(), in.varint(), in.int64(), in.int64());
  }
}
