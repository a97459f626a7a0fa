package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.Responses.members;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bool;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Helpers for parsed JSON and YAML.
final class Trees {
  private Trees() {}

  interface Mapper {
    AttributeValue apply(AttributeValue value) throws SyntaxException;
  }

  /// Returns a nested member or element, or the null value.
  static AttributeValue at(AttributeValue root, String... path) {
    AttributeValue value = root;
    for (String name : path) {
      value =
          value instanceof L(var all)
                  && name.matches("\\d{1,9}")
                  && Integer.parseInt(name) < all.size()
              ? all.get(Integer.parseInt(name))
              : members(value).getOrDefault(name, Null.INSTANCE);
    }
    return value;
  }

  static boolean has(AttributeValue root, String... path) {
    return !(at(root, path) instanceof Null);
  }

  /// Replaces each member or element, and removes those that become null.
  static AttributeValue map(AttributeValue value, Mapper mapper) throws SyntaxException {
    if (value instanceof L(var given)) {
      List<AttributeValue> all = new ArrayList<>();
      for (AttributeValue each : given) {
        all.add(mapper.apply(each));
      }
      all.removeIf(Null.class::isInstance);
      return new L(all);
    }
    Map<String, AttributeValue> all = new LinkedHashMap<>();
    for (Map.Entry<String, AttributeValue> member : members(value).entrySet()) {
      all.put(member.getKey(), mapper.apply(member.getValue()));
    }
    all.values().removeIf(Null.class::isInstance);
    return value instanceof M ? M.of(all) : value;
  }

  /// Returns the text of a string, a number or a Boolean.
  static String scalar(AttributeValue value) throws SyntaxException {
    return switch (value) {
      case S(String string) -> string;
      case N _, Bool _ -> JsonText.text(value);
      default -> throw new SyntaxException("expected a string or a number");
    };
  }

  /// Returns a modifiable copy of some members.
  static Map<String, AttributeValue> only(Map<String, AttributeValue> of, String... names) {
    Map<String, AttributeValue> kept = new LinkedHashMap<>(of);
    kept.keySet().retainAll(List.of(names));
    return kept;
  }
}
