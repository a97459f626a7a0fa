package dev.evenkeel.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Builds the body of a `CreateTable` request. The table is on-demand unless it is [#provisioned].
///
/// Keys are written as `h:S` or `h:S r:N`, and projections as `ALL`, `KEYS_ONLY` or `INCLUDE x y`.
/// Additional JSON members may use `'` in place of `"`.
public final class NewTable {
  private final String name;
  private final String keys;
  private final Set<String> attributes = new LinkedHashSet<>();
  private final Map<String, List<String>> indexes = new LinkedHashMap<>();
  private final List<String> members = new ArrayList<>();
  private String capacity = "'BillingMode':'PAY_PER_REQUEST'";

  private NewTable(String name, String keys) {
    this.name = name;
    this.keys = keys;
    with(keySchema(keys));
  }

  public static NewTable of(String name, String keys) {
    return new NewTable(name, keys);
  }

  /// Returns the `ProvisionedThroughput` member of a table or an index.
  public static String throughput(int reads, int writes) {
    return "'ProvisionedThroughput':{'ReadCapacityUnits':"
        + reads
        + ",'WriteCapacityUnits':"
        + writes
        + "}";
  }

  public NewTable provisioned(int reads, int writes) {
    capacity = throughput(reads, writes);
    return this;
  }

  public NewTable local(String index, String sortKey, String projection) {
    return index("Local", index, keys.split(" ", -1)[0] + " " + sortKey, projection);
  }

  public NewTable global(String index, String indexKeys, String projection, String... more) {
    return index("Global", index, indexKeys, projection, more);
  }

  public NewTable stream(String view) {
    return with("'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'" + view + "'}");
  }

  /// Defines attributes that are not keys, such as the filters of a vector index.
  public NewTable define(String typedNames) {
    for (String each : typedNames.split(" ", -1)) {
      attributes.add("{'AttributeName':'" + each.replace(":", "','AttributeType':'") + "'}");
    }
    return this;
  }

  /// Adds JSON members. The text may be empty or start with a comma.
  public NewTable with(String more) {
    if (!more.isEmpty()) {
      members.add(more.replaceFirst("^,", ""));
    }
    return this;
  }

  /// Returns the body without its outer braces, for clients that add them.
  public String members() {
    List<String> all =
        new ArrayList<>(
            List.of(
                "'TableName':'" + name + "'", capacity, "'AttributeDefinitions':" + attributes));
    indexes.forEach((kind, each) -> all.add("'" + kind + "SecondaryIndexes':" + each));
    all.addAll(members);
    return Json.quoted(String.join(",", all));
  }

  public String json() {
    return "{" + members() + "}";
  }

  public byte[] bytes() {
    return json().getBytes(UTF_8);
  }

  private NewTable index(
      String kind, String index, String indexKeys, String projection, String... more) {
    String[] type = projection.split(" ", 2);
    String included =
        type.length == 1 ? "" : ",'NonKeyAttributes':['" + type[1].replace(" ", "','") + "']";
    List<String> all = new ArrayList<>(List.of(more));
    all.add("'IndexName':'" + index + "'," + keySchema(indexKeys));
    all.add("'Projection':{'ProjectionType':'" + type[0] + "'" + included + "}");
    indexes.computeIfAbsent(kind, _ -> new ArrayList<>()).add("{" + String.join(",", all) + "}");
    return this;
  }

  private String keySchema(String typedNames) {
    define(typedNames);
    List<String> schema = new ArrayList<>();
    for (String each : typedNames.split(" ", -1)) {
      schema.add(
          "{'AttributeName':'%s','KeyType':'%s'}"
              .formatted(each.split(":", -1)[0], schema.isEmpty() ? "HASH" : "RANGE"));
    }
    return "'KeySchema':" + schema;
  }
}
