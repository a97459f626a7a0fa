package dev.evenkeel.engine.wal;

import java.io.IOException;

/// Thrown when acknowledged log data is missing or damaged. The one-line message gives the file,
/// the offset, the problem and the remedy.
public final class CorruptLogException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;

  CorruptLogException(String file, long offset, String problem) {
    super(
        "the write-ahead log is corrupt: "
            + file
            + " at offset "
            + offset
            + ": "
            + problem
            + "; if no peers can rebuild the node, restore a backup of its whole data directory"
            + " (nothing was changed)");
    this.file = file;
    this.offset = offset;
  }

  public String file() {
    return file;
  }

  public long offset() {
    return offset;
  }
}
