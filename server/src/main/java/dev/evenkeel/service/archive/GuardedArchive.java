package dev.evenkeel.service.archive;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.environment.StoreFullException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An archive that fails as in an outage unless it is the cluster's; see [ArchiveGuard].
///
/// A directory can be unmounted at any moment. Its mount point then accepts objects that nobody
/// will find, and shows all others as missing. A change or an absence therefore counts only if the
/// marker is still there afterwards.
public record GuardedArchive(ObjectStore objects, ArchiveGuard guard) implements ObjectStore {
  @Override
  public void put(String name, byte[] content) throws IOException {
    guard.requireAdmission();
    objects.put(name, content);
    guard.requireMarker();
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    beforeRead();
    byte @Nullable [] content = objects.get(name);
    if (content == null) {
      guard.requireMarker();
    }
    return content;
  }

  @Override
  public List<String> list(String prefix, String after) throws IOException {
    beforeRead();
    List<String> names = objects.list(prefix, after);
    if (names.isEmpty()) {
      guard.requireMarker();
    }
    return names;
  }

  @Override
  public void delete(List<String> names) throws IOException {
    requireAdmissionUnlessFull();
    objects.delete(names);
  }

  @Override
  public void deleteAll(String prefix) throws IOException {
    requireAdmissionUnlessFull();
    objects.deleteAll(prefix);
  }

  /// A new cluster reads the archive of a lost one before most of its nodes have started.
  private void beforeRead() throws IOException {
    if (guard.hasAdopted()) {
      requireAdmissionUnlessFull();
    }
  }

  /// A full archive has no room for a probe, but restores and deletions must still work.
  private void requireAdmissionUnlessFull() throws IOException {
    try {
      guard.requireAdmission();
    } catch (StoreFullException _) {
      guard.requireMarker();
    }
  }
}
