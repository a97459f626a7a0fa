package dev.evenkeel.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Applies zero or more random mutations to a request.
final class Damage {
  private static final List<String> STRINGS =
      List.of(
          "",
          " ",
          "null",
          "\u0000",
          "\uFFFF",
          "\uD83D\uDE00",
          "a".repeat(256),
          "a".repeat(70_000),
          "(".repeat(2_000),
          "NOT ".repeat(500) + "a = :v0",
          "a.b.c[0][99999999999]",
          "#n0 = :v0 AND",
          "SET a = a + a, a = a",
          "SELECT * FROM \"plain\" WHERE " + "(".repeat(1_000),
          "arn:aws:dynamodb:local:000000000000:table/plain",
          "arn:aws:dynamodb:local:000000000000:table/plain/stream/2026-01-01T00:00:00.000",
          "-1",
          "1e999999999",
          "9".repeat(5_000),
          "TRIM_HORIZON",
          "ALL_NEW",
          "=",
          "AAAA");

  /// JSON fragments that are inserted verbatim.
  private static final List<Json.Raw> RAW =
      List.of(
          new Json.Raw("null"),
          new Json.Raw("true"),
          new Json.Raw("-1"),
          new Json.Raw("0"),
          new Json.Raw("1.5"),
          new Json.Raw("1e400"),
          new Json.Raw("2147483648"),
          new Json.Raw("9223372036854775808"),
          new Json.Raw("[]"),
          new Json.Raw("{}"),
          new Json.Raw("[[]]"),
          new Json.Raw("\"\\ud83d\""),
          new Json.Raw("[".repeat(600) + "]".repeat(600)),
          new Json.Raw("{\"M\":{\"a\":".repeat(40) + "{\"S\":\"x\"}" + "}}".repeat(40)),
          new Json.Raw("{\"S\":\"a\",\"N\":\"1\"}"),
          new Json.Raw("{\"SS\":[]}"),
          new Json.Raw("{\"NS\":[\"1\",\"1.0\"]}"),
          new Json.Raw("{\"B\":\"not base 64\"}"),
          new Json.Raw("{\"NULL\":false}"));

  private Damage() {}

  /// Mutates a request and returns its serialized body.
  static byte[] body(Map<String, Object> request, Choices choices) {
    int times =
        switch (choices.below(10)) {
          case 0, 1, 2, 3, 4, 5 -> 0;
          case 6, 7, 8 -> 1;
          default -> 1 + choices.below(6);
        };
    for (int i = 0; i < times; i++) {
      change(request, choices);
    }
    byte[] body = Json.text(request).getBytes(StandardCharsets.UTF_8);
    return choices.oneIn(25) ? bytes(body, choices) : body;
  }

  /// A position in a request that can be mutated.
  private interface Position {
    Object get();

    void set(Object value);

    void remove();
  }

  private static void change(Map<String, Object> request, Choices choices) {
    List<Position> positions = new ArrayList<>();
    collect(request, positions);
    if (positions.isEmpty()) {
      request.put(choices.among(Values.ATTRIBUTES), choices.among(RAW));
      return;
    }
    Position position = choices.among(positions);
    switch (choices.below(6)) {
      case 0 -> position.remove();
      case 1 -> position.set(choices.among(RAW));
      case 2 -> position.set(choices.among(STRINGS));
      case 3 -> position.set(copy(choices.among(positions).get()));
      case 4 -> position.set(cut(position.get(), choices));
      default -> position.set(grow(position.get(), choices));
    }
  }

  private static Object cut(Object value, Choices choices) {
    return switch (value) {
      case String text when !text.isEmpty() -> {
        int at = choices.below(text.length());
        yield choices.below(2) == 0 ? text.substring(0, at) : text.substring(at);
      }
      case Long number -> choices.below(2) == 0 ? -number : number + 1;
      case Map<?, ?> _ -> new LinkedHashMap<>();
      case List<?> _ -> new ArrayList<>();
      default -> value;
    };
  }

  private static Object grow(Object value, Choices choices) {
    return switch (value) {
      case String text when text.length() < 1_000 ->
          text + choices.among(List.of(text, "x", " AND a = :v0", "\u0000", "]", "'"));
      case Long number -> number * 1_000_003;
      case List<?> list when !list.isEmpty() && isSmall(list) -> {
        List<Object> longer = new ArrayList<>(list);
        for (int i = choices.below(3) == 0 ? 101 : 1; i > 0; i--) {
          longer.add(copy(list.getFirst()));
        }
        yield longer;
      }
      case Map<?, ?> map when isSmall(map) -> {
        Map<Object, Object> larger = new LinkedHashMap<>(map);
        for (int i = choices.below(3) == 0 ? 101 : 1; i > 0; i--) {
          larger.put("more-" + i, map.isEmpty() ? "" : copy(map.values().iterator().next()));
        }
        yield larger;
      }
      default -> value;
    };
  }

  /// A later mutation of a shared value would grow all its uses, until the request fills the heap.
  private static Json.Raw copy(Object value) {
    return new Json.Raw(Json.text(value));
  }

  private static boolean isSmall(Object value) {
    return Json.text(value).length() < 20_000;
  }

  @SuppressWarnings("unchecked")
  private static void collect(Object part, List<Position> positions) {
    switch (part) {
      case Map<?, ?> members -> {
        Map<Object, Object> map = (Map<Object, Object>) members;
        map.forEach((name, value) -> {
          positions.add(position(map, name, value));
          collect(value, positions);
        });
      }
      case List<?> elements when elements instanceof ArrayList -> {
        List<Object> list = (List<Object>) elements;
        for (int i = 0; i < list.size(); i++) {
          positions.add(position(list, i));
          collect(list.get(i), positions);
        }
      }
      default -> {}
    }
  }

  private static Position position(Map<Object, Object> map, Object name, Object value) {
    return new Position() {
      @Override
      public Object get() {
        return value;
      }

      @Override
      public void set(Object changed) {
        map.put(name, changed);
      }

      @Override
      public void remove() {
        map.remove(name);
      }
    };
  }

  private static Position position(List<Object> list, int index) {
    return new Position() {
      @Override
      public Object get() {
        return list.get(index);
      }

      @Override
      public void set(Object changed) {
        list.set(index, changed);
      }

      @Override
      public void remove() {
        list.remove(index);
      }
    };
  }

  private static byte[] bytes(byte[] body, Choices choices) {
    byte[] damaged = body.clone();
    int at = choices.below(damaged.length);
    return switch (choices.below(3)) {
      case 0 -> Arrays.copyOf(damaged, at);
      case 1 -> {
        damaged[at] = (byte) choices.below(256);
        yield damaged;
      }
      default -> {
        damaged[at] = (byte) "{}[]\":,0\\".charAt(choices.below(9));
        yield damaged;
      }
    };
  }
}
