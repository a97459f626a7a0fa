package dev.evenkeel.conformance.released;

import static dev.evenkeel.conformance.Values.n;
import static dev.evenkeel.conformance.Values.s;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// The final contents of each archived cluster.
///
/// - `kinds` has partition key `id` and values of every type. One item was deleted, one was
///   updated, and one was written by a transaction.
/// - `orders` has partition key `customer`, sort key `order`, the local index `by-total`, and the
///   global indexes `by-status` and `added`. The latter was created after the items. The table also
///   has a stream, TTL, a tag and deletion protection.
final class WrittenData {
  private static final int KINDS = 60;
  private static final int DELETED = 7;
  private static final int UPDATED = 8;
  private static final int CUSTOMERS = 5;
  private static final int ORDERS = 100;

  /// An expiry time in the year 2100.
  private static final String UNTIL = "4102444800";

  private WrittenData() {}

  static List<Map<String, AttributeValue>> kinds() {
    List<Map<String, AttributeValue>> items = new ArrayList<>();
    for (int i = 0; i < KINDS; i++) {
      if (i != DELETED) {
        items.add(kind(i));
      }
    }
    items.add(Map.of("id", s("tx")));
    return items;
  }

  private static Map<String, AttributeValue> kind(int i) {
    boolean updated = i == UPDATED;
    List<AttributeValue> list =
        List.of(n(1), s("x"), map(Map.of("deep", AttributeValue.fromL(List.of()))));
    Map<String, AttributeValue> item = new HashMap<>();
    item.put("id", s("k" + i));
    item.put("text", s("añ漢😀 \"\\\n".repeat(i % 5 + 1)));
    item.put("empty", s(""));
    item.put("int", n(updated ? i + 1 : i));
    item.put("big", n("1234567890123456789012345678901234567.8"));
    item.put("small", n("-1E-130"));
    item.put("huge", n("9.9E+125"));
    item.put("bytes", AttributeValue.fromB(bytes(i)));
    item.put("no", AttributeValue.fromNul(true));
    item.put("yes", AttributeValue.fromBool(i % 2 == 0));
    item.put("ss", AttributeValue.fromSs(List.of("a", "b", Integer.toString(i))));
    item.put("ns", AttributeValue.fromNs(List.of("1", "2.5", Integer.toString(-i - 3))));
    item.put(
        "bs",
        AttributeValue.fromBs(
            List.of(
                SdkBytes.fromByteArray(new byte[] {0}),
                SdkBytes.fromByteArray(new byte[] {(byte) 0xff, 1}))));
    item.put(
        "doc",
        map(
            Map.of(
                "l", AttributeValue.fromL(updated ? list.subList(1, list.size()) : list),
                "m", map(Map.of()))));
    return item;
  }

  /// Returns `count` bytes with the values 0, 1, 2 and so on.
  private static SdkBytes bytes(int count) {
    byte[] bytes = new byte[count];
    for (int i = 0; i < count; i++) {
      bytes[i] = (byte) i;
    }
    return SdkBytes.fromByteArray(bytes);
  }

  static List<Map<String, AttributeValue>> orders() {
    List<Map<String, AttributeValue>> items = new ArrayList<>();
    for (int customer = 0; customer < CUSTOMERS; customer++) {
      for (int order = 0; order < ORDERS; order++) {
        items.add(order(customer, order));
      }
    }
    items.add(order(9, 1));
    return items;
  }

  /// Returns a range of one customer's orders.
  ///
  /// @param from the first order number, inclusive
  /// @param to the last order number, exclusive
  static List<Map<String, AttributeValue>> orders(int customer, int from, int to) {
    return IntStream.range(from, to).mapToObj(order -> order(customer, order)).toList();
  }

  static Map<String, AttributeValue> order(int customer, int order) {
    return Map.of(
        "customer", s("c" + customer),
        "order", n(order),
        "status", s(order % 3 == 0 ? "done" : "open"),
        "total", n(order * 7 + ".25"),
        "note", s("n".repeat(order % 50)),
        "until", n(UNTIL));
  }

  /// Returns each item with only the named attributes.
  static List<Map<String, AttributeValue>> projected(
      List<Map<String, AttributeValue>> items, String... names) {
    List<Map<String, AttributeValue>> parts = new ArrayList<>();
    for (Map<String, AttributeValue> item : items) {
      Map<String, AttributeValue> part = new HashMap<>(item);
      part.keySet().retainAll(Set.of(names));
      parts.add(part);
    }
    return parts;
  }

  /// Normalizes items for comparison, ignoring the order of set elements and the formatting of
  /// numbers.
  static List<Object> plain(List<Map<String, AttributeValue>> items) {
    return items.stream().map(item -> plain(map(item))).toList();
  }

  private static Object plain(AttributeValue value) {
    return switch (value.type()) {
      case N -> number(value.n());
      case NS -> value.ns().stream().map(WrittenData::number).collect(Collectors.toSet());
      case SS -> new HashSet<>(value.ss());
      case BS -> new HashSet<>(value.bs());
      case L -> value.l().stream().map(WrittenData::plain).toList();
      case M ->
          value.m().entrySet().stream()
              .collect(Collectors.toMap(Map.Entry::getKey, each -> plain(each.getValue())));
      default -> value;
    };
  }

  private static BigDecimal number(String text) {
    return new BigDecimal(text).stripTrailingZeros();
  }

  private static AttributeValue map(Map<String, AttributeValue> attributes) {
    return AttributeValue.fromM(attributes);
  }
}
