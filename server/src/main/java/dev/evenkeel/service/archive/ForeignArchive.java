package dev.evenkeel.service.archive;

import dev.evenkeel.platform.encryption.EncryptionKey;
import dev.evenkeel.platform.encryption.EncryptionKeys;
import dev.evenkeel.platform.encryption.MissingKeyException;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A read-only view of another cluster's archive, or of a copy of one.
///
/// @param objects the archive as it is stored
public record ForeignArchive(ObjectStore objects, Keys keys) implements ObjectStore {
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
      throw new MissingKeyException("the source", id, "--restore-sources-keys");
    }
    return all.decrypt(name, object);
  }

  @Override
  public List<String> list(String prefix, String after) throws IOException {
    return objects.list(prefix, after);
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
