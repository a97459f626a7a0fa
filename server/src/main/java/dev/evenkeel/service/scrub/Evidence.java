package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.message.ScrubMessage;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.Disk;
import java.io.IOException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

/// Keeps the data in which a replica differs from the others, before it is rebuilt.
public final class Evidence {
  /// The directory for evidence within a node's directory.
  public static final String DIRECTORY = "evidence";

  private static final System.Logger LOGGER = System.getLogger(Evidence.class.getName());
  private static final int CHARS_MAX = 8 << 20;

  private Evidence() {}

  /// See [ScrubMessage.Discard]. A wrong replica is discarded even if the evidence cannot be saved.
  static ScrubMessage.Report saveAndDiscard(ScrubJob job, ScrubMessage.Discard request)
      throws IOException {
    try {
      save(job, request);
    } catch (IOException e) {
      LOGGER.log(
          System.Logger.Level.WARNING,
          "cannot save the evidence of a wrong replica: " + e.getMessage());
    }
    if (!job.replica().scrub().discard(request.slot())) {
      throw new IOException("a later check or a restart has superseded the check of its replicas");
    }
    return new ScrubMessage.Report(
        ScrubMessage.Outcome.REBUILDING, "a replica is being rebuilt", false);
  }

  /// Writes one line per pair, with its key and its value in hexadecimal.
  private static void save(ScrubJob job, ScrubMessage.Discard request) throws IOException {
    Disk disk = job.node().environment().disk();
    String name =
        DIRECTORY + "/partition-" + job.partition().group() + "-slot-" + request.slot() + ".txt";
    if (disk.exists(name)) {
      // A repeated request would replace the wrong data with the rebuilt data.
      return;
    }
    StringBuilder text = new StringBuilder();
    for (StoredKeys.Range range : PartitionKeys.everything(job.partition())) {
      Bytes from = Collections.max(List.of(request.from(), new Bytes(range.from())));
      Bytes to = Collections.min(List.of(request.to(), new Bytes(range.to())));
      if (from.compareTo(to) < 0) {
        try (Cursor cursor = job.replica().store().scanOnce(from.array(), to.array())) {
          while (text.length() < CHARS_MAX && cursor.next()) {
            HexFormat.of().formatHex(text, cursor.key()).append(' ');
            HexFormat.of().formatHex(text, cursor.value()).append('\n');
          }
        }
      }
    }
    disk.createDirectory(DIRECTORY);
    // A partial file would count as saved, and never be completed.
    disk.replace(name, text.toString());
  }
}
