package dev.evenkeel.platform.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.platform.text.StrictText;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The content of a key file.
///
/// @param all oldest first
/// @param active the key for new objects, if there is one
public record EncryptionKeys(List<EncryptionKey> all, @Nullable EncryptionKey active) {
  public static final EncryptionKeys NONE = new EncryptionKeys(List.of(), null);

  private static final Pattern LINE =
      Pattern.compile("(?i)([0-9a-f]{16})\\h+([a-z0-9+/]{43}=?)(\\h+active)?");

  /// Parses a key file. Errors never quote it.
  ///
  /// @param source names the file in errors
  public static EncryptionKeys parse(String source, byte[] file) throws IOException {
    EncryptionKeys keys = NONE;
    List<String> lines = StrictText.decode(source, file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replaceFirst("#.*", "").strip();
      keys = line.isEmpty() ? keys : keys.plus(line, source + ", line " + (i + 1));
    }
    if (keys.all.isEmpty()) {
      throw new IOException(source + " has no keys; add one with 'evenkeel encryption new-key'");
    }
    return keys;
  }

  private EncryptionKeys plus(String line, String place) throws IOException {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw new IOException(place + ": expected an ID, a key in Base64 and optionally 'active'");
    }
    EncryptionKey key = new EncryptionKey(Base64.getDecoder().decode(parts.group(2)));
    if (!key.id().equalsIgnoreCase(parts.group(1))) {
      throw new IOException(
          place + ": the key does not match its ID; restore the line from a copy");
    }
    if (parts.group(3) != null && active != null) {
      throw new IOException(place + ": only one key can be active");
    }
    return parts.group(3) == null ? plus(key) : plus(key).activating(key);
  }

  public EncryptionKeys plus(EncryptionKey key) {
    return find(key.id()) != null
        ? this
        : new EncryptionKeys(Stream.concat(all.stream(), Stream.of(key)).toList(), active);
  }

  public EncryptionKeys activating(EncryptionKey key) {
    return new EncryptionKeys(all, key);
  }

  public @Nullable EncryptionKey find(String id) {
    return all.stream().filter(key -> key.id().equals(id)).findFirst().orElse(null);
  }

  public boolean isActive(String id) {
    return active != null && active.id().equals(id);
  }

  public byte[] toFile() {
    return all.stream()
        .map(key -> key.line() + (isActive(key.id()) ? " active\n" : "\n"))
        .collect(
            Collectors.joining(
                "",
                "# Evenkeel encryption keys. Keep a copy: without it, the archive cannot be restored.\n",
                ""))
        .getBytes(UTF_8);
  }

  /// Returns an object unchanged if it is not encrypted.
  public byte[] decrypt(String name, byte[] object) throws IOException {
    @Nullable String id = EncryptionKey.idIn(name, object);
    return id == null ? object : require(id, name).decrypt(name, object);
  }

  public EncryptionKey require(String id, String subject) throws MissingKeyException {
    return Optional.ofNullable(find(id)).orElseThrow(() -> new MissingKeyException(subject, id));
  }
}
