package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.Responses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What is needed to create a table.
///
/// @param request the CreateTable request
/// @param expiry the `TimeToLiveSpecification`, or null
public record TableDefinition(
    Map<String, AttributeValue> request, @Nullable AttributeValue expiry) {
  static final String EXPIRY = "TimeToLiveSpecification";

  private static final String THROUGHPUT = "ProvisionedThroughput";
  private static final String ON_DEMAND = "OnDemandThroughput";

  /// @param json a CreateTable request, or a response of DescribeTable or CreateTable
  static TableDefinition of(AttributeValue json) throws SyntaxException {
    Map<String, AttributeValue> whole = Responses.members(json);
    Map<String, AttributeValue> table =
        Responses.members(
            whole.getOrDefault("Table", whole.getOrDefault("TableDescription", json)));
    if (Responses.text(table.get("TableName")).isEmpty() || !table.containsKey("KeySchema")) {
      throw new SyntaxException(
          "expected the JSON of CreateTable or DescribeTable, with a TableName and a KeySchema;"
              + " items belong in TABLE.jsonl or TABLE.csv");
    }
    boolean isDescription = !table.equals(whole) || table.containsKey("TableStatus");
    return new TableDefinition(isDescription ? toRequest(table) : table, whole.get(EXPIRY));
  }

  String name() {
    return Responses.text(request.get("TableName"));
  }

  /// Returns a modifiable CreateTable request for a `TableDescription`.
  public static Map<String, AttributeValue> toRequest(Map<String, AttributeValue> table) {
    boolean isProvisioned =
        Responses.number(Responses.members(table.get(THROUGHPUT)).get("ReadCapacityUnits")) > 0
            && !summary(table, "BillingMode").equals("PAY_PER_REQUEST");
    Map<String, AttributeValue> request =
        only(
            table,
            "TableName",
            "AttributeDefinitions",
            "KeySchema",
            "StreamSpecification",
            "DeletionProtectionEnabled");
    request.put("BillingMode", new S(isProvisioned ? "PROVISIONED" : "PAY_PER_REQUEST"));
    request.putAll(capacity(table, isProvisioned));
    if (!summary(table, "TableClass").isEmpty()) {
      request.put("TableClass", new S(summary(table, "TableClass")));
    }
    for (String kind :
        List.of("LocalSecondaryIndexes", "GlobalSecondaryIndexes", "VectorIndexes")) {
      List<AttributeValue> indexes =
          Responses.objects(table.get(kind)).stream()
              .map(index -> index(index, isProvisioned))
              .toList();
      if (!indexes.isEmpty()) {
        request.put(kind, new L(indexes));
      }
    }
    return request;
  }

  private static AttributeValue index(Map<String, AttributeValue> index, boolean isProvisioned) {
    Map<String, AttributeValue> request =
        only(
            index,
            "IndexName",
            "KeySchema",
            "Projection",
            "VectorAttribute",
            "SearchSchema",
            "Dimensions",
            "DistanceFunction");
    request.putAll(capacity(index, isProvisioned));
    return M.of(request);
  }

  private static Map<String, AttributeValue> capacity(
      Map<String, AttributeValue> described, boolean isProvisioned) {
    String name = isProvisioned ? THROUGHPUT : ON_DEMAND;
    Map<String, AttributeValue> units =
        only(
            Responses.members(described.get(name)),
            "ReadCapacityUnits",
            "WriteCapacityUnits",
            "MaxReadRequestUnits",
            "MaxWriteRequestUnits");
    units.values().removeIf(each -> Responses.number(each) <= 0);
    return units.isEmpty() ? Map.of() : Map.of(name, M.of(units));
  }

  private static String summary(Map<String, AttributeValue> table, String name) {
    return Responses.text(Responses.members(table.get(name + "Summary")).get(name));
  }

  private static Map<String, AttributeValue> only(Map<String, AttributeValue> of, String... names) {
    Map<String, AttributeValue> kept = new LinkedHashMap<>(of);
    kept.keySet().retainAll(List.of(names));
    return kept;
  }
}
