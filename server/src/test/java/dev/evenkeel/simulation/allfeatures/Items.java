package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.guarantees.Change;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Versions;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.tools.client.Responses;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The items of every [CheckedTable], in requests and responses.
///
/// The sort key `p` identifies an item, and determines its partition key `h`. The value `v` is
/// unique, and determines the group `g` and the vector `e`.
final class Items {
  /// A key whose two parts have the maximum sizes.
  static final String LONGEST_KEY = "k".repeat(Limits.SORT_KEY_BYTES_MAX);

  static final Predicate<String> WHOLE = _ -> true;

  private static final int COLLECTIONS = 4;

  private final Versions versions = new Versions();

  static String collection(String key) {
    return key.equals(LONGEST_KEY)
        ? "c".repeat(Limits.PARTITION_KEY_BYTES_MAX)
        : "c" + Math.floorMod(key.hashCode(), COLLECTIONS);
  }

  static String group(String value) {
    return value.hashCode() % 2 == 0 ? "even" : "odd";
  }

  static String string(String text) {
    return "{'S':'" + text + "'}";
  }

  static String key(String key) {
    return object(keyAttributes(key));
  }

  static Map<String, String> keyAttributes(String key) {
    return new TreeMap<>(Map.of("h", string(collection(key)), "p", string(key)));
  }

  static String object(Map<String, String> members) {
    return members.entrySet().stream()
        .map(each -> "'" + each.getKey() + "':" + each.getValue())
        .collect(Collectors.joining(",", "{", "}"));
  }

  /// Records a new version, and returns the JSON of each of its attributes.
  Map<String, String> create(String key, String value, long expiresSeconds, int paddingBytes) {
    Map<String, String> item = keyAttributes(key);
    item.put("v", string(value));
    item.put("g", string(group(value)));
    item.put("e", CheckedVectors.attribute(value));
    item.put("ttl", "{'N':'" + expiresSeconds + "'}");
    item.put("padding", string("x".repeat(paddingBytes)));
    versions.add(
        value,
        new ClientResponse(ClientResponse.Kind.OK, "", object(item).replace('\'', '"')).json());
    return item;
  }

  /// Checks the attributes of a returned item, and returns its value.
  String value(Map<String, AttributeValue> item, Predicate<String> isProjected) {
    versions.check(text(item, "v"), item, isProjected);
    return text(item, "v");
  }

  /// Checks a whole item that may be absent, and returns its value.
  @Nullable String value(@Nullable AttributeValue item) {
    return item == null ? null : value(Responses.members(item), WHOLE);
  }

  /// Checks a list of items, and returns their values by key.
  Map<String, String> values(@Nullable AttributeValue items, Predicate<String> isProjected) {
    Map<String, String> values = new TreeMap<>();
    Responses.objects(items).forEach(item -> values.put(text(item, "p"), value(item, isProjected)));
    return values;
  }

  /// Checks the images of a stream record.
  Change change(Map<String, AttributeValue> record) {
    Map<String, AttributeValue> images = Responses.members(record.get("dynamodb"));
    Change change =
        new Change(
            text(Responses.members(images.get("Keys")), "p"),
            value(images.get("OldImage")),
            value(images.get("NewImage")),
            record.containsKey("userIdentity"));
    String event = Responses.text(record.get("eventName"));
    Guarantee.DERIVED.require(
        event.equals(
            change.before() == null ? "INSERT" : change.after() == null ? "REMOVE" : "MODIFY"),
        change,
        "is named",
        event);
    return change;
  }

  /// Returns the member that requests the next page, after a comma. Empty after the last page.
  static String continuation(Map<String, AttributeValue> page) {
    if (page.containsKey("NextToken")) {
      return ",'NextToken':'" + Responses.text(page.get("NextToken")) + "'";
    }
    Map<String, AttributeValue> last = Responses.members(page.get("LastEvaluatedKey"));
    Map<String, String> key = new TreeMap<>();
    last.keySet().forEach(name -> key.put(name, string(text(last, name))));
    return key.isEmpty() ? "" : ",'ExclusiveStartKey':" + object(key);
  }

  static String text(Map<String, AttributeValue> item, String attribute) {
    return Responses.text(Responses.members(item.get(attribute)).get("S"));
  }
}
