package dev.evenkeel.tools.template;

import static dev.evenkeel.tools.client.JsonText.object;
import static dev.evenkeel.tools.client.Responses.elements;
import static dev.evenkeel.tools.client.Responses.members;
import static dev.evenkeel.tools.client.Responses.objects;
import static dev.evenkeel.tools.template.Trees.at;
import static dev.evenkeel.tools.template.Trees.only;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.M;
import dev.evenkeel.data.model.AttributeValue.Null;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Translates one table of a NoSQL Workbench model.
final class WorkbenchModel {
  private final Set<AttributeValue> attributes = new LinkedHashSet<>();

  private WorkbenchModel() {}

  static void read(Path file, AttributeValue table, Project project) throws SyntaxException {
    String name =
        project.addTable(
            file,
            new WorkbenchModel().request(table),
            List.of(),
            only(members(table), "ProvisionedCapacitySettings").keySet());
    Set<AttributeValue> items = new LinkedHashSet<>(elements(at(table, "TableData")));
    objects(at(table, "TableFacets"))
        .forEach(facet -> items.addAll(elements(facet.get("TableData"))));
    project.addItems(
        new Project.Items(file, name, items.stream().map(WorkbenchModel::item).toList()));
  }

  private static AttributeValue item(AttributeValue stored) {
    Map<String, AttributeValue> attributes = new LinkedHashMap<>(members(stored));
    attributes.replaceAll((_, value) -> typed(value));
    return stored instanceof M ? M.of(attributes) : stored;
  }

  /// Workbench saves a map or a list as its user typed it: as plain JSON, or as DynamoDB JSON with
  /// a second type descriptor.
  private static AttributeValue typed(AttributeValue value) {
    if (members(value).size() != 1 || DynamoJson.value(value) != null) {
      return value;
    }
    for (String type : List.of("M", "L")) {
      AttributeValue content = at(value, type);
      if (Trees.has(content, type) && DynamoJson.value(content) != null) {
        return content;
      }
      if (content.type().name().equals(type)) {
        return DynamoJson.of(content);
      }
    }
    return value;
  }

  private AttributeValue request(AttributeValue table) {
    Map<String, AttributeValue> request = only(members(table), "TableName");
    request.put("BillingMode", new S("PAY_PER_REQUEST"));
    request.put("KeySchema", keys(table));
    for (String kind : List.of("GlobalSecondaryIndexes", "LocalSecondaryIndexes")) {
      List<AttributeValue> indexes = new ArrayList<>();
      for (AttributeValue index : elements(at(table, kind))) {
        indexes.add(
            object(
                "IndexName",
                at(index, "IndexName"),
                "KeySchema",
                keys(index),
                "Projection",
                at(index, "Projection")));
      }
      request.put(kind, indexes.isEmpty() ? Null.INSTANCE : new L(indexes));
    }
    request.put("AttributeDefinitions", new L(List.copyOf(attributes)));
    return M.of(request);
  }

  private AttributeValue keys(AttributeValue owner) {
    List<AttributeValue> keys = new ArrayList<>();
    for (String role : List.of("PartitionKey", "SortKey")) {
      AttributeValue key = at(owner, "KeyAttributes", role);
      if (!members(key).isEmpty()) {
        attributes.add(M.of(only(members(key), "AttributeName", "AttributeType")));
        keys.add(
            object(
                "AttributeName",
                at(key, "AttributeName"),
                "KeyType",
                role.equals("SortKey") ? "RANGE" : "HASH"));
      }
    }
    return new L(keys);
  }
}
