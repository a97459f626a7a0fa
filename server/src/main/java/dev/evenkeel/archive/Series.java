package dev.evenkeel.archive;

import dev.evenkeel.environment.ObjectStore;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Records that are too many for one object, as numbered objects of a folder. What was written is
/// deleted again unless it is finished: else a store that is nearly full would be filled by
/// attempts. One thread at a time; blocks.
final class Series implements Closeable {
  /// Before compression; what goes beyond it is the last of an object.
  private static final int OBJECT_BYTES = 4 << 20;

  private final Outlet archive;
  private final String folder;
  private Records records = new Records();
  private int objects;
  private boolean isFinished;

  /// @param folder without a slash at its end; nobody else writes there
  Series(Outlet archive, String folder) {
    this.archive = archive;
    this.folder = folder;
  }

  /// @param together go into the same object
  void add(byte[]... together) throws IOException {
    for (byte[] record : together) {
      records.add(record);
    }
    if (records.bytes() >= OBJECT_BYTES) {
      write();
    }
  }

  private void write() throws IOException {
    records.write(archive, name(folder, objects++));
    records = new Records();
  }

  /// @return how many objects there are
  int finish() throws IOException {
    if (records.bytes() > 0) {
      write();
    }
    isFinished = true;
    return objects;
  }

  @Override
  public void close() throws IOException {
    if (!isFinished) {
      archive.objects().deleteAll(folder + "/");
    }
  }

  /// @throws IOException when that object is missing or damaged
  static List<byte[]> read(ObjectStore archive, String folder, int object) throws IOException {
    return Records.read(archive, name(folder, object));
  }

  private static String name(String folder, int object) {
    return folder + "/" + String.format(Locale.ROOT, "%06d", object);
  }
}
