package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The changes that advance a global index from one position of a base table partition to another.
///
/// @param base the base table partition
/// @param from a position up to which the sender has nothing left to send; the batch has no effect
///   if the index is beyond it
/// @param to the position of the index afterwards
/// @param changes at most one change per key
/// @param size the change in the index's entry count and size
/// @param children in the last batch of a split base partition, its children; the index follows
///   them starting at `to`
public record IndexBatch(
    long base,
    IndexPosition from,
    IndexPosition to,
    List<Change> changes,
    Size size,
    List<Long> children) {
  public IndexBatch {
    changes = List.copyOf(changes);
    children = List.copyOf(children);
  }

  public IndexBatch(
      long base, IndexPosition from, IndexPosition to, List<Change> changes, Size size) {
    this(base, from, to, changes, size, List.of());
  }

  /// Returns a batch that changes only the position.
  public static IndexBatch empty(long base, IndexPosition from, IndexPosition to) {
    return new IndexBatch(base, from, to, List.of(), Size.NONE);
  }

  /// Returns a copy that is marked as the base partition's last batch.
  public IndexBatch last(IndexPosition end, List<Long> successors) {
    return new IndexBatch(base, from, end, changes, size, successors);
  }

  /// @param key the key of the index entry
  /// @param item the encoded entry, or null to delete it
  @SuppressWarnings("ArrayRecordComponent")
  public record Change(Bytes key, byte @Nullable [] item) {}

  /// @param bytes the size according to AWS's rules
  public record Size(long entries, long bytes) {
    public static final Size NONE = new Size(0, 0);

    /// Returns this size adjusted for the change of one entry.
    public Size plus(@Nullable GlobalIndexEntry before, @Nullable GlobalIndexEntry after) {
      return new Size(
          entries + (after == null ? 0 : 1) - (before == null ? 0 : 1),
          bytes
              + (after == null ? 0 : after.item().size())
              - (before == null ? 0 : before.item().size()));
    }
  }
}
