package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.SequencedMap;
import java.util.TreeMap;

/// A hash of an item that does not depend on the order of its attributes.
public final class ItemHash {
  private ItemHash() {}

  public static long of(AttributeValue.M item) {
    try {
      byte[] canonical = JsonText.bytes(DynamoJson.of(sorted(item)));
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(canonical)).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK supports SHA-256", e);
    }
  }

  /// Sorts the members of all maps. Numbers and sets are already canonical.
  private static AttributeValue sorted(AttributeValue value) {
    return switch (value) {
      case AttributeValue.M(var members) -> {
        SequencedMap<String, AttributeValue> sorted = new TreeMap<>();
        members.forEach((name, member) -> sorted.put(name, sorted(member)));
        yield new AttributeValue.M(sorted);
      }
      case AttributeValue.L(var elements) ->
          new AttributeValue.L(elements.stream().map(ItemHash::sorted).toList());
      default -> value;
    };
  }
}
