package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The latest removals of the access keys that nodes keep in their own files. A node that was down
/// has missed some, so a restore or a recovery cannot rely on its keys alone. Methods block.
///
/// A removal is an access key's ID and a time in epoch milliseconds.
public final class RemovedKeys {
  /// Not a valid ID. Its entry shows that the cluster has had keys, even if none was removed.
  public static final String ANY_KEY = "any-key";

  private static final int REMOVALS_MAX = 1_000;

  private static final Codec<Map<String, Long>> CODEC =
      new Codec<>(
          all ->
              new ItemFields()
                  .putList(
                      "removals",
                      List.copyOf(all.entrySet()),
                      each ->
                          new ItemFields()
                              .put("id", each.getKey())
                              .put("at", each.getValue().longValue())
                              .toValue()),
          item -> {
            Map<String, Long> all = new TreeMap<>();
            item.list("removals", ItemFields::of)
                .forEach(each -> all.put(each.text("id"), each.number("at")));
            return all;
          });

  private final SystemRecord<Map<String, Long>> record;

  public RemovedKeys(SystemTable items) {
    this.record = new SystemRecord<>(items, "removed-keys", CODEC);
  }

  public Map<String, Long> all() {
    return record.getOrElse(Map.of());
  }

  /// Adds removals, and returns all of them.
  Map<String, Long> add(Map<String, Long> removals) {
    return record.update(
        Map.of(),
        known -> {
          Map<String, Long> all = new TreeMap<>(known);
          removals.forEach((id, millis) -> all.merge(id, millis, Math::max));
          all.entrySet().stream()
              .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
              .skip(REMOVALS_MAX)
              .map(Map.Entry::getKey)
              .toList()
              .forEach(all::remove);
          return all;
        });
  }
}
