package dev.evenkeel.service.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.zip.CRC32C;

/// All objects of one timeline, for its deletion. Methods block.
public record TimelineObjects(ObjectStore objects, String id) {
  /// @param writtenMicros when the last journal object was written, by the writer's clock; 0 if
  ///   there is none
  /// @param checksum changes when an object is added or deleted
  public record Summary(long count, long writtenMicros, long checksum) {}

  /// Returns the IDs of all timelines that have objects.
  public static List<String> ids(ObjectStore objects) throws IOException {
    return Listing.timelines(objects);
  }

  public Summary summarize() throws IOException {
    String journals = new ArchiveLayout(id).journals();
    CRC32C names = new CRC32C();
    long count = 0;
    long written = 0;
    for (List<String> page = objects.list(directory(), "");
        !page.isEmpty();
        page = objects.list(directory(), page.getLast())) {
      for (String name : page) {
        count++;
        names.update(name.getBytes(UTF_8));
        long[] numbers = ArchiveLayout.numbers("", name.substring(name.lastIndexOf('/') + 1));
        if (name.startsWith(journals) && numbers.length > 0) {
          written = Math.max(written, numbers[0]);
        }
      }
    }
    return new Summary(count, written, names.getValue());
  }

  /// An interrupted deletion must not leave an older state that looks complete. The catalogue goes
  /// first, and its log from the oldest batch on, so that what remains cannot be restored.
  public void delete() throws IOException {
    ArchiveLayout layout = new ArchiveLayout(id);
    objects.deleteAll(layout.snapshots(SystemPartition.ID));
    objects.deleteAll(layout.log(SystemPartition.ID));
    objects.deleteAll(layout.journals());
    objects.deleteAll(directory());
  }

  private String directory() {
    return ArchiveLayout.REGIONS + id + "/";
  }
}
