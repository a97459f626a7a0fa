package dev.evenkeel.frontend.auth;

import dev.evenkeel.platform.text.JsonParsers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Reads and writes `access-keys.json`. The package documentation describes the format.
final class KeyFileFormat {
  private static final int VERSION = 1;

  /// Marks a file with restricted keys. A release that would take them for root keys rejects it.
  private static final int VERSION_WITH_GRANTS = 2;

  private static final JsonFactory JSON = new JsonFactory();
  private static final JsonParsers PARSERS = new JsonParsers(options -> options);

  private KeyFileFormat() {}

  static byte[] format(KeyRing ring, SecretBox box) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
      json.writeStartObject();
      boolean hasGrants = ring.keys().values().stream().anyMatch(key -> key.grant() != null);
      json.writeNumberProperty("version", hasGrants ? VERSION_WITH_GRANTS : VERSION);
      json.writeArrayPropertyStart("keys");
      for (KeyRing.Change change : ring.changes().values()) {
        if (change.key() != null) {
          write(change.key(), change.millis(), box, json);
        }
      }
      json.writeEndArray();
      json.writeObjectPropertyStart("removed");
      ring.changes()
          .forEach((id, change) -> {
            if (change.key() == null) {
              json.writeNumberProperty(id, change.millis());
            }
          });
      json.writeEndObject();
      json.writeEndObject();
    }
    return bytes.toByteArray();
  }

  private static void write(AccessKey key, long changed, SecretBox box, JsonGenerator json) {
    SecretBox.Sealed sealed = box.seal(key.secret(), key.id());
    json.writeStartObject();
    json.writeStringProperty("id", key.id());
    json.writeNumberProperty("created", key.created().getEpochSecond());
    json.writeNumberProperty("changed", changed);
    if (key.grant() != null) {
      json.writeStringProperty("grant", key.grant().toString());
    }
    json.writeBinaryProperty("nonce", sealed.nonce());
    json.writeBinaryProperty("secret", sealed.text());
    json.writeEndObject();
  }

  /// @throws IOException if the content is malformed or a secret cannot be decrypted
  static KeyRing parse(byte[] content, SecretBox box) throws IOException {
    try (JsonParser json = PARSERS.open(content)) {
      require(json.nextToken() == JsonToken.START_OBJECT, "expected a JSON object");
      Map<String, KeyRing.Change> changes = new LinkedHashMap<>();
      boolean hasKeys = false;
      int version = 0;
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = json.currentName();
        json.nextToken();
        switch (name) {
          case "version" -> version = json.getIntValue();
          case "keys" -> {
            hasKeys = true;
            readKeys(json, box, changes);
          }
          case "removed" -> readRemoved(json, changes);
          default -> json.skipChildren();
        }
      }
      require(
          version == VERSION || version == VERSION_WITH_GRANTS,
          "unsupported format version " + version + " (expected 1 or 2)");
      require(hasKeys, "'keys' is missing");
      return new KeyRing(changes);
    } catch (JacksonException e) {
      throw new IOException("invalid JSON: " + e.getOriginalMessage(), e);
    }
  }

  private static void readKeys(JsonParser json, SecretBox box, Map<String, KeyRing.Change> changes)
      throws IOException {
    require(json.currentToken() == JsonToken.START_ARRAY, "'keys' must be an array");
    while (json.nextToken() == JsonToken.START_OBJECT) {
      KeyRing.Change change = readKey(json, box);
      changes.put(required(change.key(), "secret").id(), change);
    }
  }

  private static void readRemoved(JsonParser json, Map<String, KeyRing.Change> changes)
      throws IOException {
    require(json.currentToken() == JsonToken.START_OBJECT, "'removed' must be an object");
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String id = json.currentName();
      json.nextToken();
      changes.put(id, new KeyRing.Change(null, json.getLongValue()));
    }
  }

  private static KeyRing.Change readKey(JsonParser json, SecretBox box) throws IOException {
    String id = null;
    long created = 0;
    long changed = 0;
    byte[] nonce = null;
    byte[] secret = null;
    AccessKey.Grant grant = null;
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String name = json.currentName();
      json.nextToken();
      switch (name) {
        case "id" -> id = json.getString();
        case "created" -> created = json.getLongValue();
        case "changed" -> changed = json.getLongValue();
        case "grant" -> grant = AccessKey.Grant.parse(json.getString());
        case "nonce" -> nonce = json.getBinaryValue();
        case "secret" -> secret = json.getBinaryValue();
        default -> json.skipChildren();
      }
    }
    String owner = required(id, "id");
    SecretBox.Sealed sealed =
        new SecretBox.Sealed(required(nonce, "nonce"), required(secret, "secret"));
    AccessKey key =
        new AccessKey(owner, box.open(sealed, owner), Instant.ofEpochSecond(created), grant);
    return changed == 0 ? KeyRing.Change.created(key) : new KeyRing.Change(key, changed);
  }

  private static <T> T required(@Nullable T value, String member) throws IOException {
    if (value == null) {
      throw new IOException("a key is missing its " + member);
    }
    return value;
  }

  private static void require(boolean condition, String message) throws IOException {
    if (!condition) {
      throw new IOException(message);
    }
  }
}
