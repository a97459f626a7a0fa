package dev.evenkeel.frontend.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.JsonRecords;
import dev.evenkeel.data.text.JsonTree;
import dev.evenkeel.data.text.SyntaxException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads and writes `access-keys.json`. The package documentation describes the format.
final class KeyFileFormat {
  private static final int VERSION = 1;

  /// Marks a file with restricted keys. A release that would take them for root keys rejects it.
  private static final int VERSION_WITH_GRANTS = 2;

  private record Header(int version) {}

  private record Content(int version, List<Key> keys, @Nullable Map<String, Long> removed) {}

  private record Key(
      String id,
      long created,
      @Nullable Long changed,
      @Nullable String grant,
      String nonce,
      String secret) {
    static Key seal(AccessKey key, long changed, SecretBox box) {
      SecretBox.Sealed sealed = box.seal(key.secret(), key.id());
      return new Key(
          key.id(),
          key.created().getEpochSecond(),
          changed,
          key.grant() == null ? null : key.grant().toString(),
          Base64.getEncoder().encodeToString(sealed.nonce()),
          Base64.getEncoder().encodeToString(sealed.text()));
    }

    KeyRing.Change open(SecretBox box) throws IOException {
      SecretBox.Sealed sealed;
      try {
        sealed =
            new SecretBox.Sealed(
                Base64.getDecoder().decode(nonce), Base64.getDecoder().decode(secret));
      } catch (IllegalArgumentException e) {
        throw new IOException("invalid Base64 in access key " + id, e);
      }
      AccessKey key =
          new AccessKey(
              id,
              box.open(sealed, id),
              Instant.ofEpochSecond(created),
              grant == null ? null : AccessKey.Grant.parse(grant));
      return changed == null || changed == 0
          ? KeyRing.Change.created(key)
          : new KeyRing.Change(key, changed);
    }
  }

  private KeyFileFormat() {}

  static byte[] format(KeyRing ring, SecretBox box) {
    List<Key> keys = new ArrayList<>();
    Map<String, Long> removed = new LinkedHashMap<>();
    ring.changes()
        .forEach((id, change) -> {
          if (change.key() == null) {
            removed.put(id, change.millis());
          } else {
            keys.add(Key.seal(change.key(), change.millis(), box));
          }
        });
    int version = keys.stream().anyMatch(key -> key.grant != null) ? VERSION_WITH_GRANTS : VERSION;
    return JsonTree.write(new Content(version, keys, removed)).getBytes(UTF_8);
  }

  /// @throws IOException if the content is malformed or a secret cannot be decrypted
  static KeyRing parse(byte[] file, SecretBox box) throws IOException {
    String json = new String(file, UTF_8);
    try {
      int version = JsonRecords.read(Header.class, json).version;
      if (version != VERSION && version != VERSION_WITH_GRANTS) {
        throw new IOException("unsupported format version " + version + " (expected 1 or 2)");
      }
      Content content = JsonRecords.read(Content.class, json);
      Map<String, KeyRing.Change> changes = new LinkedHashMap<>();
      for (Key key : content.keys) {
        changes.put(key.id, key.open(box));
      }
      if (content.removed != null) {
        content.removed.forEach((id, millis) -> changes.put(id, new KeyRing.Change(null, millis)));
      }
      return new KeyRing(changes);
    } catch (SyntaxException e) {
      throw new IOException(e.reason(), e);
    }
  }
}
