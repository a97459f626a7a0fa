package dev.evenkeel.cluster.catalogue;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The checkpoint of a bulk put. Its records are numbered from 0 across all objects, and
/// `Counts.items` is the number of the first one that may still have to be written.
///
/// @param serial see `BulkPosition`; 0 until the objects are listed
/// @param listing identifies the list of objects in the archive
/// @param object the position in that list of the object with the first open record
/// @param index the position of that record in its object
/// @param failed the later records that are reported as not written, ascending
/// @param result how the bulk put ends once the partitions reject its writes; null until then
public record BulkProgress(
    long serial,
    long listing,
    long totalBytes,
    int object,
    long index,
    List<Long> failed,
    TransferState.@Nullable End result) {
  public static final BulkProgress NONE = listed(0, 0, 0);

  public static BulkProgress listed(long serial, long listing, long totalBytes) {
    return new BulkProgress(serial, listing, totalBytes, 0, 0, List.of(), null);
  }

  public BulkProgress at(int nextObject, long nextIndex, List<Long> nextFailed) {
    return new BulkProgress(serial, listing, totalBytes, nextObject, nextIndex, nextFailed, result);
  }

  BulkProgress with(TransferState.End next) {
    return new BulkProgress(serial, listing, totalBytes, object, index, failed, next);
  }

  public boolean isCancelled() {
    return result != null && result.status() == TransferState.Status.CANCELLED;
  }
}
