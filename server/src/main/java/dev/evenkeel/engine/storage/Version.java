package dev.evenkeel.engine.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import org.jspecify.annotations.Nullable;

/// One version of a key in a [MemoryItemStore], linked to the version that it replaced. Immutable,
/// so a reader can follow the chain even while a writer prunes it.
final class Version {
  /// The sequence number of the batch that wrote this version.
  private final long sequence;

  /// Null if the key was deleted.
  private final byte @Nullable [] value;

  private final @Nullable Version older;

  Version(long sequence, byte @Nullable [] value, @Nullable Version older) {
    this.sequence = sequence;
    this.value = value;
    this.older = older;
  }

  long sequence() {
    return sequence;
  }

  byte @Nullable [] value() {
    return value;
  }

  /// Returns the value that a reader at `sequence` sees in the chain, or null.
  static byte @Nullable [] visible(@Nullable Version newest, long sequence) {
    Version version = newest;
    while (version != null && version.sequence > sequence) {
      version = version.older;
    }
    return version == null ? null : version.value;
  }

  /// Returns the chain without the versions that are invisible both to readers at `visible` or
  /// later and to the open `cursors`. Returns null if no version remains.
  static @Nullable Version pruned(
      @Nullable Version newest, long visible, NavigableSet<Long> cursors) {
    List<Version> seen = new ArrayList<>();
    long replacedAt = Long.MAX_VALUE;
    for (Version version = newest; version != null; version = version.older) {
      if (version.isSeen(replacedAt, visible, cursors)) {
        seen.add(version);
      }
      replacedAt = version.sequence;
    }
    Version chain = null;
    for (Version version : seen.reversed()) {
      if (chain != null || version.value != null) {
        chain =
            version.older == chain ? version : new Version(version.sequence, version.value, chain);
      }
    }
    return chain;
  }

  private boolean isSeen(long replacedAt, long visible, NavigableSet<Long> cursors) {
    if (replacedAt > visible) {
      return true;
    }
    Long cursor = cursors.ceiling(sequence);
    return cursor != null && cursor < replacedAt;
  }

  /// Whether the chain consists of a single live value, so that closing a cursor cannot shorten it.
  boolean isSingle() {
    return older == null && value != null;
  }
}
