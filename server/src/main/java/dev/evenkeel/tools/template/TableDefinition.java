package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.template.Trees.only;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What is needed to create a table.
///
/// @param request the CreateTable request
/// @param expiry the `TimeToLiveSpecification`, or null if TTL is off
public record TableDefinition(
    Map<String, AttributeValue> request, @Nullable AttributeValue expiry) {
  public static final String EXPIRY = "TimeToLiveSpecification";

  private static final String DESCRIBED_EXPIRY = "TimeToLiveDescription";
  private static final String STREAM = "StreamSpecification";
  private static final String THROUGHPUT = "ProvisionedThroughput";
  private static final String ON_DEMAND = "OnDemandThroughput";

  /// @param json a CreateTable request, or a response of DescribeTable or CreateTable
  /// @param unknown receives the name of each member that is left out
  static TableDefinition of(AttributeValue json, Consumer<String> unknown) throws SyntaxException {
    Map<String, AttributeValue> whole = Responses.members(json);
    Map<String, AttributeValue> table =
        Responses.members(
            whole.getOrDefault("Table", whole.getOrDefault("TableDescription", json)));
    if (Responses.text(table.get("TableName")).isEmpty() || !table.containsKey("KeySchema")) {
      throw new SyntaxException("a table needs a TableName and a KeySchema");
    }
    boolean isDescription = !table.equals(whole) || table.containsKey("TableStatus");
    Map<String, AttributeValue> request =
        isDescription ? toRequest(table) : new LinkedHashMap<>(table);
    AttributeValue described = Trees.at(json, DESCRIBED_EXPIRY);
    request.remove(DESCRIBED_EXPIRY);
    if (Responses.text(Trees.at(described, "TimeToLiveStatus")).startsWith("ENABL")) {
      request.put(
          EXPIRY,
          JsonText.object("Enabled", true, "AttributeName", Trees.at(described, "AttributeName")));
    }
    request.putAll(only(whole, EXPIRY));
    if (!table.equals(whole)) {
      whole.keySet().stream()
          .filter(name ->
              !List.of("Table", "TableDescription", EXPIRY, DESCRIBED_EXPIRY).contains(name))
          .forEach(unknown);
    }
    request = RequestMembers.typed(request, unknown);
    Map<String, AttributeValue> stream =
        new LinkedHashMap<>(Responses.members(request.get(STREAM)));
    if (stream.containsKey("StreamViewType")) {
      // CloudFormation has no such member.
      stream.putIfAbsent("StreamEnabled", new AttributeValue.Bool(true));
      request.put(STREAM, M.of(stream));
    }
    @Nullable AttributeValue expiry = request.remove(EXPIRY);
    if (expiry != null && !Trees.has(expiry, "Enabled")) {
      unknown.accept(EXPIRY + " (it has no Enabled)");
    }
    return new TableDefinition(
        request, Responses.isTrue(Responses.members(expiry).get("Enabled")) ? expiry : null);
  }

  public String name() {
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
            STREAM,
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
}
