package dev.evenkeel.tools.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.AttributeValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The parts of a table description that the client needs.
///
/// @param id distinguishes the table from earlier and later tables of the same name
/// @param status the table status, such as `ACTIVE`
/// @param keys the names of the key attributes, partition key first
/// @param types the types of all key attributes of the table and its indexes
/// @param indexes the key attribute names of each index, by index name. A vector index has the
///   attribute that partitions it.
/// @param items the item count last reported by the service
/// @param bytes the table size last reported by the service
public record TableShape(
    String name,
    String id,
    String status,
    List<String> keys,
    Map<String, AttributeValue.Type> types,
    Map<String, List<String>> indexes,
    long items,
    long bytes) {
  /// Fetches a table's description.
  public static TableShape describe(DynamoClient client, String table)
      throws ClientException, InterruptedException {
    return of(description(client, table));
  }

  /// Fetches the members of a table's `TableDescription`.
  public static Map<String, AttributeValue> description(DynamoClient client, String table)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> response =
        client.call("DescribeTable", Map.of("TableName", new AttributeValue.S(table)));
    return Responses.members(response.get("Table"));
  }

  /// Fails if the name now belongs to another table. Requests address a table only by its name.
  public void requireNotRecreated(DynamoClient client)
      throws ClientException, InterruptedException {
    requireSameAs(describe(client, name));
  }

  /// Fails if a later description with the same name belongs to another table.
  public void requireSameAs(TableShape later) throws ClientException {
    if (!later.id.equals(id)) {
      throw new ClientException(
          "ResourceInUseException",
          "table '" + name + "' was deleted and created again meanwhile; run the command again");
    }
  }

  /// Returns a BatchWriteItem request that Evenkeel applies only to this table, however long the
  /// network delays it. AWS has no such condition.
  public byte[] bind(byte[] request, Target server) {
    if (id.isEmpty() || Target.awsRegion(server.endpoint()) != null) {
      return request;
    }
    byte[] member = ("{\"EvenkeelTableId\":" + id + ",").getBytes(UTF_8);
    return ByteBuffer.allocate(member.length + request.length - 1)
        .put(member)
        .put(request, 1, request.length - 1)
        .array();
  }

  /// Returns an index described as a table, with its base table's counts, or null if it does not
  /// exist.
  public @Nullable TableShape index(String index) {
    List<String> key = indexes.get(index);
    return key == null
        ? null
        : new TableShape(index, id, status, key, types, Map.of(), items, bytes);
  }

  /// @param table a `TableDescription`
  public static TableShape of(Map<String, AttributeValue> table) {
    Map<String, AttributeValue.Type> types = new LinkedHashMap<>();
    for (AttributeValue definition : Responses.elements(table.get("AttributeDefinitions"))) {
      types.put(
          text(definition, "AttributeName"),
          AttributeValue.Type.valueOf(text(definition, "AttributeType")));
    }
    Map<String, List<String>> indexes = new LinkedHashMap<>();
    for (String kind : List.of("LocalSecondaryIndexes", "GlobalSecondaryIndexes")) {
      for (AttributeValue index : Responses.elements(table.get(kind))) {
        indexes.put(text(index, "IndexName"), keys(Responses.members(index)));
      }
    }
    for (Map<String, AttributeValue> index : Responses.objects(table.get("VectorIndexes"))) {
      String hash =
          Responses.elements(index.get("SearchSchema")).stream()
              .filter(element -> text(element, "SearchSchemaElementType").equals("HASH"))
              .map(element -> text(element, "AttributeName"))
              .findAny()
              .orElse(keys(table).getFirst());
      indexes.put(Responses.text(index.get("IndexName")), List.of(hash));
    }
    AttributeValue whole = AttributeValue.M.of(table);
    return new TableShape(
        text(whole, "TableName"),
        id(table),
        text(whole, "TableStatus"),
        keys(table),
        types,
        indexes,
        Responses.number(table.get("ItemCount")),
        Responses.number(table.get("TableSizeBytes")));
  }

  /// Some compatible servers report no `TableId`.
  private static String id(Map<String, AttributeValue> table) {
    AttributeValue id = table.getOrDefault("TableId", table.get("CreationDateTime"));
    return id == null ? "" : JsonText.text(id);
  }

  private static String text(AttributeValue object, String name) {
    return Responses.text(Responses.members(object).get(name));
  }

  private static List<String> keys(Map<String, AttributeValue> of) {
    List<String> partition = new ArrayList<>();
    List<String> sort = new ArrayList<>();
    for (AttributeValue element : Responses.elements(of.get("KeySchema"))) {
      List<String> part = text(element, "KeyType").equals("HASH") ? partition : sort;
      part.add(text(element, "AttributeName"));
    }
    partition.addAll(sort);
    return partition;
  }
}
