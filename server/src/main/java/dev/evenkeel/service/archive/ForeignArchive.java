package dev.evenkeel.service.archive;

import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A read-only view of another cluster's archive, or of a copy of one. A copy receives its objects
/// in any order, so a manifest does not prove that its snapshot is complete. This view lists only
/// the snapshots that are.
///
/// @param objects the archive as it is stored
public record ForeignArchive(ObjectStore objects, Keys keys) implements ObjectStore {
  private static final Pattern SNAPSHOTS =
      Pattern.compile(ArchiveLayout.REGIONS + "([^/]+)/snapshots/([0-9a-f]{16})/");

  /// Supplies the archive's keys. May block.
  public interface Keys {
    EncryptionKeys load() throws IOException;
  }

  @Override
  public byte @Nullable [] get(String name) throws IOException {
    byte @Nullable [] object = objects.get(name);
    @Nullable String id = object == null ? null : EncryptionKey.idIn(name, object);
    if (object == null || id == null) {
      return object;
    }
    EncryptionKeys all = keys.load();
    if (all.find(id) == null) {
      throw new IOException(
          "the source is encrypted with key "
              + id
              + ", which is missing from --restore-sources-keys");
    }
    return all.decrypt(name, object);
  }

  @Override
  public List<String> list(String prefix, String after) throws IOException {
    Matcher directory = SNAPSHOTS.matcher(prefix);
    if (!directory.matches()) {
      return objects.list(prefix, after);
    }
    ArchiveLayout layout = new ArchiveLayout(directory.group(1));
    long group = HexFormat.fromHexDigitsToLong(directory.group(2));
    List<String> names = new ArrayList<>();
    for (PartitionSnapshot snapshot : new ArchivedGroup(objects, layout, group).snapshots()) {
      String name = snapshot.name(layout, group);
      if (name.compareTo(after) > 0
          && names.size() < LISTED_MAX
          && isComplete(snapshot, layout, group)) {
        names.add(name);
      }
    }
    return names;
  }

  private boolean isComplete(PartitionSnapshot snapshot, ArchiveLayout layout, long group)
      throws IOException {
    try {
      ChunkedObject.check(
          this,
          snapshot.pairs(layout, group),
          snapshot.manifest(this, layout, group).objects(),
          _ -> false);
      return true;
    } catch (DamagedObjectException _) {
      return false;
    }
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    throw readOnly();
  }

  @Override
  public void delete(List<String> names) throws IOException {
    throw readOnly();
  }

  @Override
  public void deleteAll(String prefix) throws IOException {
    throw readOnly();
  }

  private static IOException readOnly() {
    return new IOException("the archive of another cluster is read-only");
  }
}
