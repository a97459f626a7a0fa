package dev.evenkeel.replication.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores and reads the log positions at which a partition's streams were enabled and disabled.
public final class StreamBounds {
  private StreamBounds() {}

  /// Adds the mutations that switch from one stream to another. Null means no stream.
  static void change(
      long group,
      @Nullable StreamSettings from,
      @Nullable StreamSettings to,
      List<Command.Mutation> mutations) {
    if (from != null && (to == null || !to.label().equals(from.label()))) {
      byte[] key = StoredKeys.streamBound(group, from.label(), true);
      mutations.add(new Command.Mutation.Stamp(key, new byte[0]));
    }
    if (to != null && (from == null || !to.label().equals(from.label()))) {
      byte[] key = StoredKeys.streamBound(group, to.label(), false);
      mutations.add(new Command.Mutation.Stamp(key, to.view().name().getBytes(UTF_8)));
    }
  }

  /// Adds the mutations that delete the streams that ended at or before a position.
  static void trim(
      long group, ItemStore store, ChangePosition upTo, List<Command.Mutation> mutations)
      throws IOException {
    for (StreamSpan span : all(group, store)) {
      if (span.end() != null && span.end().slot() <= upTo.slot()) {
        for (boolean end : new boolean[] {false, true}) {
          mutations.add(
              new Command.Mutation.Delete(
                  StoredKeys.streamBound(group, span.settings().label(), end)));
        }
      }
    }
  }

  /// Returns all streams of the partition, ordered by label. Blocks on disk I/O.
  public static List<StreamSpan> all(long group, ItemStore store) throws IOException {
    List<StreamSpan> spans = new ArrayList<>();
    StoredKeys.Range range = StoredKeys.all(group, StoredKeys.Kind.STREAM);
    try (Cursor cursor = store.scan(range.from(), range.to(), false)) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        ByteBuffer value = ByteBuffer.wrap(cursor.value());
        StreamSpan.Bound bound = new StreamSpan.Bound(value.getLong(), value.getLong());
        if (key[key.length - 1] == 0) {
          int labelAt = range.from().length;
          String label = new String(key, labelAt, key.length - labelAt - 2, UTF_8);
          StreamSettings.View view = StreamSettings.View.valueOf(UTF_8.decode(value).toString());
          spans.add(new StreamSpan(new StreamSettings(label, view), bound, null));
        } else {
          // A stream's end key sorts directly after its start key.
          spans.add(spans.removeLast().ended(bound));
        }
      }
    }
    return spans;
  }
}
