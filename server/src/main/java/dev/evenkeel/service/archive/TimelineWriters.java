package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.List;

/// Lists the [WriterClaim]s of a timeline.
public final class TimelineWriters {
  private TimelineWriters() {}

  /// Returns their names. Blocks.
  public static List<String> in(ObjectStore objects, String timeline) throws IOException {
    return Listing.numbers(objects, new ArchiveLayout(timeline).writers(), 2).stream()
        .map(ArchiveLayout::joined)
        .toList();
  }
}
