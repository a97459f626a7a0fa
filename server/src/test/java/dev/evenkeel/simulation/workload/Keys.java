package dev.evenkeel.simulation.workload;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.simulation.invariant.History;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// A few keys that clients contend for. A key whose history is full is replaced by a new one.
final class Keys {
  private final Session session;
  private final String prefix;
  private final String initial;
  private final List<History> current = new ArrayList<>();
  private int created;

  Keys(Session session, String prefix, int count, String initial) {
    this.session = session;
    this.prefix = prefix;
    this.initial = initial;
    for (int i = 0; i < count; i++) {
      current.add(fresh());
    }
  }

  History any(RandomGenerator random) {
    int number = random.nextInt(current.size());
    if (current.get(number).isFull()) {
      current.set(number, fresh());
    }
    return current.get(number);
  }

  /// Returns up to `count` distinct keys.
  List<History> some(RandomGenerator random, int count) {
    List<History> chosen = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      History history = any(random);
      if (!chosen.contains(history)) {
        chosen.add(history);
      }
    }
    return chosen;
  }

  private History fresh() {
    return session.histories().open(prefix + created++, initial);
  }

  /// Returns the stored form of an item's key.
  static byte[] stored(long table, String key) {
    return StoredKeys.item(
        table, new AttributeValue.S(key.substring(0, 2)), new AttributeValue.S(key));
  }

  /// Returns an item's primary key as JSON members. Several keys share one item collection.
  static String json(String key) {
    return "\"pk\":{\"S\":\"" + key.substring(0, 2) + "\"},\"sk\":{\"S\":\"" + key + "\"}";
  }
}
