package dev.evenkeel.service.transfer;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.service.archive.ChunkedObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The rejected lines of imports, which are kept in the archive as numbered pages for each share.
/// Methods block.
public record ImportErrors(ObjectStore archive) {
  static final int PAGE_ERRORS = 1_000;

  /// @param line counted from 1
  public record Rejection(String key, long line, String reason) {
    byte[] encode() {
      return new WireWriter(key.length() + reason.length())
          .text(key)
          .int64(line)
          .text(reason)
          .finish();
    }
  }

  /// @param next continues the listing; empty at the end
  public record Page(List<Rejection> rejections, String next) {}

  static String directory(String id) {
    return "imports/" + id + "/";
  }

  static String directory(String id, int share) {
    return directory(id) + String.format(Locale.ROOT, "%03d", share);
  }

  /// @param after the previous page's `next`, or empty
  public Page page(String id, String after) throws IOException {
    List<String> names = archive.list(directory(id), directory(id) + after);
    List<Rejection> rejections = new ArrayList<>();
    if (!names.isEmpty()) {
      String name = names.getFirst();
      int slash = name.lastIndexOf('/');
      for (byte[] encoded :
          ChunkedObject.read(
              archive, name.substring(0, slash), Integer.parseInt(name.substring(slash + 1)))) {
        WireReader in = new WireReader(encoded);
        rejections.add(new Rejection(in.text(), in.int64(), in.text()));
      }
    }
    return new Page(
        rejections, names.size() < 2 ? "" : names.getFirst().substring(directory(id).length()));
  }
}
