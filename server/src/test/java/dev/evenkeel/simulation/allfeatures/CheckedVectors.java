package dev.evenkeel.simulation.allfeatures;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.guarantees.Guarantee;
import dev.evenkeel.guarantees.Neighbours;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.vector.SearchResults;
import dev.evenkeel.tools.client.Responses;
import java.util.Map;
import java.util.TreeMap;

/// The vector index of a [CheckedTable]. An item's vector follows from its unique value.
final class CheckedVectors {
  static final String INDEX = "nearest";

  private CheckedVectors() {}

  private static float[] vector(String value) {
    return new float[] {value.hashCode() % 97, value.hashCode() % 89 / 7f};
  }

  /// Returns the vector as an attribute value, with its numbers in normal form.
  static String attribute(String value) {
    return "{'L':%s}".formatted(Neighbours.json(vector(value)).replace(".0'", "'"));
  }

  /// Adds the index unless the table has it.
  static void ensure(Calls calls, String table) {
    calls.until(
        "UpdateTable",
        """
        {'TableName':'%s','VectorIndexUpdates':[{'Create':{'IndexName':'%s','Dimensions':2,
         'VectorAttribute':{'AttributeName':'e'},'DistanceFunction':'EUCLIDEAN',
         'Projection':{'ProjectionType':'ALL'}}}]}
        """
            .formatted(table, INDEX),
        response -> response.isOk() || response.body().contains("already exists"));
  }

  static String request(String table, String near, int count) {
    return "{'TableName':'%s','IndexName':'%s','TopK':%d,'SearchVector':%s}"
        .formatted(table, INDEX, count, Neighbours.json(vector(near)));
  }

  /// Returns the values of the items in a response, by key.
  static Map<String, String> items(ClientResponse response) {
    Map<String, String> items = new TreeMap<>();
    for (Map<String, AttributeValue> result :
        Responses.objects(response.json().get("SearchResults"))) {
      Map<String, AttributeValue> item = Responses.members(result.get("Item"));
      items.put(Items.text(item, "p"), Items.text(item, "v"));
    }
    return items;
  }

  /// Checks that a response has exactly the nearest of the given items.
  static void check(ClientResponse response, String near, int count, Map<String, String> items) {
    Neighbours all = new Neighbours("EUCLIDEAN");
    items.forEach((key, value) -> all.vectors().put(key, vector(value)));
    Guarantee.DERIVED.require(
        all.check(vector(near), count, _ -> true, SearchResults.of(response.json())) == 1,
        "a search misses a near item:",
        response);
  }
}
