package dev.evenkeel.simulation.vector;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.Responses;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Reads SearchVectors responses.
public final class SearchResults {
  private SearchResults() {}

  /// Returns the scores of a SearchVectors response by the string attribute `p`.
  public static List<Map.Entry<String, Double>> of(Map<String, AttributeValue> response) {
    return Responses.objects(response.get("SearchResults")).stream()
        .map(result ->
            Map.entry(
                Responses.text(
                    Responses.members(Responses.members(result.get("Item")).get("p")).get("S")),
                ((AttributeValue.N) Objects.requireNonNull(result.get("Score")))
                    .value()
                    .doubleValue()))
        .toList();
  }
}
