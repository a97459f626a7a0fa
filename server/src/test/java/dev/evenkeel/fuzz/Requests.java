package dev.evenkeel.fuzz;

import dev.evenkeel.frontend.api.wire.ServiceModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Generates requests from the service model. While it walks the shapes, it tracks context that the
/// model lacks, such as which table an item belongs to.
final class Requests {
  /// A valid resource policy.
  private static final String POLICY =
      "{\"Statement\":{\"Effect\":\"Deny\",\"Principal\":\"*\",\"Action\":\"dynamodb:Scan\","
          + "\"Resource\":\"*\"}}";

  private static final Set<String> LEGACY =
      Set.of(
          "Expected",
          "AttributeUpdates",
          "AttributesToGet",
          "ConditionalOperator",
          "KeyConditions",
          "QueryFilter",
          "ScanFilter");

  private static final Set<String> EXPRESSIONS =
      Set.of(
          "ConditionExpression",
          "UpdateExpression",
          "ProjectionExpression",
          "FilterExpression",
          "KeyConditionExpression");

  /// Members that are rejected or that interfere with later requests. They are included only
  /// rarely.
  private static final Set<String> RARE =
      Set.of(
          "DeletionProtectionEnabled",
          "VectorIndexes",
          "VectorIndexUpdates",
          "ReplicaUpdates",
          "SSESpecification",
          "GlobalTableSourceArn",
          "GlobalTableSettingsReplicationMode",
          "GlobalTableWitnessUpdates",
          "MultiRegionConsistency",
          "OnDemandThroughput",
          "WarmThroughput",
          "ProvisionedThroughput");

  /// The inputs of the operations that create or delete a table.
  private static final Set<String> LIFECYCLE_INPUTS =
      Set.of("CreateTableInput", "DeleteTableInput");

  private static final String NAMES = "ExpressionAttributeNames";
  private static final String VALUES = "ExpressionAttributeValues";
  private static final int DEPTH_MAX = 12;

  private final ServiceModel model;
  private final Findings findings;
  private final Choices choices;

  /// An optional member is included with a probability of 1 in this many.
  private final int sparsity;

  private final boolean legacy;

  /// Whether the statements read or write. A batch cannot mix both.
  private final boolean reading;

  private TableKind table;

  private Requests(ServiceModel model, Findings findings, Choices choices) {
    this.model = model;
    this.findings = findings;
    this.choices = choices;
    sparsity = 2 + choices.below(8);
    legacy = choices.oneIn(5);
    reading = choices.below(2) == 0;
    table = choices.among(TableKind.ALL);
  }

  /// Returns the members of a plausible request.
  static Map<String, Object> of(
      String operation, ServiceModel model, Findings findings, Choices choices) {
    Requests requests = new Requests(model, findings, choices);
    Map<String, Object> request = requests.structure(model.input(operation), 0);
    if (operation.equals("CreateTable")) {
      requests.define(request);
    }
    // These operations use the shape of a DynamoDB stream's ARN for that of a Kinesis stream.
    if (operation.contains("Kinesis") && request.containsKey("StreamArn") && !choices.oneIn(4)) {
      request.put(
          "StreamArn", "arn:aws:kinesis:us-east-1:000000000000:stream/s" + choices.below(2));
    }
    return request;
  }

  private Object value(String member, String shape, int depth) {
    Object known = known(member, shape);
    if (known != null) {
      return known;
    }
    if (depth > DEPTH_MAX) {
      return Map.of();
    }
    return switch (model.type(shape)) {
      case "structure" -> structure(shape, depth + 1);
      case "list" -> list(member, shape, depth + 1);
      case "map" -> map(member, shape, depth + 1);
      case "boolean" -> choices.below(2) == 0;
      case "integer", "long" -> number(shape);
      case "double", "timestamp" -> choices.below(2_000_000_000);
      case "blob" -> Values.binary(choices);
      default -> string(shape);
    };
  }

  private Map<String, Object> structure(String shape, int depth) {
    Map<String, String> members = new LinkedHashMap<>(model.members(shape));
    List<String> required = model.required(shape);
    Texts texts = new Texts(choices);
    Map<String, Object> generated = new LinkedHashMap<>();
    if (members.containsKey("TableName")) {
      generated.put("TableName", tableName(shape));
    }
    if (shape.equals("ExecuteStatementInput")) {
      statement(generated);
    }
    if (isOneOf(shape, members)) {
      Map.Entry<String, String> only = choices.among(List.copyOf(members.entrySet()));
      generated.put(only.getKey(), value(only.getKey(), only.getValue(), depth));
      return generated;
    }
    members.forEach((name, memberShape) -> {
      boolean wanted = required.contains(name) || isWanted(name);
      if (wanted && !generated.containsKey(name)) {
        generated.put(
            name,
            EXPRESSIONS.contains(name)
                ? expression(name, generated, texts)
                : value(name, memberShape, depth));
      }
    });
    if (!choices.oneIn(20)) {
      makeConsistent(shape, generated);
    }
    if (members.containsKey(NAMES) && !texts.names().isEmpty()) {
      generated.put(NAMES, texts.names());
    }
    if (members.containsKey(VALUES) && !texts.values().isEmpty()) {
      generated.put(VALUES, texts.values());
    }
    return generated;
  }

  /// Adjusts members that are valid only together or only with certain values.
  private void makeConsistent(String shape, Map<String, Object> generated) {
    if (generated.containsKey("ReturnValues") && !shape.equals("UpdateItemInput")) {
      generated.put("ReturnValues", choices.among(List.of("NONE", "ALL_OLD")));
    }
    if (generated.containsKey("Segment") || generated.containsKey("TotalSegments")) {
      generated.put("TotalSegments", 1L + choices.below(5));
      generated.put("Segment", 0L);
    }
    if (shape.equals("Projection")) {
      generated.putIfAbsent("ProjectionType", "KEYS_ONLY");
      if (!generated.get("ProjectionType").equals("INCLUDE")) {
        generated.remove("NonKeyAttributes");
      } else {
        generated.put("NonKeyAttributes", new ArrayList<>(List.of("a", "b")));
      }
    }
    if (generated.get("ShardIteratorType") instanceof String type) {
      Object number = findings.any("SequenceNumber", choices);
      if (number == null || !type.endsWith("SEQUENCE_NUMBER")) {
        generated.remove("SequenceNumber");
      } else {
        generated.put("SequenceNumber", number);
      }
    }
  }

  /// Whether exactly one member of the structure must be set.
  private static boolean isOneOf(String shape, Map<String, String> members) {
    return members.containsKey("ConditionCheck")
        || shape.equals("WriteRequest")
        || shape.equals("GlobalSecondaryIndexUpdate");
  }

  private boolean isWanted(String name) {
    if (name.equals(NAMES) || name.equals(VALUES) || name.equals("Parameters")) {
      return false;
    }
    if (name.equals("KeyConditionExpression") && !legacy) {
      return !choices.oneIn(20);
    }
    if (name.equals("KeyConditions") && legacy) {
      return true;
    }
    if (name.equals("IndexName") && table.indexes().isEmpty()) {
      return choices.oneIn(50);
    }
    if ((legacy ? EXPRESSIONS : LEGACY).contains(name)) {
      return choices.oneIn(200);
    }
    return choices.oneIn(RARE.contains(name) ? 40 : sparsity);
  }

  private Object tableName(String shape) {
    boolean isLifecycle = LIFECYCLE_INPUTS.contains(shape);
    if (isLifecycle && !choices.oneIn(20)) {
      return choices.among(TableKind.OTHERS);
    }
    if (choices.oneIn(15)) {
      Object arn = findings.any("TableArn", choices);
      return arn == null ? "missing" : arn;
    }
    table = choices.among(TableKind.ALL);
    return choices.oneIn(20) ? choices.among(TableKind.OTHERS) : table.name();
  }

  private String expression(String name, Map<String, Object> generated, Texts texts) {
    return switch (name) {
      case "UpdateExpression" -> texts.update();
      case "ProjectionExpression" -> texts.projection();
      case "KeyConditionExpression" -> texts.keyCondition(table, keys(generated));
      default -> texts.condition();
    };
  }

  private List<String> keys(Map<String, Object> generated) {
    return table.indexes().getOrDefault(String.valueOf(generated.get("IndexName")), table.keys());
  }

  /// Returns a meaningful value for a shape that needs context, or null if a generic value will do.
  private @Nullable Object known(String member, String shape) {
    return switch (shape) {
      case "Key" -> {
        Object found = member.equals("ExclusiveStartKey") ? findings.any(member, choices) : null;
        yield found != null && !choices.oneIn(4) ? found : key();
      }
      case "PutItemInputAttributeMap" -> item();
      case "AttributeValue" -> Values.any(choices);
      case "TableArn", "TableName" -> tableName("");
      case "IndexName" -> indexName();
      case "KeySchema" -> keySchema();
      case "StreamArn", "ShardId", "ShardIterator", "SequenceNumber" ->
          findings.any(shape, choices);
      case "ResourceArnString" -> findings.any("TableArn", choices);
      case "PartiQLNextToken" -> findings.any("NextToken", choices);
      case "AttributeName", "KeySchemaAttributeName", "NonKeyAttributeName" ->
          choices.among(Values.ATTRIBUTES);
      case "TimeToLiveAttributeName" -> "ttl";
      case "TagKeyString", "TagValueString" -> "tag-" + choices.below(4);
      case "KeyConditions" -> keyConditions();
      case "ClientRequestToken" -> "token-" + choices.below(4);
      case "ResourcePolicy" -> POLICY.replace("Scan", choices.below(2) == 0 ? "Query" : "Scan");
      case "ParameterizedStatement", "BatchStatementRequest" -> statement(new LinkedHashMap<>());
      case "ConditionExpression" -> new Texts(choices).condition();
      default -> null;
    };
  }

  /// Adds a statement and its parameters to the request.
  private Map<String, Object> statement(Map<String, Object> generated) {
    List<Object> parameters = new ArrayList<>();
    table = choices.among(TableKind.ALL);
    generated.put("Statement", new Texts(choices).statement(table, reading, parameters));
    if (!parameters.isEmpty()) {
      generated.put("Parameters", parameters);
    }
    return generated;
  }

  private String indexName() {
    return table.indexes().isEmpty() || choices.oneIn(10)
        ? "nothing"
        : choices.among(List.copyOf(table.indexes().keySet()));
  }

  private Map<String, Object> key() {
    Map<String, Object> key = new LinkedHashMap<>();
    for (String name : table.keys()) {
      key.put(name, Values.key(table.types().getOrDefault(name, "S"), choices));
    }
    return key;
  }

  private Map<String, Object> keyConditions() {
    Map<String, Object> conditions = new LinkedHashMap<>();
    key()
        .forEach((name, value) -> {
          Map<String, Object> condition = new LinkedHashMap<>();
          condition.put("ComparisonOperator", name.equals("p") ? "EQ" : "GE");
          condition.put("AttributeValueList", new ArrayList<>(List.of(value)));
          conditions.put(name, condition);
        });
    return conditions;
  }

  private Map<String, Object> item() {
    Map<String, Object> item = key();
    for (int i = choices.below(5); i > 0; i--) {
      String name = choices.among(Values.ATTRIBUTES);
      String type = table.types().get(name);
      item.putIfAbsent(name, type == null ? Values.any(choices) : Values.of(type, choices));
    }
    return item;
  }

  private Object keySchema() {
    List<Object> schema = new ArrayList<>();
    schema.add(element(choices.among(List.of("p", "p", "x")), "HASH"));
    if (choices.below(2) == 0) {
      schema.add(element(choices.among(List.of("s", "x", "y")), "RANGE"));
    }
    return schema;
  }

  private static Map<String, Object> element(String name, String type) {
    Map<String, Object> element = new LinkedHashMap<>();
    element.put("AttributeName", name);
    element.put("KeyType", type);
    return element;
  }

  /// Defines exactly the attributes that are used as keys of a new table and its indexes.
  private void define(Map<String, Object> request) {
    if (choices.oneIn(8)) {
      return;
    }
    request.putIfAbsent("KeySchema", keySchema());
    request.put("BillingMode", "PAY_PER_REQUEST");
    Map<String, Object> definitions = new LinkedHashMap<>();
    define(request, definitions);
    request.put("AttributeDefinitions", new ArrayList<>(definitions.values()));
  }

  private static void define(Object part, Map<String, Object> definitions) {
    switch (part) {
      case Map<?, ?> members -> {
        if (members.containsKey("KeyType") && members.get("AttributeName") instanceof String name) {
          Map<String, Object> definition = new LinkedHashMap<>();
          definition.put("AttributeName", name);
          definition.put("AttributeType", Set.of("s", "y").contains(name) ? "N" : "S");
          definitions.put(name, definition);
        }
        members.values().forEach(value -> define(value, definitions));
      }
      case List<?> elements -> elements.forEach(element -> define(element, definitions));
      default -> {}
    }
  }

  private Object list(String member, String shape, int depth) {
    List<Object> list = new ArrayList<>();
    int min = (int) Math.max(1, model.bound(shape, "min", 0));
    int size = min + (choices.oneIn(40) ? choices.below(120) : choices.below(4));
    for (int i = 0; i < size; i++) {
      list.add(value(member, model.part(shape, "member"), depth));
    }
    return list;
  }

  private Object map(String member, String shape, int depth) {
    Map<String, Object> map = new HashMap<>();
    for (int i = 1 + choices.below(3); i > 0; i--) {
      Object key = value(member, model.part(shape, "key"), depth);
      map.put(key.toString(), value(member, model.part(shape, "value"), depth));
    }
    return new LinkedHashMap<>(map);
  }

  private Object number(String shape) {
    long min = model.bound(shape, "min", 0);
    long max = model.bound(shape, "max", Integer.MAX_VALUE);
    return switch (choices.below(4)) {
      case 0 -> min;
      case 1 -> max;
      default -> min + choices.below(20);
    };
  }

  private Object string(String shape) {
    List<String> values = model.values(shape);
    return values.isEmpty() ? Values.string(choices) : choices.among(values);
  }
}
