package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.data.codec.BinaryItem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the log entries of one request, starting a new entry whenever one is full.
final class Entries {
  private final List<Verdict.Entry> all = new ArrayList<>(1);
  private final long micros;
  private CommandBuilder builder;

  /// @param micros the commit time of the first entry
  Entries(CommandBuilder first, long micros) {
    this.builder = first;
    this.micros = micros;
  }

  /// Returns the builder for the entry that the next change belongs to.
  ///
  /// @param bytesMax the most that the change adds
  CommandBuilder next(long bytesMax) {
    if (isFull(builder, bytesMax)) {
      all.add(builder.entry(micros()));
      builder = builder.next();
    }
    return builder;
  }

  /// Whether a change of at most this size needs a new entry.
  static boolean isFull(CommandBuilder builder, long bytesMax) {
    long room = Math.min(Request.BATCH_BYTES, CommandBuilder.BYTES_MAX - bytesMax);
    return !builder.isEmpty() && builder.bytes() >= room;
  }

  /// Returns the builder for a write that replaces `before`.
  CommandBuilder next(ItemWrite write, @Nullable BinaryItem before) {
    return next(CommandBuilder.bytesMax(write, before, write.bytes()));
  }

  /// Returns the commit time of the entry that is being built.
  long micros() {
    return micros + all.size();
  }

  boolean isEmpty() {
    return all.isEmpty() && builder.isEmpty();
  }

  List<Verdict.Entry> finish() {
    all.add(builder.entry(micros()));
    return all;
  }
}
