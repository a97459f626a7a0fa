package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.TextRecord;
import dev.evenkeel.tools.client.DynamoJson;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// The shape of a saved Scan or Query response: an `Items` array, and no member outside [#MEMBERS].
/// Any other object is an item, even if it has a list named `Items`.
final class ScanResponse {
  private static final String ITEMS = "Items";

  /// The members of the API response, and those that the AWS CLI and SDKs add.
  private static final Set<String> MEMBERS =
      Set.of(
          ITEMS,
          "Count",
          "ScannedCount",
          "LastEvaluatedKey",
          "ConsumedCapacity",
          "NextToken",
          "ResponseMetadata",
          "$metadata");

  private ScanResponse() {}

  /// Returns the position of the `Items` array in the text, or -1 if the record is not a response.
  static long itemsOffset(TextRecord record) {
    TextRecord.Member items = record.members().get(ITEMS);
    return items != null && items.first() == '[' && MEMBERS.containsAll(record.members().keySet())
        ? items.offset()
        : -1;
  }

  /// Whether the response refers to a further page. Some tools write `null` on the last page.
  static boolean hasNextPage(TextRecord response) {
    return Stream.of("LastEvaluatedKey", "NextToken")
        .map(response.members()::get)
        .anyMatch(member -> member != null && member.first() != 'n');
  }

  /// Returns the plain JSON of an item. If that JSON would have the shape of a response, `Items` is
  /// written in DynamoDB JSON instead.
  static AttributeValue.M unambiguous(AttributeValue.M item) {
    AttributeValue.M plain = PlainJson.ofItem(item);
    if (item.values().get(ITEMS) instanceof AttributeValue.L list
        && MEMBERS.containsAll(item.values().keySet())) {
      SequencedMap<String, AttributeValue> members = new LinkedHashMap<>(plain.values());
      members.put(ITEMS, DynamoJson.of(list));
      return new AttributeValue.M(members);
    }
    return plain;
  }

  /// Decodes an item that [#unambiguous] may have written.
  static AttributeValue.M item(AttributeValue.M json) {
    AttributeValue.M item = PlainJson.item(json);
    AttributeValue items = json.values().get(ITEMS);
    if (items != null
        && MEMBERS.containsAll(json.values().keySet())
        && DynamoJson.value(items) instanceof AttributeValue.L list) {
      SequencedMap<String, AttributeValue> members = new LinkedHashMap<>(item.values());
      members.put(ITEMS, list);
      return new AttributeValue.M(members);
    }
    return item;
  }
}
