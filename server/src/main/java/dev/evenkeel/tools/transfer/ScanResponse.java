package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoJson;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/// The shape of a saved Scan or Query response: an `Items` array, and no member outside [#MEMBERS].
/// Any other object is an item, even if it has a list named `Items`.
final class ScanResponse {
  static final String ITEMS = "Items";

  /// The members of the API response, and those that the AWS CLI and SDKs add.
  static final Set<String> MEMBERS =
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
}
