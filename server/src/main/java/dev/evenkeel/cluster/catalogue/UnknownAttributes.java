package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Carries the attributes that a later release added to a system item through a write by this
/// release. Whatever the stored value has beyond its re-encoded form is unknown.
final class UnknownAttributes {
  /// The attributes that identify a map within a list, in order of preference.
  private static final List<String> IDENTIFIERS = List.of("id", "number", "job", "name");

  private UnknownAttributes() {}

  /// Returns `next` plus the unknown parts of `stored`.
  ///
  /// @param known the result of decoding `stored` and encoding it again
  static AttributeValue keep(AttributeValue stored, AttributeValue known, AttributeValue next) {
    if (stored.equals(known)) {
      return next;
    }
    if (stored instanceof M all && known instanceof M before && next instanceof M after) {
      return keep(all.values(), before.values(), after.values());
    }
    if (stored instanceof L all && known instanceof L before && next instanceof L after) {
      return keep(all.values(), before.values(), after.values());
    }
    return next;
  }

  private static M keep(
      Map<String, AttributeValue> stored,
      Map<String, AttributeValue> known,
      Map<String, AttributeValue> next) {
    Map<String, AttributeValue> merged = new LinkedHashMap<>(next);
    stored.forEach((name, value) -> {
      @Nullable AttributeValue before = known.get(name);
      if (before == null) {
        merged.putIfAbsent(name, value);
      } else {
        merged.computeIfPresent(name, (_, after) -> keep(value, before, after));
      }
    });
    return M.of(merged);
  }

  /// Matches maps by their identifying attribute, because a codec may reorder a list.
  private static L keep(
      List<AttributeValue> stored, List<AttributeValue> known, List<AttributeValue> next) {
    Map<AttributeValue, AttributeValue> storedMaps = byIdentifier(stored);
    Map<AttributeValue, AttributeValue> knownMaps = byIdentifier(known);
    List<AttributeValue> merged = new ArrayList<>();
    for (AttributeValue element : next) {
      @Nullable AttributeValue all = identifier(element).map(storedMaps::get).orElse(null);
      @Nullable AttributeValue before = identifier(element).map(knownMaps::get).orElse(null);
      merged.add(all == null || before == null ? element : keep(all, before, element));
    }
    return new L(merged);
  }

  private static Map<AttributeValue, AttributeValue> byIdentifier(List<AttributeValue> elements) {
    Map<AttributeValue, AttributeValue> maps = new HashMap<>();
    elements.forEach(element -> identifier(element).ifPresent(id -> maps.put(id, element)));
    return maps;
  }

  private static Optional<AttributeValue> identifier(AttributeValue element) {
    return element instanceof M map
        ? IDENTIFIERS.stream().map(map.values()::get).filter(Objects::nonNull).findFirst()
        : Optional.empty();
  }
}
