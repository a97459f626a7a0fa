package dev.evenkeel.chaos.soak;

import dev.evenkeel.guarantees.Change;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Neighbours;
import dev.evenkeel.tools.client.Responses;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The items of all tables. The sort key `s` identifies an item, and its value `v` is unique. The
/// vector `e` and the payload `b` follow from the value.
final class Items {
  static final String KEYS = "p:S s:S";

  private static final AtomicLong NAMES = new AtomicLong();

  private Items() {}

  static String unique(String prefix) {
    return prefix + "-" + NAMES.incrementAndGet();
  }

  /// Returns the members of a primary key. The part before a `/` is the partition key.
  static String key(String key) {
    return "'p':{'S':'%s'},'s':{'S':'%s'}".formatted(key.replaceFirst("/.*", ""), key);
  }

  /// @param expires in seconds since the epoch, or 0 for never
  static String item(String key, String value, int bytes, long expires) {
    return "{%s,'v':{'S':'%s'},'e':{'L':%s},'b':{'B':'%s'}%s}"
        .formatted(
            key(key),
            value,
            Neighbours.json(vector(value)),
            payload(value, bytes),
            expires == 0 ? "" : ",'ttl':{'N':'%d'}".formatted(expires));
  }

  static float[] vector(String value) {
    Random random = new Random(value.hashCode());
    return new float[] {random.nextInt(999), random.nextInt(999), random.nextInt(999) / 8f};
  }

  private static String payload(String value, int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(value.hashCode()).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /// Returns the values by key, after checking that each item is whole.
  static Map<String, String> values(List<Reply> items) {
    Map<String, String> values = new TreeMap<>();
    for (Reply item : items) {
      String value = item.text("v", "S");
      String payload = item.text("b", "B");
      Guarantee.AUTHENTIC.require(
          !payload.isEmpty()
              && payload.equals(payload(value, Base64.getDecoder().decode(payload).length)),
          "a wrong payload with",
          value);
      values.put(item.text("s", "S"), value);
    }
    return values;
  }

  /// Checks the images of a stream record.
  static Change change(Reply record) {
    Reply images = record.at("dynamodb");
    return new Change(
        images.text("Keys", "s", "S"),
        value(images.at("OldImage")),
        value(images.at("NewImage")),
        !Responses.members(record.at("userIdentity").json()).isEmpty());
  }

  private static @Nullable String value(Reply image) {
    return image.isPresent() ? values(List.of(image)).values().iterator().next() : null;
  }
}
