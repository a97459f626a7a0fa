package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// One request of a saved `BatchWriteItem` call: `{"table":[{"PutRequest":{"Item":{…}}}]}`.
record WriteRequest(String table, AttributeValue json) {
  private static final int ARN_CHARS_MAX = 1_024;
  private static final String PUT = "PutRequest";
  private static final String DELETE = "DeleteRequest";
  private static final Set<String> CALL_MEMBERS =
      Set.of("RequestItems", "ReturnConsumedCapacity", "ReturnItemCollectionMetrics");

  /// Returns the requests of a whole call or of its `RequestItems`, or none for any other object.
  static List<WriteRequest> allOf(AttributeValue.M object) {
    Map<String, AttributeValue> tables =
        CALL_MEMBERS.containsAll(object.values().keySet())
            ? Responses.members(object.values().get("RequestItems"))
            : object.values();
    List<WriteRequest> requests = new ArrayList<>();
    for (Map.Entry<String, AttributeValue> table : tables.entrySet()) {
      if (table.getKey().length() > ARN_CHARS_MAX
          || !(table.getValue() instanceof AttributeValue.L(var elements))) {
        return List.of();
      }
      elements.forEach(each -> requests.add(new WriteRequest(table.getKey(), each)));
    }
    return requests.stream().anyMatch(each -> each.is(PUT) || each.is(DELETE))
        ? requests
        : List.of();
  }

  private boolean is(String kind) {
    return Responses.members(json).keySet().equals(Set.of(kind));
  }

  /// Returns a batch of only this request, for the reject file.
  String text() {
    return JsonText.text(JsonText.object(table, List.of(json)));
  }

  /// @throws SyntaxException unless the request puts an item into the table `target`
  AttributeValue.M item(String target) throws SyntaxException {
    if (!table.equals(target) && !table.endsWith(":table/" + target)) {
      throw new SyntaxException(
          "the request is for table '"
              + table
              + "'; import it there, or change the name in the file");
    }
    if (is(PUT)
        && Responses.members(Responses.members(json).get(PUT)).get("Item")
            instanceof AttributeValue.M item) {
      return item;
    }
    throw new SyntaxException(
        is(DELETE)
            ? "an import cannot apply a DeleteRequest"
            : "expected a PutRequest with an Item");
  }
}
