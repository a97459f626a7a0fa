package dev.evenkeel.tools.transfer;

import java.util.concurrent.atomic.AtomicLong;

/// The progress of an import or export. Thread-safe.
///
/// @param items the number of items transferred
/// @param bytes the bytes of the file read or written so far
/// @param totalBytes the size of the whole file, or 0 if it is unknown
public record TransferProgress(AtomicLong items, AtomicLong bytes, AtomicLong totalBytes) {
  public TransferProgress() {
    this(new AtomicLong(), new AtomicLong(), new AtomicLong());
  }
}
