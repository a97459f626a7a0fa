package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.frontend.api.schema.TableShapes.KeyElement;
import dev.evenkeel.frontend.api.schema.TableShapes.Projection;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Validates local index definitions, with the same order of checks and error messages as AWS.
///
/// @param keys the attribute definitions
/// @param table the table's key schema
public record LocalIndexRules(KeyRules keys, KeySchema table) {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private static final Structure.Builder INPUT = Structure.of("LocalSecondaryIndex");
  static final Member<String> NAME = INPUT.required("IndexName", TableShapes.INDEX_NAME);
  static final Member<List<Members>> KEYS = INPUT.required("KeySchema", KeyElement.LIST);
  static final Member<Members> PROJECTION = INPUT.required("Projection", Projection.SHAPE);
  public static final Shape<List<Members>> LIST = Shape.list(INPUT.build());

  /// Validates and returns the local indexes of a new table.
  ///
  /// @param requested null if the request specifies none
  public List<LocalIndex> ofNewTable(@Nullable List<Members> requested) {
    if (requested == null) {
      return List.of();
    }
    if (requested.isEmpty()) {
      throw ApiException.validation(INVALID + "List of LocalSecondaryIndexes is empty");
    }
    if (!table.hasSort()) {
      throw ApiException.validation(
          INVALID
              + "Table KeySchema does not have a range key, which is required when specifying a"
              + " LocalSecondaryIndex");
    }
    List<LocalIndex> indexes = new ArrayList<>();
    for (int i = 0; i < requested.size(); i++) {
      String path = "LocalSecondaryIndexes." + (i + 1) + ".member.KeySchema";
      KeyRules.checkLength(requested.get(i).need(KEYS), path);
    }
    for (Members one : requested) {
      indexes.add(index(one, indexes));
    }
    if (indexes.size() > Limits.LOCAL_INDEXES_MAX) {
      throw ApiException.validation(
          INVALID
              + "Number of LocalSecondaryIndexes exceeds per-table limit of "
              + Limits.LOCAL_INDEXES_MAX);
    }
    return indexes;
  }

  private LocalIndex index(Members requested, List<LocalIndex> before) {
    String name = requested.need(NAME);
    KeySchema own = keys.keys(requested.need(KEYS));
    if (!own.hasSort()) {
      throw ApiException.validation(
          INVALID + "Index KeySchema does not have a range key for index: " + name);
    }
    if (!own.partition().equals(table.partition())) {
      throw ApiException.validation(
          INVALID
              + "Index KeySchema does not have the same leading hash key as table KeySchema for"
              + " index: "
              + name
              + ". index hash key: "
              + own.partition().name()
              + ", table hash key: "
              + table.partition().name());
    }
    Members projection = requested.need(PROJECTION);
    LocalIndex.Projection type = ProjectionRules.type(projection);
    List<String> attributes = ProjectionRules.attributes(projection);
    if (before.stream().anyMatch(index -> index.name().equals(name))) {
      throw ApiException.validation(INVALID + "Duplicate index name: " + name);
    }
    return new LocalIndex(name, before.size() + 1, own, type, attributes);
  }
}
